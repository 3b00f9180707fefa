// Goal: an amount with two readings is refused, and every cell still knows the text that earlier releases booked.
// Method: tables of formats and layouts. client/console/tests/reading.test.mjs covers whole workbooks.
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/date_column.h"
#include "client/import/sheets/header_rows.h"
#include "client/import/sheets/number_format.h"
#include "tests/support/catch.h"

namespace sanquan::imports {
namespace {

std::vector<SheetRow> rows_of_csv(std::string_view csv) {
    return read_sheets(csv, "", {}).value().front().rows;
}

TEST_CASE("an amount is the number that its author saw, or a mark", "[sheets]") {
    struct Case {
        const char* stored;
        const char* code;
        const char* amount;
        const char* earlier;
    };
    for (const Case& one : std::vector<Case>{{"12500.5", "#,##0.00", "12500.5", "12500.5"},
                                             {"0.30000000000000004", "0.0", "0.3", "0.3"},
                                             {"5", R"("¥"#,##0.00;"¥"\-#,##0.00)", "¥5", "5 ¥"},
                                             {"-5", "0;[Red]0", "-5", "-5"},
                                             {"0", R"(0,;-0,;"-")", "0", "0"},
                                             {"12.5", R"(0.00"万元")", "12.5万元", "12.5 万元?"},
                                             {"0.15", "0%", "15%", "0.15 %"},
                                             {"101", "000000", "000101", "000101"},
                                             {"125000", "#,##0,", "#SCALED(125000)!", "125000"},
                                             {"125000", "0,.0", "#SCALED(125000)!", "125000"},
                                             {"12.345", "0.00", "#ROUNDED(12.345)!", "12.345"},
                                             {"125", R"(0"000")", "#RESHAPED(125000)!", "125 000"},
                                             {"125", R"(0\.00)", "#RESHAPED(1.25)!", "125 ."},
                                             {"101", R"("No."0)", "#RESHAPED(No.101)!", "101 No."},
                                             {"5", ";;;", "#HIDDEN!", "5"},
                                             {"0.5", "h:mm", "12:00:00", "0.5"}}) {
        CAPTURE(one.code);
        std::vector<SheetRow> rows{
            {7, {make_number_cell(one.stored, make_number_format(164, one.code), false)}}};
        mark_doubtful_amounts(rows, 0);
        CHECK(rows[0].cells[0].text == one.amount);
        CHECK(earlier_row(rows[0]).cells[0].text == one.earlier);
        CHECK(check_cell(rows[0], 0, {}).has_value() == !rows[0].cells[0].text.starts_with('#'));
    }
}

TEST_CASE("a duration does not become a date", "[sheets]") {
    const auto shown = [](const char* stored, const char* code, unsigned id = 164) {
        return make_number_cell(stored, make_number_format(id, code), false).text;
    };
    for (const char* code : {"[h]:mm:ss", "[HH]:MM", "[mm]:ss", "[s]", "[Red][h]", "h:mm"}) {
        CHECK(shown("1.5", code) == "36:00:00");
    }
    CHECK(shown("500", "", 46) == "12000:00:00");
    CHECK(shown("0.03125", "", 45) == "00:45:00");
    CHECK(shown("-0.25", "[h]:mm") == "-06:00:00");
    CHECK(shown("0.00390625", "[mm]:ss.0") == "00:05:37.500");
    CHECK(shown("46357.5", "h:mm") == "2026-12-01 12:00:00");
    CHECK(shown("1.5", "[Magenta]0.0") == "1.5");
}

TEST_CASE("only a mark refuses a cell, also in a result file", "[sheets]") {
    const SheetRow row = rows_of_csv("#1!,### notes,#MERGED(100)!").front();
    CHECK(check_cell(row, 0, {}));
    CHECK(check_cell(row, 1, {}));
    CHECK(check_cell(row, 3, {}));
    CHECK(check_cell(row, 2, {}).error().context.starts_with("cell C1: it is merged"));
    CHECK(cell_address(26, 9) == "AA9");
}

TEST_CASE("decoded text keeps the text that earlier releases read", "[sheets]") {
    const SheetCell escaped = make_text_cell("R-1_x000D__x00", make_number_format(0, ""));
    CHECK(escaped.text == "R-1\r_x00");
    CHECK(escaped.earlier_text() == "R-1_x000D__x00");
    const SheetCell western = rows_of_csv("M\xFCller-1,5").front().cells.front();
    CHECK(western.text == "Müller-1");
    CHECK(western.earlier_text() == "M黮ler-1");
    CHECK(rows_of_csv("x,\xA3\xA4"
                      "5")
              .front()
              .cells.back()
              .text == "￥5");
}

TEST_CASE("neither a title nor a row of values is joined to a header", "[sheets]") {
    for (const char* csv :
         {"Sales,,\nasset,buyer,price", "Sales,,\n,buyer,price",
          "Office: A,,Unit: yuan,\nasset,seller,buyer,price", "title,publisher,,notes\nA,B,C,",
          "asset,buyer,price\n,,万元", "asset,buyer,price,\n,,12,500", "a,b,c\na,b,c"}) {
        CAPTURE(csv);
        CHECK(join_header(rows_of_csv(csv)).height == 1);
    }
    const auto three = join_header(rows_of_csv("a,b,G,,\n,,z,H,\n,,,x,y\n1,2,3,4,5"));
    CHECK(three.row.cells.at(4).text == "G/H/y");
    const auto parties = join_header(rows_of_csv("卖方,,买方,\n名称,代码,名称,代码"));
    CHECK(parties.row.cells.at(3).text == "买方/代码");
}

TEST_CASE("dates that contradict each other name both cells", "[sheets]") {
    const auto rows = rows_of_csv("01/03/2026\n15/04/2026\n04/15/2026\n12345");
    const DateColumn open(rows, 0, DateOrder::kUnknown, {});
    CHECK(open.read(rows[0].cells[0]).error().context.find("A2, but the month in A3") !=
          std::string::npos);
    CHECK_FALSE(open.read(rows[3].cells[0]));
    const DateColumn chosen(rows, 0, DateOrder::kMonthFirst, {});
    CHECK(chosen.read(rows[0].cells[0]).value() == "2026-01-03");
    CHECK_FALSE(chosen.read(rows[1].cells[0]));
}

}  // namespace
}  // namespace sanquan::imports
