// Goal: a spreadsheet yields the sales that its author meant, or a refusal.
// Method: tables of spellings. tests/e2e/import_cases.py covers workbooks.
#include <algorithm>
#include <catch2/catch.hpp>

#include "client/import/sheets/number_format.h"
#include "client/import/trades/rival_prices.h"
#include "client/import/trades/trade_rows.h"
#include "ledger/display/csv_writer.h"

namespace sanquan::imports {
namespace {

// An @ stands for an asset code.
Result<std::vector<TradeRow>> trades_in(std::string csv, bool is_earlier = false) {
    for (auto at = csv.find('@'); at != std::string::npos; at = csv.find('@')) {
        csv.replace(at, 1, "530000S0100000001S");
    }
    TradeRules rules;
    rules.seller = "X-A";
    rules.party_of = [](const std::string& cell) { return Result<std::string>(cell); };
    rules.prices.exponent_of = [](const std::string& code) {
        return code.size() == 3 ? Result<unsigned>(2U) : fail(Code::kBadAmount);
    };
    SANQUAN_TRY_ASSIGN(const auto sheets, read_sheets(csv, "", {}));
    SANQUAN_TRY_ASSIGN(const auto found, find_table(sheets, "", trade_fields(), {}));
    SANQUAN_TRY(check_rival_prices(found, rules, {}));
    return is_earlier ? read_trades_as_before(found, rules, {}) : read_trades(found, rules, {});
}

std::string last_price_in(const std::string& csv) {
    const TradeRow trade = trades_in(csv).value().back();
    return trade.reference.empty()
               ? trade.reason
               : trade.price.currency + " " + trade.price.amount.to_string() + ".";
}

using CellCases = std::vector<std::pair<std::string, std::string>>;

TEST_CASE("a price is read exactly or refused with its cause", "[trades]") {
    for (const auto& [cell, expected] : CellCases{{"12,500.00", "CNY 1250000."},
                                                  {"12.500,00", "CNY 1250000."},
                                                  {"12 500", "CNY 1250000."},
                                                  {"¥125", "CNY 12500."},
                                                  {"￥１２，５００", "CNY 1250000."},
                                                  {"1.25万元", "CNY 1250000."},
                                                  {"usd .5", "USD 50."},
                                                  {"0", "CNY 0."},
                                                  {"12,500", "ambiguous"},
                                                  {"1.250", "ambiguous"},
                                                  {"0.125", "more decimals"},
                                                  {"1,25,0", "not a number"},
                                                  {"1.2E+17", "scientific"},
                                                  {"#DIV/0!", "its formula failed"},
                                                  {"-5", "negative"},
                                                  {"(5)", "negative"},
                                                  {"5%", "units"},
                                                  {"$5", "unclear"},
                                                  {"¥5 USD", "unclear"},
                                                  {"", "empty"},
                                                  {std::string(40, '9'), "too large"}}) {
        CAPTURE(cell);
        CHECK_THAT(last_price_in("asset;buyer;price\n@;X-B;" + cell), Catch::Contains(expected));
    }
}

TEST_CASE("the rest of the table decides what a price means", "[trades]") {
    for (const auto& [csv, expected] :
         CellCases{{"asset;buyer;price\n@;X-B;1,50\n@;X-B;12.500", "CNY 1250000."},
                   {"asset;buyer;price\n@;X-B;1.50\n@;X-B;2.50\n@;X-B;12,50", "differs"},
                   {"资产编码,买方,成交价（万元）\n@,X-B,1.5", "CNY 1500000."},
                   {"资产编码,买方,成交价（万元）\n@,X-B,15元", "conflicting"},
                   {"资产编码,买方,成交价\n,,（万元）\n@,X-B,1.5", "CNY 1500000."},
                   {"填报单位：万元公司,单位：人民币 千元\n\n资产编码,买方,成交价\n@,X-B,1.5",
                    "CNY 150000."},
                   {"合计 35 万元\n资产编码,买方,成交价\n@,X-B,1.5", "CNY 150."},
                   {"asset,buyer,price\n@,X-B,12,500.00", "more cells"},
                   {"asset,buyer,price,note\n@,X-B,12,500.00,", "more cells"},
                   {"asset,buyer,price,ref\n@,X-B,1,a\n@,X-B,2,a", "in row 2"},
                   {"asset,buyer,price,ref\n@,X-B,1,2.02612E+17", "lost"},
                   {"asset,buyer,price\n@,X-B,1\n合计,,1", "a total"}}) {
        CAPTURE(csv);
        CHECK_THAT(last_price_in(csv), Catch::Contains(expected));
    }
    for (const char* csv : {"", "asset,buyer\n", "asset,buyer,price,amount\n",
                            "asset,buyer,price\n\"@", "\xFF\xFF", "PK\x03\x04"}) {
        CHECK_FALSE(trades_in(csv));
    }
}

TEST_CASE("a unit outside the price column is applied or refused", "[trades]") {
    const std::string sale = "\n资产编码,买方,成交价\n@,X-B,1.5\n";
    for (const auto& [csv, expected] :
         CellCases{{"单位：万元人民币" + sale, "CNY 1500000"},
                   {"金额单位为万元" + sale, "CNY 1500000"},
                   {"金额以万元为单位" + sale, "CNY 1500000"},
                   {"【单位万元】" + sale, "CNY 1500000"},
                   {"币种：美元 单位：万元" + sale, "USD 1500000"},
                   {"Currency: USD" + sale, "USD 150"},
                   {"万元以上交易" + sale, "CNY 150"},
                   {"Thousand Lakes in December" + sale, "CNY 150"},
                   {"Amounts in thousands" + sale, "CNY 150000"},
                   {"單位：萬元" + sale, "CNY 1500000"},
                   {"本表金额均按万元计" + sale, "CNY 1500000"},
                   {"Sales (CNY '000)" + sale, "CNY 150000"},
                   {"Amounts in RMB'000" + sale, "CNY 150000"},
                   {"金额单位：百元" + sale, "CNY 15000"},
                   {"单位：十万元" + sale, "CNY 15000000"},
                   {"单位：新台币元" + sale, "TWD 150"},
                   {"All amounts in US dollars" + sale, "USD 150"},
                   {"单位,万元" + sale, "CNY 1500000"},
                   {"单位：万元 2026年12月" + sale, "CNY 1500000"},
                   {"Amounts in $m" + sale, "BAD_AMOUNT"},
                   {"Amounts in zloty" + sale, "BAD_AMOUNT"},
                   {"Price unit: 10k CNY" + sale, "BAD_AMOUNT"},
                   {"资产编码,买方,成交价,经办人\n@,X-B,1.5,万千", "CNY 150"},
                   {"单位：万韩元" + sale, "BAD_AMOUNT"},
                   {"币种：比索" + sale, "BAD_AMOUNT"},
                   {"美元交易明细" + sale, "BAD_AMOUNT"},
                   {"保证金单位：万元" + sale, "BAD_AMOUNT"},
                   {"十二月百货分公司元旦成交明细" + sale, "CNY 150"},
                   {"填报单位：万达集团" + sale, "CNY 150"},
                   {"数量单位：万条" + sale, "CNY 150"},
                   {sale + "注：以上金额均为万元。", "BAD_AMOUNT"},
                   {sale + "註：金額以萬元為單位", "BAD_AMOUNT"},
                   {sale + "制表人：张三,,单位：万元", "BAD_AMOUNT"},
                   {sale + "All prices are in euros.", "BAD_AMOUNT"},
                   {sale + "合计人民币壹万元整", "CNY 150"},
                   {sale + "单位：人民币元", "CNY 150"},
                   {"资产编码,买方,成交價（萬元）\n@,X-B,1.5", "CNY 1500000"},
                   {"资产编码,买方,price (USD thousands)\n@,X-B,1.5", "USD 150000"},
                   {"资产编码,买方,成交价,计量单位\n@,X-B,1.5,萬元", "CNY 1500000"},
                   {"资产编码,买方,成交价,单位\n@,X-B,1.5,韩元", "BAD_AMOUNT"},
                   {"资产编码,买方,成交价,备注\n@,X-B,1.5,单位：万元", "BAD_AMOUNT"},
                   {"资产编码,买方,成交价,备注\n@,X-B,1.5,本笔按美元报价", "BAD_AMOUNT"},
                   {"资产编码,买方,成交价,x\n@,X-B,1.5,美元", "BAD_AMOUNT"},
                   {"资产编码,买方,成交价,备注\n@,X-B,1.5,另付保证金2万元", "CNY 150"},
                   {"资产编码,买方,成交价,名称\n@,X-B,1.5,美元汇率", "CNY 150"},
                   {"单位：元,单位：万元" + sale, "BAD_AMOUNT"},
                   {sale + "注：金额单位为万元", "BAD_AMOUNT"},
                   {"单位：万元" + sale + "单位：万元", "CNY 1500000"},
                   {"币种：美元\n资产编码,买方,成交价（万元）\n@,X-B,1.5", "USD 1500000"},
                   {"资产编码,买方,成交价,单位\n@,X-B,1.5,万元", "CNY 1500000"},
                   {"资产编码,买方,成交价,单位\n@,X-B,1.5,万元公司", "CNY 150"}}) {
        CAPTURE(csv);
        const TradeRow trade = trades_in(csv).value().front();
        CHECK((trade.reference.empty()
                   ? trade.code
                   : trade.price.currency + " " + trade.price.amount.to_string()) == expected);
    }
}

TEST_CASE("a sale that was booked without its unit is still found", "[trades]") {
    const auto reference = [](const std::string& title, bool is_earlier) {
        return trades_in(title + "\n资产编码,买方,成交价\n@,X-B,12", is_earlier)
            .value()
            .at(0)
            .reference;
    };
    for (const char* title : {"单位：萬元", "单位：百元", "All amounts in US dollars"}) {
        CHECK(reference(title, true) == reference("", false));
    }
    for (const char* title : {"单位：百万元", "币种：美元 单位：万元"}) {
        CHECK(reference(title, true) == reference(title, false));
    }
}

TEST_CASE("columns that could be the price must agree", "[trades]") {
    for (const auto& [columns, advice] :
         CellCases{{"价格,成交总价\n@,X-B,500,100", "price=成交总价"},
                   {"金额,优惠,实付金额\n@,X-B,500,400,100", "price=实付金额"},
                   {"total,price\n@,X-B,500,100", "price=total"},
                   {"成交價,結算金額\n@,X-B,500,100", "price=結算金額"},
                   {"价格,成交总价\n@,X-B,100,100.00", ""},
                   {"成交价(万元),实付金额(元)\n@,X-B,1.5,15000", ""},
                   {"成交价,挂牌价格,保证金金额,单价\n@,X-B,100,500,20,1", ""},
                   {"price,paid\n@,X-B,100,1", ""}}) {
        CAPTURE(columns);
        const auto trades = trades_in("asset,buyer," + columns);
        REQUIRE(trades.has_value() == advice.empty());
        if (!trades) {
            CHECK_THAT(trades.error().context,
                       Catch::Contains("--columns") && Catch::Contains(advice));
        }
    }
}

TEST_CASE("an agent is no party, and an asking price is no price", "[trades]") {
    const auto trade =
        trades_in(
            "资产编码,卖方,卖方,买方,买方,成交价\n,名称,代理,代理,名称,\n@,X-A,X-C,X-C,X-B,12")
            .value()
            .at(0);
    CHECK(trade.seller + trade.buyer == "X-AX-B");
    CHECK(last_price_in("资产编码,买方,挂牌价格,实付\n@,X-B,500,100") == "CNY 10000.");
}

TEST_CASE("dates are read in every usual form, and never guessed", "[trades]") {
    for (const char* cell : {"2026-12-20", "2026/12/20 9:30", "2026年12月20日 9时30分",
                             "二〇二六年十二月二十日", "20261220", "20.12.2026", "12/20/2026",
                             "Dec 20, 2026", "20-Dec-26", "2026-12-20T09:30:00Z"}) {
        CHECK(read_cell_date(cell, DateOrder::kUnknown, {}).value_or(cell + std::string("?")) ==
              "2026-12-20");
    }
    for (const char* cell : {"01/02/2026", "2026-02-30", "12月20日", "26/12/20", "46376"}) {
        CHECK_FALSE(read_cell_date(cell, DateOrder::kUnknown, {}));
    }
    CHECK(read_cell_date("01.02.2026", DateOrder::kUnknown, {}).value() == "2026-02-01");
    CHECK(read_cell_date("01/02/2026", DateOrder::kDayFirst, {}).value() == "2026-02-01");
}

TEST_CASE("a workbook's numbers keep the meaning of their format", "[trades]") {
    const auto shown = [](const char* stored, const char* code) {
        return make_number_cell(stored, make_number_format(164, code), false).text;
    };
    CHECK(shown("19.989999999999998", "General") == "19.99");
    CHECK(shown("46376.5", "[$-804]yyyy\"年\"m\"月\"d\"日\"") == "2026-12-20 12:00:00");
    CHECK(shown("5", "#,##0.00\\ [$€-407];[Red]0") == "5 €");
    CHECK(shown("5", "#,##0.00\\ _€") == "5");
    CHECK(shown("42", "00000") == "00042");
    CHECK(make_number_cell("0", make_number_format(14, ""), true).text == "1904-01-01");
    CHECK(csv_row({"=1+1", "a\"b", ""}) == "\"'=1+1\",\"a\"\"b\",\r\n");
}

TEST_CASE("a reference is the same when its result file is imported", "[trades]") {
    const auto reference_in = [](const std::string& row) {
        return trades_in("asset,buyer,price,ref\n" + row).value().back().reference;
    };
    for (const std::string cell : {"x\x1By", "a\001b", "a\tb", "＝1", "-7"}) {
        CAPTURE(cell);
        const std::string first = reference_in("@,X-B,1," + cell);
        CHECK_FALSE(first.empty());
        CHECK(reference_in("@,X-B,1," + csv_row({cell})) == first);
    }
}

TEST_CASE("derived references never change, whatever the spelling", "[trades]") {
    const auto trades =
        trades_in(
            "asset,buyer,price,date\n@,X-B,125,2026-12-01 09:30:15\n@,X-B,¥125.00,2026年12月1日\n")
            .value();
    CHECK(trades.at(0).reference == "row-6d632da2d78b40901dee9896422f8397-1");
    CHECK(trades.at(1).reference == "row-6d632da2d78b40901dee9896422f8397-2");
}

}  // namespace
}  // namespace sanquan::imports
