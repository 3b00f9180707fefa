// Goal: each reason of the ranking lifts a pair above those of 10,000 honest deals.
// Method: abuses just outside the alerts' thresholds are planted in the seeded market. They were written with knowledge of the ranking.
#include <algorithm>
#include <iostream>
#include <map>
#include <string>

#include "tests/support/catch.h"
#include "tests/unit/contracts/watched_market.h"

namespace sanquan::contracts::testing::planted {
namespace {

void buy_daily(WatchedMarket& market, const Product& file, const std::string& buyer,
               std::uint64_t days, std::uint64_t refund) {
    for (std::uint64_t day = 0; day < days; ++day) {
        market.after(day * kDay, [&market, &file, buyer, refund] {
            const std::string order = market.buy(file, buyer, file.yuan);
            if (refund > 0) {
                market.refund(file, order, refund, kDay / 4);
            }
        });
    }
}

TEST_CASE("Abuses just outside the thresholds are among the top twenty pairs") {
    WatchedMarket market;
    const HonestMembers honest(market, 2);
    market.after(40 * kDay, [&] {
        buy_daily(market, own_file(market, "PARTLY", 900), "M100", 5, 800);
        buy_daily(market, own_file(market, "TWICE", 900), "M101", 2, 900);
        buy_daily(market, own_file(market, "AGAIN", 900), "M102", 6, 0);
        buy_daily(market, own_file(market, "DEAR", 50'000), "M103", 1, 0);
        market.buy(own_file(market, "CHEAP", 1000), "M104", 210);
        const Product& spread = own_file(market, "SPREAD", 900);
        const std::string taker = market.member("TAKER");
        for (std::size_t i = 0; i < 4; ++i) {
            buy_daily(market, spread, "M11" + std::to_string(i), 1, 800);
            buy_daily(market, honest.product(6 * i), taker, 1, honest.product(6 * i).yuan);
        }
    });
    market.play();

    const auto top = market.top_pairs();
    CHECK(top.size() == 20);
    std::map<std::string, std::string> reasons;
    for (const auto& pair : top) {
        reasons[pair.at("seller")] = reasons[pair.at("buyer")] = pair.at("sentence");
        // No honest seller refunds more than the others, although some series miss more days.
        CHECK((pair.at("seller") == "SPREAD" || !pair.at("sentence").starts_with("Of the seller")));
        std::cout << pair.at("score") << ' ' << pair.at("seller") << ' ' << pair.at("buyer") << ": "
                  << pair.at("sentence") << '\n';
    }
    const auto says = [&](const char* party, const char* words) {
        return reasons[party].find(words) != std::string::npos;
    };
    CHECK(says("PARTLY", "got back 89%"));
    CHECK(says("TWICE", "got back 100%"));
    CHECK(says("AGAIN", "6 deals, 5 repeated"));
    CHECK(says("DEAR", "times that of comparable assets"));
    CHECK(says("CHEAP", "21% of the asset's usual price"));
    CHECK(says("SPREAD", "seller's 4 deals with all buyers, 4 had"));
    CHECK(says("TAKER", "buyer's 4 deals with all sellers, 4 had"));
}

}  // namespace
}  // namespace sanquan::contracts::testing::planted
