// Goal: an export of sales keeps the units of its headings, and is booked in the order of events.
// Method: small tables, read without a ledger.
#include <catch2/catch.hpp>

#include "client/import/trades/booking_order.h"
#include "client/import/trades/joined_units.h"
#include "client/import/trades/trade_table.h"

namespace sanquan::imports {
namespace {

// Every row sells the same asset, and the first of its own columns is the price.
struct TradeExport {
    SheetTable table;
    TradeRules rules;
    std::vector<TradeRow> trades;

    TradeExport(const std::string& header, const std::vector<std::string>& rows) {
        std::string csv = "asset," + header;
        for (const std::string& row : rows) {
            csv += "\n530000S0100000001S," + row;
        }
        rules.party_of = [](const std::string& cell) { return Result<std::string>(cell); };
        rules.prices.exponent_of = [](const std::string& code) {
            return code == "CNY" || code == "USD" ? Result<unsigned>(2U)
                                                  : fail(Code::kBadAmount, "no currency " + code);
        };
        table = find_trade_table(read_sheets(csv, "", {}).value(), "", {"price=#2"}, {}).value();
        trades = read_trades(table, rules, {}).value();
    }
};

std::string prices_as_booked(const std::vector<std::string>& rows, BookingOrder expected) {
    TradeExport file("price,seller,buyer,date", rows);
    CHECK(settle_booking_order(file.table, file.trades) == expected);
    std::string prices;
    for (const std::size_t i : in_booking_order(file.trades)) {
        prices += rows[i].front();
    }
    return prices;
}

TEST_CASE("a unit that is joined to the heading is applied or refused", "[trades]") {
    for (const auto& [heading, expected] : std::vector<std::pair<std::string, std::string>>{
             {"price_wan", "CNY 2000000."},
             {"amountWanYuan", "CNY 2000000."},
             {"usd_price_wan", "USD 2000000."},
             {"priceusd", "USD 200."},
             {"成交价USD", "USD 200."},
             {"price (in USD)", "USD 200."},
             {"price_fen", "CNY 2."},
             {"top_net_price", "CNY 200."},
             {"人民币金额", "CNY 200."},
             {"eth_price", "no currency ETH"},
             {"BTCPrice", "no currency BTC"},
             {"price-pln", "no currency PLN"},
             {"price_wei", "unknown or conflicting"},
             {"k_price", "unknown or conflicting"},
             {"price_x1000", "unknown or conflicting"},
             {"比特币价格", "unknown or conflicting"}}) {
        CAPTURE(heading);
        const TradeRow trade = TradeExport(heading + ",buyer", {"2,B"}).trades.at(0);
        CHECK_THAT(fmt::format("{} {}. {}", trade.price.currency, trade.price.amount.to_string(),
                               trade.reason),
                   Catch::Contains(expected));
    }
    CHECK(joined_unit("price_zorkmid").strange == "zorkmid");
    CHECK(joined_unit("final_sale_price").strange.empty());
}

TEST_CASE("a row keeps the reference that a release booked it under", "[trades]") {
    const TradeExport file("price_wan,buyer,deal_date", {"2,B,2026-03-04"});
    const TradeExport plain("price,buyer,deal_date", {"2,B,2026-03-04"});
    CHECK(file.trades.at(0).reference != plain.trades.at(0).reference);
    CHECK(read_trades_literally(file.table, file.rules, {}).value().at(0).reference ==
          plain.trades.at(0).reference);
    const TradeExport blank("price,buyer,reference", {"2,B,N/A"});
    CHECK(blank.trades.at(0).reason == "reference is empty");
    CHECK(read_trades_literally(blank.table, blank.rules, {}).value().at(0).reference == "N/A");
}

TEST_CASE("sales are booked in the order in which they happened", "[trades]") {
    using enum BookingOrder;
    CHECK(prices_as_booked({"1,A,B,2026-03-01", "2,B,A,2026-03-01"}, kAsListed) == "12");
    CHECK(prices_as_booked({"3,A,C,2026-03-09", "2,B,A,2026-03-01", "1,A,B,2026-03-01"}, kByDate) ==
          "123");
    CHECK(prices_as_booked({"3,A,C,2026-03-09", "1,A,B,2026-03-01", "2,B,A,2026-03-01"}, kByDate) ==
          "123");
    CHECK(prices_as_booked({"2,B,A,2026-03-05", "3,A,C,2026-03-09", "1,A,B,2026-03-01"}, kByDate) ==
          "123");
    CHECK(prices_as_booked({"2,B,A,2026-03-01 1:05 PM", "1,A,B,2026-03-01 9:30 AM"}, kByDate) ==
          "12");
    CHECK(prices_as_booked({"2,B,A,20260301093002", "1,A,B,20260301093001"}, kByDate) == "12");
    CHECK(prices_as_booked({"2,B,C,2026-03-01", "1,A,B,2026-03-01"}, kFromBottom) == "12");
    CHECK(prices_as_booked({"1,A,B,2026-03-01", "2,B,C,2025-03-02"}, kDespiteDates) == "12");
}

}  // namespace
}  // namespace sanquan::imports
