// Goal: every form yields what its publisher meant, and a flaw costs one record at most.
// Method: one dataset in all forms, tables of spellings, and seeded damage.
#include "client/import/catalogues/harvest.h"

#include <algorithm>
#include <catch2/catch.hpp>
#include <iostream>
#include <random>
#include <sstream>

#include "client/import/catalogues/canonical_json.h"
#include "client/import/catalogues/loose_json.h"
#include "client/import/catalogues/vocabulary.h"
#include "ledger/base/text.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/dataset_rules.h"

namespace sanquan::imports {
namespace {

using SpellingRows = std::vector<std::pair<std::string, std::string>>;

struct Harvested {
    Result<Harvest> whole;
    std::vector<HarvestedDataset> records;
};

Harvested harvested(const std::string& text, HarvestOptions options = {}) {
    std::stringbuf input(text);
    auto* before = std::cin.rdbuf(&input);
    options.files = {"-"};
    Harvested result;
    result.whole =
        harvest_catalogue(options, [&](HarvestedDataset record, const auto&, const auto&) {
            result.records.push_back(std::move(record));
            return Status();
        });
    std::cin.rdbuf(before);
    return result;
}

HarvestedDataset harvested_with(const std::string& members, const HarvestOptions& options = {}) {
    return harvested(R"({"dataset":[{"identifier":7,"publisher":"Port",)" + members + "}]}",
                     options)
        .records.at(0);
}

bool is_noted(const HarvestedDataset& record, const std::string& why) {
    return std::ranges::any_of(record.notes,
                               [&](const auto& note) { return note.why.starts_with(why); });
}

const SpellingRows kTidesInEveryForm = {
    {"turtle",
     R"(@prefix d: <http://www.w3.org/ns/dcat#> . @prefix t: <http://purl.org/dc/terms/> . @base <https://port.example/> .
<t> a d:Dataset; t:identifier "7"; t:title "Tides"@en, "Gezeiten"@de; t:publisher <p>; t:license "cc-by-4.0";
  d:distribution [ d:downloadURL <t.csv>; t:format "CSV" ] .
<p> <http://xmlns.com/foaf/0.1/name> "Port" .)"},
    {"rdf-xml", R"(<?xml version="1.0"?><!DOCTYPE r:RDF [<!ENTITY p "https://port.example/">]>
<r:RDF xmlns:r="http://www.w3.org/1999/02/22-rdf-syntax-ns#" xmlns="http://purl.org/dc/terms/" xmlns:d="http://www.w3.org/ns/dcat#">
<d:Dataset r:about="&p;t"><title xml:lang="de">Gezeiten</title><title xml:lang="en">Tides</title><identifier>7</identifier>
<license>cc-by-4.0</license><publisher><r:Description r:about="&p;p" xmlns:f="http://xmlns.com/foaf/0.1/" f:name="Port"/></publisher>
<d:distribution r:parseType="Resource"><d:downloadURL r:resource="&p;t.csv"/><format>CSV</format></d:distribution></d:Dataset></r:RDF>)"},
    {"dcat-jsonld", R"({"@context":{"t":"http://purl.org/dc/terms/","heading":"t:title"},"@graph":[
{"@type":"dcat:Catalog","dcat:dataset":{"@id":"urn:t"}},{"@id":"_:p","foaf:name":"Port"},
{"@id":"urn:t","@type":"dcat:Dataset","t:identifier":"7","heading":{"en":"Tides"},"t:publisher":{"@id":"_:p"},"dcat:distribution":"urn:f"},
{"@id":"urn:f","t:license":"cc-by-4.0","dcat:downloadURL":{"@id":"https://port.example/t.csv"},"dcat:mediaType":"text/csv"}]})"},
    {"dcat-us",
     R"({"dataset":[{"identifier":"7","title":"Tides","publisher":{"name":"Port"},"license":"cc-by-4.0",
"distribution":[{"downloadURL":"HTTPS://port.example/t.csv","format":"CSV"}]}]})"},
    {"schema-org",
     R"({"@context":"https://schema.org","@type":"DataCatalog","dataset":{"identifier":{"value":7},"name":"Tides",
"creator":{"name":"Port"},"license":"cc-by-4.0","distribution":{"contentUrl":"https://port.example/t.csv","encodingFormat":"CSV"}}})"},
    {"ckan",
     R"({"result":{"count":1,"results":[{"id":"7","title":"Tides","organization":{"name":"p","title":"Port"},
"license_id":"cc-by-4.0","resources":[{"url":"https://port.example/t.csv","format":"csv"}]}]}})"},
    {"json-list",
     R"([{"ID":7,"Name":"Tides","Agency":"Port","Licence":"cc-by-4.0","download":"https://port.example/t.csv","format":"csv"}])"},
    {"sheet",
     "清单\n序号;编号;资源名称（必填）;提供单位;许可;下载地址;格式\n1;7;Tides;Port;cc-by-4.0;https:"
     "//port.example/t.csv;CSV\n"}};

