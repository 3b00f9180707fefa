// Goal: a heading finds its field by its parts and its values, and a doubt is never settled in silence.
// Method: tables of headings in the manner of government portals, with invented rows.
#include "client/import/sheets/columns.h"

#include <fmt/core.h>

#include <catch2/catch.hpp>
#include <sstream>

#include "client/import/sheets/column_report.h"

namespace sanquan::imports {
namespace {

std::vector<SheetField> listing_fields() {
    std::vector<SheetField> fields{{"title", true, {"名称"}}, {"publisher", false, {"单位"}}};
    for (const char* name : {"identifier", "title_en", "description", "access", "period", "issued",
                             "modified", "keywords", "theme", "page", "download", "format"}) {
        fields.push_back({name, false, {}});
    }
    return fields;
}

Result<SheetTable> listing_in(const std::string& csv,
                              const std::vector<std::string>& choices = {}) {
    SANQUAN_TRY_ASSIGN(const auto fields, choose_headings(listing_fields(), choices, {}));
    SANQUAN_TRY_ASSIGN(auto sheets, read_sheets(csv, "", {}));
    return find_table(std::move(sheets), "", fields, {}, {.prefers_earlier_heading = true});
}

// The field of the second column, with "?" for a candidate, or "-".
std::string second_field(const SheetTable& table) {
    for (const auto* columns : {&table.columns, &table.candidates}) {
        for (const auto& [field, column] : *columns) {
            if (column == 1) {
                return columns == &table.columns ? field : field + "?";
            }
        }
    }
    return "-";
}

TEST_CASE("a heading is known by its parts and its values", "[columns]") {
    std::istringstream cases(R"(数据资源提供部门|湖城教育局|publisher
数源单位|工改专班|publisher
資料提供機關名稱|衛生局|publisher
Data Provider (English)|Transport Department|publisher
省级牵头单位|省财政厅|publisher?
甲|省财政厅|publisher?
提供单位联系人|王五|-
提供单位代码|11310000|-
数据集ID|O28|identifier
資料集識別碼|5948|identifier
datasetId|hk-td-1|identifier
序号|7|-
部门编码|A7|-
数据资源内容描述|各校的地址|description
Dataset Name (English)|Schools|title_en
首次发布日期|2026-04-23 09:16:34|issued
詮釋資料更新時間|2026/4/23|modified
lastUpdateTime|2026-04-23|modified
更新时间|每月|period
乙|不定期更新|period
关键字说明|学校、地址|keywords
数据领域|教育科技|theme
详情页网址|https://data.example/1|page
地址|人民路一号|-
資料下載網址|https://data.example/1.csv|download
下载量|12|-
文件类型|"['xlsx', 'csv']"|format
开放等级|内部|access
开放条件|有条件开放|access
开放条件|须经审核|-
数据资源状态|公开|access?)");
    for (std::string heading, value, field; std::getline(cases, heading, '|') &&
                                            std::getline(cases, value, '|') &&
                                            std::getline(cases, field);) {
        CAPTURE(heading, value);
        CHECK(second_field(listing_in(fmt::format("名称,{}\n学校,{}\n", heading, value)).value()) ==
              field);
    }
}

TEST_CASE("a column that counts the rows or repeats itself is not guessed to identify",
          "[columns]") {
    CHECK(second_field(listing_in("名称,No.\na,1\nb,2\nc,3").value()) == "-");
    CHECK(second_field(listing_in("名称,数据编号\na,X\nb,X\nc,Y").value()) == "-");
}

TEST_CASE("a vague heading gives way to evident values", "[columns]") {
    const auto report =
        report_columns(listing_in("名称,单位,责任部门,备注\n水量,吨,水务局,\n").value());
    CHECK(column_lines(report, {}) ==
          std::vector<std::string>{"Columns (change with --columns): title=名称",
                                   "Columns guessed (please check): publisher=责任部门",
                                   "Columns not used: 单位"});
}

TEST_CASE("under a group, the lower heading decides unless it is vague", "[columns]") {
    const auto table =
        listing_in(
            "数据目录\n名称,关键词,提供单位,,开放属性,\n,,代码,名称,开放条件,开放类型\n"
            "学校,教育,A7,教育局,无,无条件开放\n")
            .value();
    CHECK(table.columns == std::map<std::string, std::size_t>{
                               {"title", 0}, {"keywords", 1}, {"publisher", 3}, {"access", 5}});
    CHECK(table.rows.size() == 1);
}

TEST_CASE("a doubt ends in a line that a shell reads as it is meant", "[columns]") {
    const std::string csv = "序号,it's $(x),\"a,b\",丙\n1,学校,教育局,x\n2,公园,园林局,y\n";
    CHECK_THAT(listing_in(csv, {"theme=丙"}).error().context,
               Catch::EndsWith(R"(--columns 'publisher=#3,theme=丙,title=it'\''s $(x)')"));
    const auto table = listing_in(csv, {"publisher=#3", "theme=丙", "title=it's $(x)"}).value();
    CHECK(table.cell(table.rows.front(), "publisher").text == "教育局");
    CHECK(table.candidates.empty());
}

TEST_CASE("where money is at stake, two likely columns refuse the table", "[columns]") {
    const std::vector<SheetField> fields{{"buyer", true, {"买方"}},
                                         {"price", true, {"金额"}},
                                         {"date", false, {"日期"}, /*is_only_suggested=*/true}};
    const auto sales_in = [&](const char* csv) {
        return find_table(read_sheets(csv, "", {}).value(), "", fields, {});
    };
    const auto table = sales_in("買方,合同總額(元),订单日期\nX,1,2026-01-01").value();
    CHECK(table.guessed == std::set<std::string>{"buyer", "price"});
    CHECK(report_columns(table).suggestion == "--columns 'date=订单日期'");
    CHECK_THAT(sales_in("买方,订单金额,合同金额\nX,1,2").error().context,
               Catch::EndsWith("'price=订单金额'"));
    CHECK_THAT(sales_in("买方,block,price_wei\nX,1,2").error().context,
               Catch::EndsWith("'price=price_wei'"));
    CHECK_THAT(sales_in("买方,block,gas\nX,1,2").error().context, Catch::EndsWith("price=HEADING"));
    CHECK_FALSE(sales_in("买方,退款金额\nX,1"));
    CHECK_FALSE(sales_in("买方银行,金额\n湖城银行,1"));
}

}  // namespace
}  // namespace sanquan::imports
