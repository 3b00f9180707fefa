// Goal: consent releases exactly the rows that it was asked about.
// Method: rows with different doubts, and a function in place of the user.
#include "client/import/trades/held_rows.h"

#include <catch2/catch.hpp>
#include <vector>

namespace sanquan::imports {
namespace {

TEST_CASE("consent counts for one doubt, and is sought only if a row has it", "[trades]") {
    const bool agrees = GENERATE(false, true);
    std::vector<TradeRow> trades(2);
    trades[0].hold(TradeDoubt::kRepeat, "booked before");
    hold_zero_prices({}, trades);
    std::vector<TradeDoubt> asked;
    const TradeConsent consent = [&](TradeDoubt doubt) {
        asked.push_back(doubt);
        return agrees;
    };
    seek_consent(consent, TradeDoubt::kUnfinished, trades);
    seek_consent(consent, TradeDoubt::kZeroPrice, trades);
    CHECK(asked == std::vector{TradeDoubt::kZeroPrice});
    CHECK(trades[0].status == TradeStatus::kHeld);
    CHECK(trades[1].status == (agrees ? TradeStatus::kNotSent : TradeStatus::kHeld));
}

}  // namespace
}  // namespace sanquan::imports
