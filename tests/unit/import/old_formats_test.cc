// Goal: .xls records and HTML tables give the cells that their authors saw, and damage never gives fewer or other cells.
// Method: small files that the test writes. tests/e2e/sheet_cases.py imports a whole workbook that xlwt wrote.
#include <bit>
#include <initializer_list>

#include "client/import/sheets/sheet.h"
#include "tests/support/catch.h"

namespace sanquan::imports {
namespace {

using namespace std::string_literals;

std::string seen_in(std::string_view file) {
    const auto sheets = read_sheets(file, "", {});
    if (!sheets) {
        return "refused: " + sheets.error().context;
    }
    std::string text;
    for (const SheetRow& row : sheets->at(0).rows) {
        for (const SheetCell& cell : row.cells) {
            text += cell.text + '|';
        }
        text.back() = row.is_hidden ? '~' : '/';
    }
    return text;
}

std::string xls_words(std::initializer_list<std::uint64_t> words) {
    std::string bytes;
    for (const std::uint64_t word : words) {
        bytes += {static_cast<char>(word), static_cast<char>(word >> 8U)};
    }
    return bytes;
}

std::string xls_double(double value) {
    const auto bits = std::bit_cast<std::uint64_t>(value);
    return xls_words({bits, bits >> 16U, bits >> 32U, bits >> 48U});
}

std::string xls_record(unsigned type, const std::string& body) {
    return xls_words({type, body.size()}) + body;
}

std::string xls_sheet(const std::string& records, unsigned version = 0x600) {
    return xls_record(0x809, xls_words({version, 0x10})) + records + xls_record(0x0A, "");
}

TEST_CASE("the numbers of an old workbook pass their formats", "[sheets]") {
    const std::string styles =
        xls_record(0x41E, xls_words({164, 7}) + '\1' +
                              xls_words({'0', '.', '0', '"', U'万', U'元', '"'})) +
        xls_record(0xE0, xls_words({0, 0})) + xls_record(0xE0, xls_words({0, 164})) +
        xls_record(0xE0, xls_words({0, 14}));
    const std::string file = xls_sheet(
        styles + xls_record(0x203, xls_words({0, 1, 2}) + xls_double(46'357)) +
        xls_record(0x203, xls_words({0, 0, 1}) + xls_double(12.5)) +
        xls_record(0xBD,
                   xls_words({1, 0, 0, (1999 * 4) + 3, 0, 0, 0xFFFE, 0xFFFF, 0, 0, 0x3FF8, 2})) +
        xls_record(0x208, xls_words({1, 0, 0, 0, 0, 0, 0x20, 0})));
    CHECK(seen_in(file) == "12.5万元|2026-12-01/19.99|-1|1.5~");
    for (std::size_t size = 2; size < file.size(); ++size) {
        CHECK(seen_in(file.substr(0, size)).starts_with("refused: the file is cut off"));
    }
}

TEST_CASE("a formula of an old workbook gives its result, or says that it has none", "[sheets]") {
    const auto formula = [](unsigned column, const std::string& result, unsigned flags) {
        return xls_record(0x06, xls_words({0, column, 0}) + result + xls_words({flags}));
    };
    const std::string chart = xls_sheet(xls_record(0x203, xls_words({0, 0, 0}) + xls_double(9)));
    CHECK(seen_in(xls_sheet(formula(0, xls_double(80), 2) + formula(1, xls_double(0), 2) +
                            formula(2, xls_double(0), 0) +
                            formula(3, xls_words({2, 7, 0, 0xFFFF}), 0) +
                            formula(4, xls_words({0, 0, 0, 0xFFFF}), 0) +
                            xls_record(0x207, xls_words({2}) + "\0ok"s) + chart)) ==
          "80|#NOT_CALCULATED!|0|#DIV/0!|ok/");
}

TEST_CASE("the texts of an old workbook may change their width, or have a code page", "[sheets]") {
    const std::string strings = xls_record(0xFC, xls_words({1, 0, 1, 0, 4}) + "\0No"s) +
                                xls_record(0x3C, '\1' + xls_words({U'丽', U'江'}));
    CHECK(seen_in(xls_sheet(strings + xls_record(0xFD, xls_words({0, 0, 0, 0, 0})))) == "No丽江/");
    CHECK(seen_in(xls_sheet(strings + xls_record(0xFD, xls_words({0, 0, 0, 1, 0}))))
              .starts_with("refused"));
    const std::string label = xls_record(0x204, xls_words({0, 0, 0, 4}) + "\xD6\xD0\xCE\xC4");
    CHECK(seen_in(xls_sheet(label, 0)) == "中文/");
    CHECK(seen_in(xls_sheet(xls_record(0x42, xls_words({1252})) + label, 0x500)) == "ÖÐÎÄ/");
    CHECK_THAT(seen_in(xls_sheet(xls_record(0x2F, ""))), Catch::Contains("encrypted"));
}

TEST_CASE("an HTML table is read as a spreadsheet shows it", "[sheets]") {
    CHECK(seen_in("<TABLE><TR><TH>a<TH> b &amp;\n <b>c</b><TR><TD>&nbsp;<TD>1<br>2</TABLE>") ==
          "a|b & c/|1\n2/");
    CHECK(seen_in("<meta charset=gbk><table><td>\xD6\xD0\xCE\xC4<script>x()</script></table>") ==
          "中文/");
    CHECK(seen_in("<table><tr><td rowspan=2>a<td colspan=2>b<td>c<tr style='display: "
                  "none'><td>d</table>") == "a|b||c/a|d~");
    CHECK(
        seen_in(
            "<div><table><tr><td><table><tr><td>a<td>b</table></table><table><tr><td>c</table>") ==
        "a|b/c/");
    CHECK(seen_in("<table><tr><td>a<td><table><tr><td>x<td>y</table><td>b</table>") == "a|x\ny|b/");
    CHECK_THAT(seen_in("<table><tr><td>a<td>12"), Catch::Contains("cut off"));
    CHECK_THAT(seen_in("<Workbook xmlns='urn:schemas-microsoft-com:office:spreadsheet'/>"),
               Catch::Contains(".xlsx"));
}

TEST_CASE("a stray NUL is named with its line, wherever it stands", "[sheets]") {
    for (const std::string& file :
         {"id,note\n1,a\0\n2,b\n"s, "id,note\n1,ab\0\n2,b\n"s, "id,note\n\0x,a\n"s}) {
        CHECK_THAT(seen_in(file), Catch::Contains("line 2 has an invisible NUL"));
    }
}

}  // namespace
}  // namespace sanquan::imports
