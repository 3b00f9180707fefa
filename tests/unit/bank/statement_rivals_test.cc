// Goal: the cells and the balances decide between readings, and no other reading hides a missing line.
// Method: small statements whose headings leave something open.
#include <array>

#include "tests/unit/bank/statement_reading.h"

namespace sanquan::bank {
namespace {

constexpr const char* kInAndOut = "1000 +500 -200 = 1300";

TEST_CASE("filled columns win, and then those whose balances add up", "[statement]") {
    for (const char* file :
         {"日期,交易金额(收入),交易金额(支出),记账金额(收入),记账金额(支出),余额\n20270315,-,-,5,,"
          "15\n20270316,-,-,,2,13\n",
          "日期,收入,支出,金额,余额\n20270315,0.00,0.00,5,15\n日期,收入,支出,金额,余额\n20270316,,,"
          "-2,13\n",
          "日期,金额,余额,可用余额\n20270315,5,-,15\n20270316,-2,-,13\n",
          "日期,金额,余额,日终余额\n20270315,5,,13\n20270315,-2,,13\n",
          "日期,交易金额,记账金额,余额\n20270315,35,5,15\n20270316,-14,-2,13\n",
          "日期,交易金额,记账金额,余额,对方户名\n20270315,,5,15,甲\n20270316,-14,-2,13,乙\n",
          "日期,金额,当前余额,交易后余额\n20270315,5,99,15\n20270316,-2,99,13\n"}) {
        INFO(file);
        CHECK(moves_in(file) == kInAndOut);
    }
    CHECK(statement_in("日期,交易金额,记账金额\n20270315,-,5\n").columns.unused ==
          std::vector<std::string>{"交易金额"});
}

TEST_CASE("no other reading hides a fault or overrules the user", "[statement]") {
    for (const char* file :
         {"日期,金额,余额,可用余额\n20270315,5,19,15\n20270316,-2,13,13\n",
          "日期,金额,余额,当前余额\n20270315,5,19,99\n20270315,-2,13,99\n",
          "日期,金额,余额,当前余额\n20270315,5,15,15\n20270315,1,16,16\n20270316,-2,9,\n",
          "日期,金额,交易金额,记账金额,余额\n20270315,1,5,6,15\n20270316,1,-2,-2,13\n"}) {
        INFO(file);
        CHECK_THAT(moves_in(file), Catch::Contains("balance jumps"));
    }
    CHECK_THAT(
        moves_in("日期,收入,支出,金额,余额\n20270315,5,,5,15\n20270316,,2,-2,13\n合计,9,2\n"),
        Catch::Contains("the total is 9.00"));
    StatementOptions options;
    options.columns = {"amount=交易金额"};
    CHECK_THAT(
        moves_in("日期,交易金额,收入,支出,余额\n20270315,35,5,,15\n20270316,-14,,2,13\n", options),
        Catch::Contains("balance jumps"));
}

TEST_CASE("a legend, the balances or the user explain the codes of sides", "[statement]") {
    for (const auto& [heading, in, out] : {std::array{"借贷标志(1收2付)", "1", "2"},
                                           {"借贷（0-贷，1-借）", "0", "1"},
                                           {"方向(支出:01 收入:02)", "2", "01"},
                                           {"借贷(J为借、D为贷)", "D", "J"},
                                           {"D/C (1=credit 2=debit)", "1", "2"},
                                           {"方向(借/贷)", "贷", "借"},
                                           {"Direction (in/out)", "in", "out"}}) {
        INFO(heading);
        CHECK(moves_in(fmt::format("日期,{},金额\n20270315,{},5\n20270316,{},2\n", heading, in,
                                   out)) == "? +500 -200");
    }
    CHECK(moves_in("日期,借贷,金额,余额,对方户名\n20270315,1,5,15,甲\n20270316,2,2,13,乙\n") ==
          kInAndOut);
    CHECK(moves_in("日期,借贷,金额,余额\n20270315,1,5,15\n20270316,1,2,17\n") ==
          "1000 +500 +200 = 1700");
    // Two credits of 5 look like two debits with the newest first.
    CHECK_THAT(moves_in("日期,借贷,金额,余额\n20270315,1,5,15\n20270315,1,5,20\n"),
               Catch::Contains("credit_code="));
    StatementOptions options;
    options.columns = {"credit_code=H", "debit_code=s"};
    CHECK(moves_in("日期,借贷,金额\n20270315,H,5\n20270316,S,2\n", options) == "? +500 -200");
    CHECK_THAT(moves_in("日期,SH,金额\n20270315,S,5\n", options),
               Catch::StartsWith("no column for direction"));
}

TEST_CASE("a name and an account are taken apart without a blank", "[statement]") {
    const auto party = [](const std::string& cell) {
        const StatementLine line =
            statement_in("日期,金额,对手信息\n20270315,5," + cell + "\n").lines.at(0);
        return line.name + '=' + line.account + line.partial_account;
    };
    for (const char* cell : {"茶园6200012345", "6200012345茶园", "茶园（6200012345）",
                             "6200012345-茶园", "茶园:6200012345"}) {
        CHECK(party(cell) == "茶园=6200012345");
    }
    CHECK(party("茶园(丽江)6200****45") == "茶园(丽江)=6200****45");
    CHECK(party("Tea Ltd (6200012345)") == "Tea Ltd=6200012345");
    CHECK(party("理财20270315") == "理财20270315=");
    CHECK(party("NRA6200012345") == "NRA6200012345=");
}

TEST_CASE("totals are checked under their short and cumulative names", "[statement]") {
    const std::string table = "\n日期,收入,支出,余额\n20270315,5,,15\n20270316,,2,13\n";
    for (const char* title : {"累计贷金额,9.00", "累计借方发生额:9.00", "累计贷总笔数,9",
                              "借笔数:9", "收款总额:9.00", "累计笔数:9"}) {
        INFO(title);
        CHECK_THAT(moves_in(title + table), Catch::StartsWith("row 1: the total is 9"));
    }
    for (const char* title : {"累计借金额,2.00,累计贷金额,5.00", "借贷合计:7.00", "借贷笔数:2",
                              "年度累计贷金额,9.00"}) {
        INFO(title);
        CHECK(moves_in(title + table) == kInAndOut);
    }
    CHECK_THAT(moves_in(table + "累计,9,2\n"), Catch::Contains("the total is 9.00"));
}

TEST_CASE("a refusal shows the chosen columns", "[statement]") {
    for (const char* rows : {"20270315,-,x,15\n", "20270315,-,5,15\n20270316,-,1,19\n",
                             "20270315,-,5,15\n期末余额:19.00\n"}) {
        CHECK_THAT(
            moves_in(std::string("日期,交易金额,记账金额,余额\n") + rows),
            Catch::EndsWith("date=日期,amount=记账金额,balance=余额\nColumns not used: 交易金额"));
    }
    CHECK_THAT(moves_in("日期,数目\n20270315,5\n"), Catch::EndsWith("date=日期"));
}

}  // namespace
}  // namespace sanquan::bank