TEST_CASE("what the ledger does not keep is noted", "[harvest]") {
    const auto record = harvested_with(
        R"("title":"Tides","contactPoint":"desk","modified":"2024-01-31T10:00:00Z")");
    CHECK(is_noted(record, "covered only by the digest"));
    CHECK(is_noted(record, "time of day left out"));
}

TEST_CASE("totals and notes are not datasets", "[harvest]") {
    const std::string top = "序号,名称,提供单位,开放属性\n1,学校,教育局,无条件开放\n";
    for (const char* row :
         {",合计,3,", "合計,3,2,", ",总 计：3项,,", ",共3条,,", ",教育局小计,教育局,",
          ",Total: 3 datasets,,", "注：截至十月,,,", ",注1：截至十月,,", "备注,截至十月,,",
          "填表人：张三,审核人：李四,电话：1,", ",本表每季度更新。,,", ",Source: the city,,"}) {
        INFO(row);
        const auto read = harvested(top + row);
        CHECK(read.records.size() == 1);
        CHECK(read.whole.value().warnings.at(0).ends_with("not datasets: 3"));
        CHECK(read.whole.value().is_complete);
    }
    for (const char* row : {"2,Total,教育局,无条件开放", "2,Total rainfall,气象局,",
                            "2,注册企业,市场局,", ",Fuel prices,Total,", ",联系人,民政局,"}) {
        INFO(row);
        CHECK(harvested(top + row).records.at(1).left_out.empty());
    }
    CHECK(harvested("publisher,title\nTotal,Fuel prices\n").records.size() == 1);
}

TEST_CASE("a ditto mark means the value above", "[harvest]") {
    const auto read = harvested(
        "名称,提供单位,开放属性\n甲,同上,\n乙,教育局,无条件开放\n丙,同上,〃\n小计,3,\n丁,Ditto,"
        "同上\n");
    REQUIRE(read.records.size() == 4);
    CHECK(read.records[0].left_out == "unreadable cell");
    CHECK(read.records[3].dataset.identifier() == "教育局/丁");
    CHECK(read.records[3].dataset.access() == read.records[1].dataset.access());
    CHECK(std::ranges::count(read.records[2].aliases.identifiers, "同上/丙") == 1);
    CHECK(read.whole.value().warnings.at(1).ends_with("C4, B4, C6, B6"));
    CHECK(read.whole.value().warnings.at(2).starts_with("-: B2: the ditto mark has no value"));
}

TEST_CASE("every form yields the same dataset", "[harvest]") {
    for (const auto& [form, text] : kTidesInEveryForm) {
        const auto read = harvested(text);
        INFO(form << (read.whole ? "" : read.whole.error().context));
        REQUIRE(read.records.size() == 1);
        CHECK(read.whole.value().form == form);
        const auto& record = read.records[0];
        CHECK(record.left_out.empty());
        CHECK(record.dataset.identifier() == "7");
        CHECK(record.dataset.title().en() == "Tides");
        CHECK(record.dataset.publisher() == "Port");
        CHECK(record.dataset.license() == "cc-by-4.0");
        CHECK(record.details.license_name() == "CC BY 4.0");
        REQUIRE(record.dataset.media_type() == "text/csv");
        CHECK(record.details.distributions(0).download_url() == "https://port.example/t.csv");
    }
}

