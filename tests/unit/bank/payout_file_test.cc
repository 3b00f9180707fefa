// Goal: a bank reads exactly the accounts, names and sums that were asked for.
// Method: write each form of the file, and read it back.
#include "client/bank/statements/payout_file.h"

#include <catch2/catch.hpp>
#include <vector>

#include "client/import/sheets/sheet.h"

namespace sanquan::bank {
namespace {

std::string payout_bytes(const PayoutFileOptions& options, const std::string& name = "茶园") {
    const std::vector<PayoutRow> rows = {
        {"TX1", name, "0217987654321094321", "东城支行", "", 123'450}};
    const auto file = make_payout_file(rows, options, {});
    return file ? *file : file.error().context;
}

TEST_CASE("a payout file keeps digits, and lets text stay text", "[payout_file]") {
    CHECK_THAT(
        payout_bytes({}, "=A1\n2"),
        Catch::EndsWith("\r\n1,0217987654321094321,\"'=A1 2\",东城支行,,1234.50,CNY,TX1\r\n"));
    PayoutFileOptions options;
    options.is_workbook = true;
    const auto cells =
        imports::read_sheets(payout_bytes(options, "=A1"), "", {}).value().at(0).rows.at(1).cells;
    CHECK(cells.at(1).text == "0217987654321094321");
    CHECK(cells.at(2).text == "=A1");
    CHECK(cells.at(5).is_number);
}

TEST_CASE("a payout file is refused rather than change a name", "[payout_file]") {
    PayoutFileOptions options;
    options.encoding = "GBK";
    CHECK(imports::read_sheets(payout_bytes(options), "GBK", {})
              .value()
              .at(0)
              .rows.at(1)
              .cells.at(2)
              .text == "茶园");
    CHECK_THAT(payout_bytes(options, "𠮷"),
               Catch::StartsWith("row 2 has a character that GBK lacks"));
}

TEST_CASE("a payout file takes the columns of the bank's template", "[payout_file]") {
    PayoutFileOptions options;
    options.encoding = "UTF-8";
    options.payer_account = "88001234";
    const std::string head =
        "批量汇款\r\n\r\n付款账号,*收款人名称,收款人账号（必填）,收方开户支行,金额(分),币种,*"
        "汇款方式,汇款用途\r\n";
    options.bank_template = head + ",,,,1,人民币,普通,货款\n1,张三,6200,某行,1,人民币,加急,示例\n";
    CHECK(payout_bytes(options) ==
          head + "88001234,茶园,0217987654321094321,东城支行,123450,人民币,普通,TX1\r\n");
    options.bank_template = head + "1,张三,6200,某行,1,人民币,加急,示例\n";
    CHECK_THAT(payout_bytes(options), Catch::StartsWith("the template requires *汇款方式"));
    options.bank_template = "账号,户名,金额\n";
    CHECK_THAT(payout_bytes(options), Catch::StartsWith("the template needs a header"));
}

}  // namespace
}  // namespace sanquan::bank
