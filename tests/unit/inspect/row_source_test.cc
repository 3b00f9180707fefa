// Goal: a table gives the same columns and rows however it was saved, and data never becomes a heading.
// Method: a sink writes down what it is given, for files that are made here.
#include "client/inspect/rows/row_source.h"

#define ZLIB_CONST
#include <zip.h>
#include <zlib.h>

#include <string>
#include <utility>
#include <vector>

#include "client/import/sheets/sheet.h"
#include "client/inspect/rows/byte_window.h"
#include "tests/support/catch.h"

namespace sanquan::inspect {
namespace {

using TextPairs = std::vector<std::pair<std::string, std::string>>;

// "NAME:" begins a table, [name] is a column, (a|b) a row, and "!" a failure.
struct RowTranscript : RowSink {
    std::string text;
    std::string margins;
    bool is_open = false;

    explicit RowTranscript(std::string_view bytes) {
        const Status status = read_rows(bytes, *this, {});
        CHECK_FALSE(is_open);
        if (!status) {
            text += status.error().code == Code::kTooLong ? "!limit" : "!";
        }
    }
    void write(std::string& out, Cells cells) const {
        const char* separator = is_open ? "(" : "outside a table (";
        for (const std::string_view cell : cells) {
            out.append(std::exchange(separator, "|")).append(cell);
        }
        out += ')';
    }
    void begin_table(const std::string& name) override {
        CHECK_FALSE(std::exchange(is_open, true));
        text += name.empty() ? "" : name + ":";
    }
    void add_column(const std::string& name) override { text += "[" + name + "]"; }
    void add_row(Cells cells) override { write(text, cells); }
    void add_margin(Cells cells) override { write(margins, cells); }
    void end_table() override { is_open = false; }
    void skip_file(const std::string& name, const Error&) override { text += name + "!"; }
};

std::string transcript(std::string_view bytes) { return RowTranscript(bytes).text; }

void check_transcripts(const TextPairs& cases) {
    for (const auto& [bytes, expected] : cases) {
        INFO(bytes);
        CHECK(transcript(bytes) == expected);
    }
}

std::string times_over(const std::string& text, std::size_t count) {
    std::string all;
    for (std::size_t i = 0; i < count; ++i) {
        all += text;
    }
    return all;
}

std::string as_gzip(const std::string& text) {
    z_stream stream{};
    deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS + 16, 8, Z_DEFAULT_STRATEGY);
    std::string packed(text.size() + 100, '\0');
    stream.next_in = reinterpret_cast<const Bytef*>(text.data());
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef*>(packed.data());
    stream.avail_out = static_cast<uInt>(packed.size());
    CHECK(deflate(&stream, Z_FINISH) == Z_STREAM_END);
    packed.resize(stream.total_out);
    deflateEnd(&stream);
    return packed;
}

std::string as_zip(const TextPairs& files) {
    zip_source_t* target = zip_source_buffer_create(nullptr, 0, 0, nullptr);
    zip_source_keep(target);
    zip_t* archive = zip_open_from_source(target, ZIP_TRUNCATE, nullptr);
    for (const auto& [name, bytes] : files) {
        zip_file_add(archive, name.c_str(),
                     zip_source_buffer(archive, bytes.data(), bytes.size(), 0), 0);
    }
    CHECK(zip_close(archive) == 0);
    std::string packed(1U << 16U, '\0');
    zip_source_open(target);
    packed.resize(static_cast<std::size_t>(zip_source_read(target, packed.data(), packed.size())));
    zip_source_close(target);
    zip_source_free(target);
    return packed;
}

constexpr const char* kGaugeCsv = "gauge,rain\nG1,4\nG2,7\n";
constexpr const char* kGaugeRows = "[gauge][rain](G1|4)(G2|7)";

TEST_CASE("one table gives the same rows in every layout and format") {
    for (
        const std::string& bytes : std::vector<std::string>{
            kGaugeCsv,
            "\uFEFFgauge;rain\r\nG1;4\r\nG2;7",
            "sep=|\ngauge|rain\rG1|4\rG2|7\r\x1A",
            "\n\"gauge\"\t\"rain\"\t\n G1\u00A0\t\"4\"\t\n\t\t\nG2\t\u30007\t\n",
            "Rain in 2026,\nUnit: mm,\n\ngauge,rain\nG1,4\nG2,7\nTotal,11\nSource: gauges\n",
            "gauge,rain\nG1,4\n小计,4\ngauge,rain\nG2,7\n合计,11\n",
            ",,\n,Rain\n,gauge,rain\n,G1,4\n,G2,7\n",
            "<table><tr><th>gauge<th>rain<tr><td>G1<td>4<tr><td>G2<td>7</table>",
            R"([{"gauge":"G\u0031","rain":4},{"rain":7,"gauge":"G2"}])",
            "{\"gauge\":\"G1\",\"rain\":4}\r\n\n{\"gauge\":\"G2\",\"rain\":7}\n",
            R"({"code":0,"data":{"list":[{"gauge":"G1","rain":4},{"gauge":"G2","rain":7}]},"total":2})",
            R"([["gauge","rain"],["G1",4],["G2",7]])",
            R"({"columns":["gauge","rain"],"index":[0,1],"data":[["G1",4],["G2",7]]})",
            R"({"gauge":{"0":"G1","1":"G2"},"rain":{"0":4,"1":7}})",
            R"({"gauge":["G1","G2"],"rain":[4,7]})",
            as_gzip("gauge,rain\nG1,") + as_gzip("4\nG2,7\n"),
        }) {
        check_transcripts({{bytes, kGaugeRows}});
    }
}

TEST_CASE("a first row is a header only if something shows it") {
    check_transcripts({
        {"张三,男,昆明\n李四,女,大理\n", "[#1][#2][#3](张三|男|昆明)(李四|女|大理)"},
        {"姓名,城市\n李四,大理\n", "[姓名][城市](李四|大理)"},
        {"name,138 0013 8000\n1,2\n", "[#1][#2](name|138 0013 8000)(1|2)"},
        {"张三,德钦\n" + times_over("李四,昆明\n王五,昆明\n", 5),
         "[#1][#2](张三|德钦)" + times_over("(李四|昆明)(王五|昆明)", 5)},
        {"ill\nill\n" + times_over("well\n", 10), "[#1](ill)(ill)" + times_over("(well)", 10)},
        {"张三,五华区\n李四,人民中路5号\n", "[#1][#2](张三|五华区)(李四|人民中路5号)"},
        {"会员名单\n手机号\n138\n", "[手机号](138)"},
        {"13800138000", "[#1](13800138000)"},
        {"G1,NA\nG2,7\n", "[#1][#2](G1|NA)(G2|7)"},
        {"Ann,2001\nBob,17\n", "[#1][#2](Ann|2001)(Bob|17)"},
        {"Land,2024,2025\nLaos,3,4\n", "[Land][2024][2025](Laos|3|4)"},
        {",rain\n0,4\n1,7\n", "[#1][rain](0|4)(1|7)"},
        {"a,a,\"b\nc\"\n1,2,3,4\n", "[a][a#2][b c][#4](1|2|3|4)"},
        {"day,rain_mm\n", "[day][rain_mm]"},
        {"站点,日期,雨量,\n,,白天,夜间\n甲,1,2,3\n乙,1,4,5\n",
         "[站点][日期][雨量/白天][雨量/夜间](甲|1|2|3)(乙|1|4|5)"},
        {"sex,n\nTotal,3\nMen,1\n", "[sex][n](Total|3)(Men|1)"},
        {"a;b\n1,5;2,5\n3,5;4,5\n", "[a][b](1,5|2,5)(3,5|4,5)"},
        {R"({"张三":{"age":3},"李四":{"age":4}})", "[#1][age](张三|3)(李四|4)"},
        {R"({"张三":3,"李四":4})", "[#1][#2](张三|3)(李四|4)"},
        {R"([{"li@example.org":1}])", "[#1](1)"},
    });
}

TEST_CASE("nested JSON and the margins of a table lose no value") {
    check_transcripts({
        {R"([{"a":{"b":1.50},"c":[1,{"d":2}]},{"c":NaN,"e":true}])",
         "[a][c](b: 1.50|1; d: 2)[e](||true)"},
        {R"({"day":1,"rain":4})", "[day][rain](1|4)"},
        {R"({"x":[{"a":1}],"y":[{"b":2}]})", "[a](1)#2:[b](2)"},
        {R"({"code":0,"data":[]})", ""},
    });
    CHECK(RowTranscript("Rain\na,b\n1,2\n3,4\n联系人：李\n").margins == "(Rain)(联系人：李)");
    CHECK(RowTranscript(R"({"data":[{"a":1}],"by":"Li"})").margins == "(by: Li)");
}

TEST_CASE("characters and quoted cells may straddle the pieces of a stream") {
    for (std::size_t shift = 0; shift < 14; ++shift) {
        const std::string filler(kWindowPieceBytes - 10 - shift, 'x');
        const std::string rows = "[id][name](1|" + filler + ")(2|昆\"\n明)";
        CHECK((transcript("id,name\n1," + filler + "\r\n2,\"\xC0\xA5\"\"\n\xC3\xF7\"\n") == rows));
        CHECK((transcript("id,name\n1," + filler + "\r\n2,\"昆\"\"\n明\"\n") == rows));
    }
    CHECK((transcript("id,name\n" + times_over("1,\xC0\xA5\xC3\xF7\n", 70'000)) ==
           "[id][name]" + times_over("(1|昆明)", 70'000)));
    CHECK(transcript(std::string("\xFF\xFEn\0\n\0"
                                 "1\0",
                                 8)) == "[n](1)");
}

TEST_CASE("an archive gives each of its tables, and a workbook its hidden sheets too") {
    const std::string workbook = as_zip({
        {"xl/workbook.xml",
         R"(<workbook><sheets><sheet name="S" state="veryHidden" id="1"/></sheets></workbook>)"},
        {"xl/_rels/workbook.xml.rels",
         R"(<Relationships><Relationship Id="1" Target="s.xml"/></Relationships>)"},
        {"xl/s.xml", "<worksheet><sheetData><row><c><v>5</v></c></row></sheetData></worksheet>"},
    });
    CHECK(imports::read_workbook(workbook, {})->empty());
    CHECK(transcript(as_zip({{"b.xlsx", workbook},
                             {"__MACOSX/._b", "x"},
                             {"c.pdf", "%PDF-1.7"},
                             {"\xC0\xA5\xC3\xF7", as_gzip(kGaugeCsv)}})) ==
          std::string("b.xlsx/S:[#1](5)c.pdf!昆明:") + kGaugeRows);
}

TEST_CASE("other files, damage and limits fail after the rows that could be read") {
    const std::string packed = as_gzip(kGaugeCsv);
    check_transcripts({
        {"", "!"},
        {"// export\n[{\"a\":1,\"b\":2}]", "!"},
        {"<html><body>502 Bad Gateway</body></html>", "!"},
        {"502 Bad Gateway\n", "!"},
        {"Dear reader,\nthis is a letter to you.\nIt has no table in it.\n", "!"},
        {std::string("\x89PNG\r\n\x1A\n\0\0\0\rIHDR", 16), "!"},
        {"PK\x03\x04 cut", "!"},
        {packed.substr(0, packed.size() - 3), std::string(kGaugeRows) + "!"},
        {R"([{"a":1},{"a":"cu)", "[a](1)!"},
        {"a,b\n1,2\n3,\"cu", "[a][b](1|2)(3|\"cu)!"},
        {"a,b\n1,\"2\n3,4\n", "[a][b](1|\"2)(3|4)"},
        {std::string(1'000, '['), "!"},
        {as_gzip(as_gzip(as_gzip(packed))), "!limit"},
    });
    CHECK(transcript(times_over("1,", kColumnsMax + 1)).ends_with("!limit"));
    CHECK(transcript(std::string(2 * kRowBytesMax, 'x')) == "!limit");
    CHECK(transcript(as_gzip(times_over(as_gzip(std::string(1U << 20U, ' ') + '\n'), 300))) ==
          "!limit");
}

}  // namespace
}  // namespace sanquan::inspect