TEST_CASE("damage never yields text that the ledger refuses", "[harvest]") {
    std::mt19937 random(1);
    const std::string signs = "\"\\{}[]<>,:;&\n \xE4\x92\x01";
    for (const auto& form : kTidesInEveryForm) {
        int survivors = 0;
        for (int round = 0; round < 100; ++round) {
            std::string text = form.second;
            text[random() % text.size()] = signs[random() % signs.size()];
            text.erase(random() % text.size(), round % 2 == 0 ? 0 : 3);
            INFO(text);
            for (const auto& record : harvested(text).records) {
                CHECK((!record.left_out.empty() || (check_name(record.dataset.identifier()) &&
                                                    check_name(record.dataset.publisher()))));
                CHECK(check_free_text(record.dataset.title().en()));
                CHECK(find_malformed(record.dataset, record.details).empty());
                survivors += record.left_out.empty() ? 1 : 0;
            }
        }
        INFO(form.first);
        CHECK(survivors >= 10);  // without records, the checks above say nothing
    }
}

TEST_CASE("a digest depends on what a record says alone", "[harvest]") {
    CHECK(
        forms::canonical_json(forms::value_of(
            R"({"\uff21":[1.50,-0.0,1E21,1e20,2e-6,2e-7,0.30000000000000004],"\ud840\udc00":"\u001F\/\n"})")) ==
        R"({"𠀀":"\u001f/\n","Ａ":[1.5,0,1e+21,100000000000000000000,0.000002,2e-7,0.30000000000000004]})");
    CHECK(harvested_with(R"( "a": 1.0 )").dataset.description() ==
          hash(HashAlgorithm::kSha256, {R"({"a":1,"identifier":7,"publisher":"Port"})"}).bytes());
    CHECK(harvested(kTidesInEveryForm[0].second).records.at(0).dataset.description() ==
          harvested(kTidesInEveryForm[1].second).records.at(0).dataset.description());
}

TEST_CASE("encodings are recognised, and words stay whole", "[harvest]") {
    for (const auto& [written, meant] :
         SpellingRows{{"\xD6\xD0\xCE\xC4", "中文"},
                      {"\xA4\xA4\xA4\xE5", "中文"},
                      {"Gr\xF6\xDF"
                       "e",
                       "Größe"},
                      {"é it\x92s", "é it’s"},
                      {R"(it\udc92s)", "it’s"},
                      {R"(a\ud800b)", "a?b"},
                      {R"(5" pipes)", "5\" pipes"},
                      {R"(har\u00adbour\u00a0 dues)", "harbour dues"},
                      {R"(a\u200cb)", "a\u200cb"},
                      {"港のデータ", "港のデータ"}}) {
        const auto title = harvested_with("\"title\":\"" + written + "\"").dataset.title();
        CHECK((meant == "中文" ? title.zh() : title.en()) == meant);
    }
    std::string wide = "\xFF\xFE";
    for (const char c : std::string("title\tpublisher\r\nTides\tPort")) {
        wide += {c, '\0'};
    }
    CHECK(harvested(wide).records.at(0).dataset.identifier() == "Port/Tides");
}

