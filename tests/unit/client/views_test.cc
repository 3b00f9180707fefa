// Goal: a view refuses an answer that lacks what it needs, and reads those of older and newer nodes. Method: small JSON documents.
#include <algorithm>
#include <boost/json/parse.hpp>
#include <string>

#include "client/api/answers.h"
#include "client/api/sales.h"
#include "tests/support/catch.h"
#include "tests/support/fake_answer.h"

namespace sanquan::api {
namespace {

boost::json::object written(const std::string& text) {
    return boost::json::parse(text).as_object();
}

std::string fault_of(const Shape& shape, const std::string& partial) {
    const Status checked = check_shape(shape, completed(shape, written(partial)));
    return checked ? "" : checked.error().context;
}

TEST_CASE("a view names the required member that an answer lacks", "[cli]") {
    auto answer = completed(OrderPage::kShape, written(R"({"orders": [{}, {}]})"));
    REQUIRE(OrderPage::read(answer));
    answer.at("orders").at(1).as_object().erase("status");
    const auto page = OrderPage::read(answer);
    REQUIRE_FALSE(page);
    CHECK(to_string(page.error()) == "BAD_ANSWER: OrderPage.orders[1].status is missing");
    CHECK(fault_of(OrderAnswer::kShape, R"({"order": null})") == "OrderAnswer.order is missing");
    CHECK(OrderPage::read(fail(Code::kNotFound)).error().code == Code::kNotFound);
}

TEST_CASE("a view refuses a member of another type, even an optional one", "[cli]") {
    CHECK(fault_of(Money::kShape, R"({"amount": 5})") == "Money.amount is not a text");
    CHECK(fault_of(Plan::kShape, R"({"trial": "true"})") == "Plan.trial is neither true nor false");
    CHECK(fault_of(OrderRecord::kShape, R"({"price": ""})") ==
          "OrderRecord.price is not an object");
    CHECK(fault_of(OrderRecord::kShape, R"({"paid": 1})") == "OrderRecord.paid is not a list");
    CHECK(fault_of(Balances::kShape, R"({"balances": {"CNY": 1}})") ==
          "Balances.balances.* is not a text");
    for (const std::string number :
         {"-1", "1.5", R"("")", R"("-1")", R"("7 days")", R"("18446744073709551616")"}) {
        CHECK(fault_of(Stamp::kShape, R"({"height": )" + number + "}") ==
              "Stamp.height is not a whole number");
    }
    CHECK(fake<Stamp>({{"height", "18446744073709551615"}}).height() == UINT64_MAX);
    CHECK(fake<Stamp>({{"height", 7}}).height() == 7);
}

TEST_CASE("a view tolerates what a newer node adds and an older one lacks", "[cli]") {
    const auto answer = fake<OrderAnswer>(written(R"({"order": {"status": "PAWNED"}, "pawn": 1})"));
    CHECK(answer.order().status() == OrderStatus::kUnknown);
    CHECK(answer.order().status_text() == "PAWNED");
    CHECK(answer.json().contains("pawn"));
    CHECK_FALSE(answer.has_refund());
    CHECK(answer.refund().refunded().amount().empty());
    CHECK(answer.remedies().back().empty());

    const auto without_price = fake<OwnPurchase>(written(R"({"agreed": null})"));
    CHECK(without_price.mentions_agreed());
    CHECK_FALSE(without_price.has_agreed());
    CHECK_FALSE(fake<OwnPurchase>({}).mentions_agreed());
}

TEST_CASE("a view's lists and maps outlive the view", "[cli]") {
    const auto orders =
        fake<OrderPage>(written(R"({"orders": [{"id": "a"}, {"id": "b", "status": "SETTLED"}]})"))
            .orders();
    const auto settled = std::ranges::find(orders, OrderStatus::kSettled, &OrderRecord::status);
    CHECK(settled->id() == "b");
    CHECK(word_of(settled->status()) == "SETTLED");
    CHECK(std::distance(orders.begin(), orders.end()) == 2);

    const auto balances = fake<Balances>(written(R"({"balances": {"CNY": "12"}})")).balances();
    CHECK(balances.keys() == std::vector<std::string>{"CNY"});
    CHECK(balances.of("CNY") == "12");
    CHECK_FALSE(balances.contains("USD"));
}

TEST_CASE("an unchecked view passes over what has another type", "[cli]") {
    const Dataset dataset(Part::unchecked(written(R"({"title": 1, "keywords": [1, "rain"]})")));
    CHECK(dataset.title().en().empty());
    CHECK(dataset.keywords() == std::vector<std::string>{"rain"});
}

TEST_CASE("a view of a report checks every row", "[cli]") {
    boost::json::array rows;
    rows.push_back(completed(SaleRow::kShape, {{"time", "9"}}));
    CHECK(SaleRow::read_rows(fake<Table>({{"rows", rows}}).rows()).value().front().time() == 9);
    rows.push_back(written(R"({"id": "1"})"));
    CHECK(SaleRow::read_rows(fake<Table>({{"rows", rows}}).rows()).error().context ==
          "SaleRow.time is missing");
}

}  // namespace
}  // namespace sanquan::api
