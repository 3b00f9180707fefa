// Goal: every bank's layout gives the same lines.
// Method: two invented transfers, below headings in the manner of each bank.
#include <boost/json.hpp>

#include "client/bank/statements/preview.h"
#include "client/books/workbook_writer.h"
#include "tests/unit/bank/statement_reading.h"

namespace sanquan::bank {
namespace {

constexpr const char* kBankLayouts[] = {
    // ICBC
    "[HISTORYDETAIL]\n凭证号,本方账号,对方账号,交易时间,借/"
    "贷,借方发生额,贷方发生额,对方行号,摘要,用途,对方单位名称,余额\n"
    "0,88001234,620001,2027-03-15 09:00:00,贷,,\"1,200.50\",102,汇入,SQ1,茶园,\"1,300.50\"\n"
    "0,88001234,620002,2027-03-16 08:00:00,借,70.00,,102,,TX2,花圃,\"1,230.50\"\n",
    // CCB
    "账号,账户名称,交易时间,借方发生额/元(支取),贷方发生额/"
    "元(收入),余额,币种,对方户名,对方账号,记账日期,摘要,备注,账户明细编号-交易流水号\n"
    "88001234,专户,20270314 "
    "23:50:00,0,1200.5,1300.5,人民币元,茶园,620001,20270315,电子汇入,SQ1,1-A\n"
    "88001234,专户,20270316 08:00:00,70,0,1230.5,人民币元,花圃,620002,20270316,电子转账,TX2,2-B\n",
    "摘要,币别,交易日期,交易金额,账户余额,交易地点/附言,对方账号与户名\n"
    "转账,人民币元,20270315,1200.50,1300.50,SQ1,620001/"
    "茶园\n转账,人民币元,20270316,-70,1230.50,TX2,620002/花圃\n",
    // ABC
    "账号:88-001234,户名:专户,币种:人民币,起止日期: 2027年03月15日 - 2027年03月16日\n"
    "交易时间,收入金额,支出金额,账户余额,对方账号,对方户名,交易用途\n"
    "2027-03-15 09:00:00,1200.50,,1300.50,620001,茶园,SQ1\n2027-03-16 "
    "08:00:00,,70.00,1230.50,620002,花圃,TX2\n"
    "总收入笔数,总收入金额,总支出笔数,总支出金额\n1,1200.50,1,70.00\n",
    // BOC
    "查询账号[ Inquirer account number ],88001234\n总笔数[ Total number ],2\n借方发生总额[ Total "
    "Debit Amount ],70.00\n"
    "交易类型[ Transaction Type ],付款人账号[ Debit Account No. ],付款人名称[ Payer's Name "
    "],收款人账号[ Payee's Account Number ],收款人名称[ Payee's Name ],交易日期[ Transaction Date "
    "],交易金额[ Trade Amount ],交易后余额[ After-transaction balance ],交易附言[ Remark ]\n"
    "来账,620001,茶园,88001234,专户,20270315,+1200.50,1300.50,SQ1\n往账,88001234,专户,620002,花圃,"
    "20270316,-70.00,1230.50,TX2\n",
    // CMB
    "期初余额,100.00,期末余额,1230.50\n交易日,交易时间,起息日,借方(出账),贷方(入账),余额,"
    "业务参考号,收(付)方名称,收(付)方账号,冲账标志\n"
    "20270315,90000,20270317,,1200.50,1300.50,SQ1,茶园,620001,\n20270316,80000,20270317,70,,1230."
    "50,TX2,花圃,620002,\n",
    // BoCom
    "查询账号:,88001234,户  名:,专户\n交易时间,摘要,发生额,余额,对方账号,对方户名,借贷标志\n"
    "2027/3/16 8:00,TX2,70.00,1230.50,620002,花圃,借\n2027/3/15 "
    "9:00,SQ1,1200.50,1300.50,620001,茶园,贷\n"
    "借方交易笔数,1,借方累计发生额,70.00\n打印时间: 2027-03-20 10:00\n",
    // SPDB, with a header of two rows
    "交易日期,发生额,,账户余额,对手信息,,备注\n,借方,贷方,,对手名称,对手账号,\n"
    "2027-03-15,,1200.50,1300.50,茶园,620001,SQ1\n2027-03-16,70,,1230.50,花圃,620002,TX2\n",
    // Ping An, in pages
    "交易日期,借,贷,账户余额,对方账户,对方账户名称,用途\n2027-03-15,--,1200.50,1300.50,620001,茶园,"
    "SQ1\n本页小计,0,1200.50\n第1页 共2页\n"
    "交易日期,借,贷,账户余额,对方账户,对方账户名称,用途\n承前页,,,1300.50\n2027-03-16,70,--,1230."
    "50,620002,花圃,TX2\n本页小计,70,0\n总计,70,1200.50\n",
    // Numbered sides, and amounts whose side only the parties show
    "日期,借贷标识,金额,余额,对方户名,对方帐号,附言\n46461,2,1200.5,1300.5,茶园,620001,SQ1\n46462,"
    "1,70,1230.5,花圃,620002,TX2\n",
    "日期,金额,余额,付款账号,付款户名,收款账号,收款户名,附言\n20270315,1200.5,1300.5,620001,茶园,"
    "88001234,专户,SQ1\n20270316,70,1230.5,88001234,专户,620002,花圃,TX2\n",
    "交易日期,貸方金額,借方金額,結餘,對方戶名,對方賬號,備註\nDate,Deposit,Withdrawal,Balance,Name,"
    "Their no.,Remark\n"
    "15/03/2027,1200.50,,1300.50,茶园,620001,SQ1\n16/03/2027,,70.00,1230.50,花圃,620002,TX2\n",
    "Post date;Narrative;Credit amount;Debit amount;Balance;Counterparty;Counterparty IBAN\n"
    "16.03.2027;TX2;;-70,00;1.230,50;花圃;62 0002\n15.03.2027;SQ1;1.200,50;;1.300,50;茶园;62 "
    "0001\n",
    "Beginning balance as of 03/15/2027,,100.00\nTotal "
    "debits,,-70.00\nDate,Description,Amount,Running Bal.,Payee,Payee account\n"
    "03/15/2027,Beginning balance as of 03/15/2027,,100.00\n03/15/2027,SQ1,\"¥1,200.50\",1300.50 "
    "CR,茶园,620001\n03/16/2027,TX2,(70.00),1230.50 CR,花圃,620002\n",
};

TEST_CASE("the layouts of many banks give the same lines", "[statement]") {
    StatementOptions options;
    options.account = "88001234";
    options.currency = "CNY";
    for (const char* file : kBankLayouts) {
        INFO(file);
        CHECK(moves_in(file, options) == "10000 +120050 -7000 = 123050");
        const Statement statement = read_statement(file, options, {}).value_or(Statement());
        std::string said;
        for (const StatementLine& line : statement.lines) {
            said += fmt::format("{} {} {} {};", line.day, line.name, line.account,
                                line.remark.substr(line.remark.rfind(' ') + 1));
            CHECK(line.mark == LineMark::kNone);
        }
        CHECK(said == "2027-03-15 茶园 620001 SQ1;2027-03-16 花圃 620002 TX2;");
    }
}

TEST_CASE("a statement's columns can be named by hand", "[statement]") {
    const std::string file = "Tag,Betrag,Saldo\n2027-03-15,5,15\n";
    CHECK_THAT(moves_in(file),
               Catch::Contains("row 1 has: Tag, Betrag") && Catch::Contains("--columns date="));
    StatementOptions options;
    options.columns = {"date=tag", "amount=#2", "balance=Saldo"};
    CHECK(moves_in(file, options) == "1000 +500 = 1500");
    options.columns = {"date=#1", "amount=#2", "balance=#3"};
    CHECK(moves_in(file, options) == "1000 +500 = 1500");
    CHECK(moves_in("2027-03-15,5,15\n2027-03-15,1,16\n", options) == "1000 +500 +100 = 1600");
    options.columns = {"remark=甲", "remark=乙"};
    const StatementLine line =
        statement_in("日期,金额,甲,乙,退汇标识\n20270315,5,a,b,是\n", options).lines.at(0);
    CHECK(line.remark == "a | b");
    CHECK(line.mark == LineMark::kReturn);
    CHECK_THAT(moves_in("日期,收入,Soll\n20270315,5,\n"), Catch::Contains("no column for debit"));
}

TEST_CASE("a statement may take several sheets, which may overlap", "[statement]") {
    const std::vector<books::Column> header = {
        {"", "日期"}, {"", "金额"}, {"", "余额"}, {"", "摘要"}};
    const auto row = [](const char* day, const char* amount, const char* balance) {
        return books::Row{{{day, books::CellKind::kDay},
                           {amount, books::CellKind::kMoney},
                           {balance, books::CellKind::kMoney},
                           {"货款"}}};
    };
    const auto book = books::make_workbook(
        {{"", "说明", {{"", "仅供参考"}}},
         {"",
          "四月",
          header,
          {row("2027-03-31", "2.00", "17.10"), row("2027-04-01", "-3.00", "14.10")}},
         {"",
          "三月",
          header,
          {row("2027-03-30", "5.10", "15.10"), row("2027-03-31", "2.00", "17.10")}}});
    REQUIRE(book);
    const std::string file(book->begin(), book->end());
    CHECK(moves_in(file) == "1000 +510 +200 -300 = 1410");
    CHECK(place_of(statement_in(file).lines.back(), {}) == "row 3 of sheet 四月");
    CHECK_THAT(statement_in(file).notes.front(), Catch::Contains("说明"));
    StatementOptions options;
    options.sheet = "三月";
    CHECK(moves_in(file, options) == "1000 +510 +200 = 1710");
}

TEST_CASE("a statement is of one account and one currency", "[statement]") {
    const std::string mixed =
        "日期,币种,金额,余额\n20270315,美元,1,2\n20270315,RMB,5,15\n美元合计,,1\n人民币合计,,5\n";
    CHECK_THAT(moves_in(mixed), Catch::Contains("CNY, USD") && Catch::Contains("--currency"));
    StatementOptions options;
    options.currency = "CNY";
    options.account = "88001234";
    CHECK(moves_in(mixed, options) == "1000 +500 = 1500");
    CHECK_THAT(moves_in("日期,金额(美元)\n20270315,1\n", options),
               Catch::Contains("in USD, not in CNY"));
    const std::string table = "日期,金额,余额\n20270315,5,15\n";
    CHECK_THAT(moves_in("币种：港币\n" + table, options), Catch::Contains("in HKD"));
    CHECK_THAT(moves_in("Currency: USD\n" + table, options), Catch::Contains("in USD"));
    CHECK_THAT(moves_in("账  号：8800 9999\n" + table, options),
               Catch::Contains("account 88009999"));
    CHECK(moves_in("账号:88009999\n" + table + "账号:88001234\n" + table, options) ==
          "1000 +500 = 1500");
    CHECK(statement_in("账号:88****34\n" + table, options).notes.empty());
    CHECK(statement_in("账号:88****99\n" + table, options).notes.size() == 1);
}

TEST_CASE("a masked or rounded account identifies nobody", "[statement]") {
    const std::string head = "日期,金额,对方账号\n20270315,5,";
    for (const char* shown : {"6217****4321", "6.21799E+18", "6217987654321090000"}) {
        const StatementLine line = statement_in(head + shown).lines.at(0);
        CHECK(line.account.empty());
        CHECK(may_be_account(line.partial_account, "6217987654321094321"));
        CHECK_FALSE(may_be_account(line.partial_account, "6228987654321094321"));
    }
    CHECK(statement_in(head + "'6217 9876 5432 1090").lines.at(0).account == "6217987654321090");
}

TEST_CASE("the preview shows every line and why one is left out", "[statement]") {
    const Statement statement = statement_in(
        "日期,时间,金额,余额,状态\n20270315,91405,1500,1600,成功\n20270315,,7,,处理中\n");
    const StatementPreview preview = preview_statement(statement, 2, {});
    CHECK(preview.rows.at(0) == std::vector<std::string>{"2", "2027-03-15", "+1,500.00", "1,600.00",
                                                         "", "", "", "money in"});
    CHECK(preview.rows.at(1).back() == "left out: pending");
    CHECK(preview.summary.back() == "Balance: from 100.00 to 1,600.00");
    const boost::json::object json = statement_json(statement);
    CHECK(json.at("lines").at(0).at("time").as_string() == "09:14:05");
    CHECK(json.at("skipped").at(0).at("cause").as_string() == "pending");
}

}  // namespace
}  // namespace sanquan::bank