TEST_CASE("pasted and retyped catalogues are read", "[harvest]") {
    CHECK(harvested("```json\n// tides\n" + kTidesInEveryForm[3].second + "\n```").records.size() ==
          1);
    const auto record = harvested_with(
        R"("title":"\u001b[1mTides\u001b[0m","format":"ＣＳＶ","description":"a\r\nb")");
    CHECK(record.dataset.title().en() == "Tides");
    CHECK(record.dataset.media_type() == "text/csv");
    CHECK(record.details.description().en() == "a\nb");
    CHECK(harvested(std::string("title\nTi") + '\0' + "des").records.at(0).dataset.title().en() ==
          "Tides");
    CHECK(
        harvested("id,title\n1,a\n2,b\n3,c").whole.value().warnings.at(0).starts_with("id counts"));
}

TEST_CASE("the order of values in a graph changes nothing", "[harvest]") {
    const auto with = [](const std::string& words) {
        return harvested(R"({"@graph":[{"@type":"dcat:Dataset","dcat:keyword":)" + words + "}]}")
            .records.at(0)
            .dataset.SerializeAsString();
    };
    CHECK(with(R"(["a","b"])") == with(R"(["b","a"])"));
    CHECK(with(R"(["a","b"])") != with(R"(["a","c"])"));
}

TEST_CASE("a flaw costs one record at most", "[harvest]") {
    for (const std::string& bad :
         {std::string("{\"title\": oops}"), std::string(99, '[') + std::string(99, ']')}) {
        const auto read = harvested("{\"dataset\":[\n" + bad +
                                    R"(,{"identifier":1,"identifier":2,"publisher":"Port",},]})");
        REQUIRE(read.records.size() == 2);
        CHECK(read.records[0].place == "-:2");
        CHECK(read.records[0].left_out.starts_with("damaged"));
        CHECK(read.records[1].dataset.identifier() == "2");
        CHECK(is_noted(read.records[1], "key given twice"));
        CHECK_FALSE(read.whole.value().is_complete);
    }
    const auto rows =
        harvested("id,title,publisher\n1,Tides, high,Port\n2,Dues,Port\n2,Ships,Port\n3,Quays,\n")
            .records;
    CHECK(rows.at(0).left_out == "more cells than headings");
    CHECK(rows.at(1).left_out.empty());
    CHECK(rows.at(2).left_out == "identifier used twice");
    CHECK(rows.at(3).left_out == "no publisher");
}

TEST_CASE("a missing page is told, even if another one is there twice", "[harvest]") {
    const auto page = [](const std::string& id) {
        return R"({"result":{"count":2,"results":[{"organization":"Port","id":)" + id + "}]}}";
    };
    CHECK(harvested(page("1") + page("2")).whole.value().is_complete);
    CHECK_FALSE(harvested(page("1") + page("1")).whole.value().is_complete);
}

TEST_CASE("a page that names an absent one is incomplete, with or without a total", "[harvest]") {
    const auto is_complete = [](const std::string& text) {
        return harvested(text).whole.value().is_complete;
    };
    const auto page = [](const std::string& view) {
        return R"({"@context":{},"@type":"dcat:Catalog","hydra:view":{)" + view + "}}";
    };
    const std::string first = page(R"("hydra:next":{"@id":"c?page=2"})");
    const std::string second = page(R"("hydra:previous":"c?page=1","hydra:next":"c?page=3")");
    const std::string last = page(R"("hydra:previous":"c?page=2","hydra:next":null)");
    const std::string one = R"([{"id":1,"identifier":1,"title":"T","organization":"P"}])";
    for (const std::string& text :
         {first, last, first + last, first + second, second + last,
          R"({"dataset":)" + one + R"(,"links":[{"rel":"next","href":"c?from=1"}]})",
          R"({"result":{"count":1,"results":)" + one + R"(,"_links":{"next":"c?from=1"}}})",
          R"({"result":)" + one + R"(,"meta":{"has_more":true}})",
          std::string("<urn:c> a <http://www.w3.org/ns/dcat#Catalog>; "
                      "<http://www.w3.org/ns/hydra/core#nextPage> \"c?page=2\" .")}) {
        CAPTURE(text);
        CHECK_FALSE(is_complete(text));
    }
    CHECK(is_complete(last + first + second));
    CHECK(is_complete(page(R"("@id":"a","next":"b")") + page(R"("@id":"b","previous":"a")")));
    CHECK(is_complete(R"({"@context":{},"@type":"dcat:Dataset","dcat:next":"urn:2027"})"));
}

TEST_CASE("a context's default language tags plain texts", "[harvest]") {
    const auto read = harvested(R"({"@context":{"@language":"ja"},"@type":"Catalog","dataset":[
{"@context":{"@language":null},"identifier":"1","title":"人口","publisher":"都"},
{"identifier":"2","title":"人口","publisher":{"name":"都"}}]})");
    CHECK(read.records.at(0).dataset.title().zh() == "人口");
    CHECK(read.records.at(1).dataset.title().zh().empty());
    CHECK(read.records.at(1).details.translations().at(0).language() == "ja");
}

