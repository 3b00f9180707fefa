// Goal: a program gets every amount of a receipt as money, and nothing else.
#include "ledger/model/fact_money.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "tests/support/catch.h"

namespace sanquan {
namespace {

std::string money_text(std::string_view name, std::string_view value, std::string_view currency) {
    const auto money = money_of_fact(name, value, currency);
    return money ? money->amount + ':' + money->currency : "";
}

TEST_CASE("amounts are found in each way that rules write them", "[model][fact_money]") {
    CHECK(money_text("price", "CNY 10000", "") == "10000:CNY");
    CHECK(money_text("payee X-OWNER", "0 USD", "CNY") == "0:USD");
    CHECK(money_text("balance at least", "5", "CNY") == "5:CNY");
    CHECK(money_text("reason", "CNY 5", "CNY").empty());
    CHECK(money_text("refund_basis_points", "3000", "CNY").empty());
    CHECK(money_text("used", "5", "CNY").empty());
    for (const char* value :
         {"", " ", "none", "above 0", "CNY ", "CNY 05", "CNY -5", "2 x CNY 5"}) {
        CHECK(money_text("price", value, "CNY").empty());
    }
}

TEST_CASE("a bare amount becomes money only beside its currency", "[model][fact_money]") {
    auto result = boost::json::parse(R"({"facts": [{"name": "currency", "value": "CNY"}],
        "would_pass": [{"name": "balance at least", "value": "5"}]})");
    add_fact_money(result.as_object());
    CHECK(boost::json::serialize(result.at("would_pass").at(0).at("money")) ==
          R"({"currency":"CNY","amount":"5"})");
    result = boost::json::parse(R"({"facts": [{"name": "price", "value": "5"}]})");
    add_fact_money(result.as_object());
    CHECK_FALSE(result.at("facts").at(0).as_object().contains("money"));
}

}  // namespace
}  // namespace sanquan
