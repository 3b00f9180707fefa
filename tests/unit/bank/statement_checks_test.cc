// Goal: no line is lost, doubled or booked too early, and a refusal names its cause and its row.
// Method: small statements that each have one oddity.
#include <utility>

#include "tests/unit/bank/statement_reading.h"

namespace sanquan::bank {
namespace {

constexpr const char* kSignedHead = "日期,金额,余额,对方户名,摘要,状态,流水号\n";
constexpr const char* kSidedHead = "日期,收入,支出,余额,对方户名,摘要\n";

void check_readings(const std::string& head,
                    std::initializer_list<std::pair<const char*, const char*>> cases) {
    for (const auto& [rows, expected] : cases) {
        INFO(rows);
        CHECK_THAT(moves_in(head + rows), Catch::StartsWith(expected));
    }
}

TEST_CASE("the balances decide the order of a statement's lines", "[statement]") {
    check_readings(kSignedHead,
                   {{"20270315,2,17\n20270315,5,15\n", "1000 +500 +200 = 1700"},
                    {"20270316,1,18\n20270316,3,21\n20270315,5,15\n20270315,2,17\n",
                     "1000 +500 +200 +100 +300 = 2100"},
                    {"20270315,2,17\n20270315,1,18\n20270315,5,15\n", "1000 +500 +200 +100 = 1800"},
                    {"20270315,3,10,甲,退汇\n20270315,-3,7,甲\n", "1000 -300 +300 = 1000"},
                    {"20270315,5,15\n20270316,2,17\n20270315,1,18\n20270316,3,21\n",
                     "1000 +500 +200 +100 +300 = 2100"},
                    {"20270315,5,15,甲,,,A\n20270315,5,20,甲,,,A\n", "1000 +500 +500 = 2000"},
                    {"20270315,5,15,甲,,,A\n20270315,5,15,甲,,,A\n", "1000 +500 = 1500"},
                    {"20270315,5,15,甲\n,2,17,乙\n", "1000 +500 +200 = 1700"}});
    StatementOptions options;
    options.load_opening = [](const std::string& /*day*/) -> Result<std::int64_t> { return 1000; };
    CHECK(moves_in(kSignedHead +
                       std::string("20270315,2,13\n20270315,1,11\n20270315,4,17\n20270315,-7,10\n"),
                   options) == "1000 +100 +200 +400 -700 = 1000");
    CHECK(moves_in(kSignedHead + std::string("20270315,3,10\n20270315,-3,7\n"), options) ==
          "1000 -300 +300 = 1000");
}

TEST_CASE("a statement may state its balance only now and then", "[statement]") {
    check_readings(kSignedHead, {{"20270315,5,\n20270315,2,17\n20270316,1,\n20270316,3,21\n",
                                  "1000 +500 +200 +100 +300 = 2100"},
                                 {"20270315,5,17\n20270315,2,17\n20270316,1,21\n20270316,3,21\n",
                                  "1000 +500 +200 +100 +300 = 2100"},
                                 {"20270315,5\n日终余额,,15\n20270316,1\n20270316,,16,,日终余额\n",
                                  "1000 +500 +100 = 1600"},
                                 {"20270315,5\n日终余额,,15\n20270316,1\n日终余额,,19\n",
                                  "row 5: the running balance jumps by 3.00"},
                                 {"20270315,5\n期末余额: 15.00\n", "1000 +500 = 1500"},
                                 {"20270315,5\n", "? +500"}});
    CHECK(moves_in("日期,金额,日终余额\n20270315,5,20\n20270315,5,20\n") ==
          "1000 +500 +500 = 2000");
    StatementOptions options;
    options.opening = "10.00:CNY";
    CHECK(moves_in("日期,金额\n20270315,5\n", options) == "1000 +500 = 1500");
}

TEST_CASE("a statement without lines still has a period and a balance", "[statement]") {
    const Statement statement =
        statement_in(std::string("起始日期:20270315,截止日期:20270316\n期初余额:10.00\n") +
                     kSidedHead + "无交易记录\n合计,0,0\n");
    CHECK(statement.lines.empty());
    CHECK(statement.first_day == "2027-03-15");
    CHECK(statement.last_day == "2027-03-16");
    CHECK(statement.closing == 1000);
}

TEST_CASE("a statement's footers are no lines", "[statement]") {
    check_readings(
        "", {{"日期,收入,支出,余额\n20270315,5,,15\n20270315,,2,13\n合计笔数,1,1\n合计金额,5,2\n第 "
              "1 页,1\n",
              "1000 +500 -200 = 1300"},
             {"日期,借贷,金额,余额\n20270315,贷,5,15\n20270315,借,2,13\n合计,借,2\n贷方合计,,5\n",
              "1000 +500 -200 = 1300"},
             {"时间,收入/支出,余额\n202703150916,+5,15\n本年累计,900\n", "1000 +500 = 1500"}});
}

TEST_CASE("pending and failed lines move no money", "[statement]") {
    check_readings(
        kSignedHead,
        {{"20270315,5,15\n20270315,9,24,甲,,银行处理中\n", "1000 +500 = 1500"},
         {"20270315,5,15\n20270315,9,,甲,待入账\n20270315,1,16\n", "1000 +500 +100 = 1600"},
         {"20270315,5,15\n20270315,9,15,甲,处理中\n20270315,1,16\n", "1000 +500 +100 = 1600"},
         {"Pending,9,,甲\n20270315,5,15\n", "1000 +500 = 1500"},
         {"20270316,9,,甲\n20270315,5,15\n", "1000 +500 = 1500"},
         {"20270315,5,15\n20270315,-9,15,甲,,交易失败\n20270315,1,16\n", "1000 +500 +100 = 1600"},
         {"20270315,5,15\n20270315,9,15,甲,,已撤销\n20270315,1,16\n", "1000 +500 +100 = 1600"},
         {"20270315,5,15\n20270315,-9,6,甲,,失败\n20270315,9,15,甲,退汇\n",
          "1000 +500 -900 +900 = 1500"},
         {"20270315,5,,甲,,Z9\n", "row 2: cell F2 has \"Z9\": an unknown state"}});
}

TEST_CASE("a reversal finds the line that it undoes", "[statement]") {
    const auto lines =
        statement_in(
            std::string(kSidedHead) +
            "20270315,,3,7,甲,TX01\n20270315,,3,4,甲,TX02\n20270315,,-3,7,甲,TX01\n"
            "20270315,5,,12,乙\n20270315,5,,17,丙\n20270315,,5,12,,冲正\n20270315,-5,,7,乙\n")
            .lines;
    CHECK(lines.at(2).reverses == 0U);
    CHECK(lines.at(5).mark == LineMark::kReversal);
    CHECK_FALSE(lines.at(5).reverses);
    CHECK(lines.at(6).reverses == 3U);
    check_readings(kSidedHead,
                   {{"20270315,5,,15\n20270315,,-3,18\n合计,5,-3\n", "1000 +500 +300 = 1800"},
                    {"20270315,5,,15\n20270315,,-3,12\n", "1000 +500 -300 = 1200"},
                    {"20270315,,-3,13,甲,冲正\n", "1000 +300 = 1300"}});
}

TEST_CASE("a payer's remark makes no line the bank's own, nor a total", "[statement]") {
    const auto mark = [](const char* row) {
        return statement_in(std::string(kSidedHead) + row).lines.at(0).mark;
    };
    CHECK(mark("20270315,,3,7,,退汇手续费") == LineMark::kCharge);
    CHECK(mark("20270315,3,,7,,结息") == LineMark::kInterest);
    CHECK(mark("20270315,3,,7,甲,退汇") == LineMark::kReturn);
    for (const char* row :
         {"20270315,,3,7,甲,服务费", "20270315,3,,7,甲,利息", "20270315,,3,7,,coffee",
          "20270315,3,,7,甲,合计", "20270315,3,,7,甲,期初余额", "20270315,3,,7,甲,处理中"}) {
        CHECK(mark(row) == LineMark::kNone);
    }
}

TEST_CASE("a statement's refusal names the cause and the row", "[statement]") {
    check_readings(
        kSidedHead,
        {{"20270315,5,,15\n20270316,1,,18\n",
          "row 3: the running balance jumps by 2.00 after row 2"},
         {"20270315,5,,15\n20270315,5,,15\n", "row 3: the running balance jumps by -5.00"},
         {"20270315,5,,15\n合计,7,0\n",
          "row 3: the total is 7.00, but the file's lines come to 5.00"},
         {"20270315,5,,15\n共2笔\n", "row 3: the total is 2,"},
         {"20270315,5,,15\n贷方合计: 1笔 7.00元\n", "row 3: the total is 7.00"},
         {"20270315,5,,15\n总收入笔数,总收入金额\n1,7.00\n", "row 3: the total is 7.00"},
         {"期初余额,,,8\n20270315,5,,15\n", "row 2: the opening balance is 8.00"},
         {"20270315,5,,15\nClosing balance: 16.00\n", "row 3: the closing balance is 16.00"},
         {"20270315,5,,15\n202703", "row 3: cell A3"},
         {"20270315,,,15,甲\n", "row 2: it names a party but has no amount"},
         {"20270230,5,,15\n", "row 2: cell A2 has \"20270230\": not a valid date"},
         {"03/04/2027,5,,15\n", "row 2: cell A2 has \"03/04/2027\": ambiguous"},
         {",5,,15,甲\n", "row 2: it has an amount but no date"},
         {"20270315,五,,15\n", "row 2: cell B2 has \"五\": not a number"},
         {"20270315,1.2E+07,,15\n", "row 2: cell B2 has \"1.2E+07\": spreadsheets round"},
         {"20270315,####,,15\n", "row 2: cell B2: it was saved from a column"},
         {"20270315,0.125,,15\n", "row 2: cell B2 has \"0.125\": the currency has only 2"},
         {"20270315,99999999999999999999,,15\n",
          "row 2: cell B2 has \"99999999999999999999\": too large"},
         {"20270315,5,2,13\n", "row 2: it has both a credit and a debit"},
         {"20270315,19.989999999999998,,20.000000000001\n", "1 +1999 = 2000"}});
    check_readings(
        "", {{"", "the file is empty"},
             {"%PDF-1.7", "this is a PDF file"},
             {"单位：万元\n日期,金额\n20270315,5\n", "row 1: the amounts are in another unit"},
             {"日期,金额(分)\n20270315,5\n", "row 1: the amounts are in another unit"},
             {"日期,金额\n20270315,5,000.00\n", "row 2: it has more cells than the header"},
             {"日期,借贷,金额\n20270315,平,5\n",
              "row 2: cell B2 has \"平\": neither debit nor credit"}});
}

}  // namespace
}  // namespace sanquan::bank