TEST_CASE("an inventory keeps its namesakes, formats and dates", "[harvest]") {
    const auto rows = harvested(
                          "资源标题,数源单位,详情页,格式,最近更新日期,更新频度\n"
                          "学校,教育局,https://a.example/1,\"xlsx,csv\",01/03/2026,静态数据\n"
                          "学校,教育局,https://a.example/2,CSV/JSON,15/04/2026\n"
                          "学校,教育局,https://a.example/2,text/csv,46082\n"
                          "公园,园林局,https://a.example/3,csv,#REF!\n"
                          "#REF!,园林局\n")
                          .records;
    CHECK(rows.at(0).details.distributions().at(1).media_type() == "text/csv");
    CHECK(rows.at(0).dataset.modified() == "2026-03-01");
    CHECK(is_noted(rows.at(0), "no fixed period"));
    CHECK(rows.at(1).left_out.empty());
    CHECK(rows.at(1).dataset.media_type() == "text/csv");
    CHECK(rows.at(2).left_out.starts_with("same publisher, title and address"));
    CHECK(rows.at(2).dataset.modified() == "2026-03-01");
    CHECK(rows.at(3).dataset.identifier() == "园林局/公园");
    CHECK(is_noted(rows.at(3), "unreadable cell"));
    CHECK(rows.at(4).left_out == "unreadable cell");
}

TEST_CASE("rows that repeat a dataset become its distributions", "[harvest]") {
    const auto files_in = [](const std::string& text, const HarvestOptions& options = {}) {
        std::string counts;
        for (const HarvestedDataset& record : harvested(text, options).records) {
            counts +=
                record.left_out.empty() ? std::to_string(record.details.distributions_size()) : "-";
        }
        return counts;
    };
    const auto table = [](const char* heading, const char* first, const char* second) {
        return fmt::format(
            "title,publisher,download,{}\nTides,Port,https://p.example/t.csv,{}\n"
            "Dues,Port,https://p.example/d.csv,d\nTides,Port,https://p.example/t.xml,{}\n",
            heading, first, second);
    };
    CHECK(files_in(table("id", "7", "7")) == "21");
    CHECK(files_in(table("id", "7", "8")) == "111");
    CHECK(files_in(table("page", "https://p.example/t", "https://p.example/t")) == "21");
    CHECK(files_in(table("description", "North", "South")) == "111");
    CHECK(files_in(table("access", "public", "private")) == "111");
    CHECK(files_in(table("format", "CSV", "XML")) == "21");
    CHECK(
        files_in(
            R"([{"name":"Tides","owner":"Port","format":"csv"},{"name":"Tides","owner":"Port","format":"xml"}])") ==
        "2");
    HarvestOptions imported;
    imported.is_registered = [](const std::string&) { return true; };
    CHECK(files_in(table("format", "CSV", "XML"), imported) == "111");
    CHECK(files_in(table("id", "7", "7"), imported) == "21");
}

TEST_CASE("a placeholder is empty, but opens nothing", "[harvest]") {
    HarvestOptions options;
    options.access = "public";
    const auto rows = harvested(
                          "名称,提供单位,上级单位,主题,关键词,格式,开放属性\n潮汐,港务局,无,暂无,N/"
                          "A,——,待定\n泊位,暂无\n",
                          options)
                          .records;
    CHECK(rows.at(0).details.themes().empty());
    CHECK(rows.at(0).details.distributions().empty());
    CHECK(rows.at(0).dataset.keywords().empty());
    CHECK(rows.at(0).publisher_path.size() == 1);
    CHECK(rows.at(0).dataset.access() == wire::NON_PUBLIC);
    CHECK(rows.at(1).left_out == "no publisher");
}

TEST_CASE("a format is found among the words around it", "[harvest]") {
    for (const auto& [cell, expected] :
         SpellingRows{{"电子文件-pdf", "application/pdf;"},
                      {"Text (.csv)", "text/csv;"},
                      {"text/csv", "text/csv;"},
                      {"CSV file", "text/csv;"},
                      {".csv, .xml, and .pdf", "text/csv;application/xml;application/pdf;"},
                      {"CSV和PDF格式", "text/csv;application/pdf;"},
                      {"zipped CSV", ";"}}) {
        const auto read = harvested("title,publisher,format\nTides,Port,\"" + cell + "\"\n");
        std::string types;
        for (const auto& file : read.records.at(0).details.distributions()) {
            types += file.media_type() + ";";
        }
        CHECK(types == expected);
    }
}

TEST_CASE("a rounded identifier is noted", "[harvest]") {
    const auto is_rounded = [](const std::string& code) {
        return is_noted(harvested("id;title;publisher\n" + code + ";Tides;Port\n").records.at(0),
                        "looks rounded");
    };
    for (const char* code : {"4.40305E+17", "4,4e+17", "4.4E17", "4E+17", "440305202600001000"}) {
        CHECK(is_rounded(code));
    }
    for (const char* code : {"440305202600001007", "440305000000", "4E17", "4.E1", "4.10"}) {
        CHECK_FALSE(is_rounded(code));
    }
}

TEST_CASE("a refused catalogue is told what it looks like", "[harvest]") {
    for (
        const auto& [text, words] : SpellingRows{
            {"", "empty"},
            {"<html>", "web page"},
            {"a,b\n1,2", "--columns title="},
            {"<html><table><tr><td>", "cut off"},
            {"{\"dataset\":[\n{", "-:2: the JSON is cut off"},
            {"@prefix : <urn:> .\n:a x:b :c .", "-:2: damaged Turtle"},
            {"@prefix : <urn:> . :a :b " + std::string(99, '('), "64 levels"},
            {R"(<!DOCTYPE a [<!ENTITY e SYSTEM "absent.txt">]><RDF xmlns="http://www.w3.org/1999/02/22-rdf-syntax-ns#"/>)",
             "entities"}}) {
        const auto read = harvested(text);
        REQUIRE_FALSE(read.whole);
        CHECK_THAT(read.whole.error().context, Catch::Contains(words));
    }
}

TEST_CASE("--access never widens what a record states", "[harvest]") {
    HarvestOptions open;
    open.access = "public";
    CHECK(harvested_with("").dataset.access() == wire::NON_PUBLIC);
    CHECK(harvested_with("", open).dataset.access() == wire::PUBLIC);
    CHECK(harvested_with(R"("accessLevel":" PUBLIC")").dataset.access() == wire::PUBLIC);
    for (const std::string stated :
         {R"("Non Public")", R"("staff")", "{}", R"(["public","private"])"}) {
        CHECK(harvested_with("\"accessLevel\":" + stated, open).dataset.access() ==
              wire::NON_PUBLIC);
    }
}

TEST_CASE("paths and long values are kept whole or noted", "[harvest]") {
    const auto path =
        harvested_with(R"("publisher":{"name":"Cafe\u0301","subOrganizationOf":{"name":"港务局"}})")
            .publisher_path;
    CHECK(path.at(0).zh == "港务局");
    CHECK(path.at(1).en == "Café");
    const std::string text(20'000, 'x');
    CHECK(harvested_with("\"spatial\":\"" + text + "\"").details.outline() == text);
    const auto full = harvested_with("\"spatial\":\"" + text + "\",\"license\":\"" + text + "\"");
    CHECK(full.details.license_text() == text);
    CHECK(full.details.outline().empty());
    CHECK(is_noted(full, "no room"));
}

TEST_CASE("dates, periods, languages and licences have many spellings", "[harvest]") {
    for (const char* date : {"1965-03-09", "1965/3/9", "19650309T0800Z", "1965-03-09 08:00",
                             "1965年3月9日", "1965-068", "1965-W10-2", "1965-03-09+08:00"}) {
        CHECK(forms::usual_date(date, DateOrder::kUnknown) == "1965-03-09");
    }
    for (const char* date :
         {"2023-02-29", "2023-366", "2023-W53", "2023-13", "03/09/2023", "soon"}) {
        CHECK(forms::usual_date(date, DateOrder::kUnknown).empty());
    }
    for (const char* period : {"R/P0.5M", "P0.5M", "Semi-monthly", "每半月更新",
                               "http://purl.org/cld/freq/semimonthly"}) {
        CHECK(forms::usual_period(period).value() == "R/P0.5M");
    }
    CHECK(harvested_with(R"("modified":"R/P1W")").dataset.accrual_periodicity() == "R/P1W");
    CHECK(forms::usual_language("zh_hant_tw") == "zh-Hant-TW");
    CHECK(forms::usual_language("http://publications.europa.eu/resource/authority/language/DEU") ==
          "de");
    CHECK(forms::usual_licence("http://creativecommons.org/licenses/by-nc-sa/3.0/legalcode") ==
          "CC BY-NC-SA 3.0");
    CHECK(forms::usual_licence("CC BY 4.0, except for maps").empty());
}

}  // namespace
}  // namespace sanquan::imports
