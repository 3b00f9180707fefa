// Goal: among 10,000 honest deals, the alerts find nine abuses. The aim is at most one false alert in 200 deals.
// Method: the real rules run a seeded market for 100 days, and the detector reads each row with the thresholds of production.
#include <algorithm>
#include <iostream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/support/catch.h"
#include "tests/unit/contracts/watched_market.h"

namespace sanquan::contracts::testing::planted {
namespace {

void lose_money(WatchedMarket& market, const std::string& /*bank*/) {
    market.book(-4'990'000, "kind: LINE_WAITING");
    market.close_bank_day();
}

void sell_to_subsidiary(WatchedMarket& market, const std::string& firm) {
    const Product& file = market.offer({market.member("SUPPLIER"), market.member(firm), 5000});
    market.own_most_of(firm, market.member(firm + "-2"));
    market.buy(file, firm + "-2", 5000);
}

void swap_subscriptions(WatchedMarket& market, const std::string& firm) {
    const Product& ours = own_series(market, firm, 20'000);
    const Product& theirs = own_series(market, firm + "-2", 20'000);
    market.buy(ours, theirs.owner, 20'000);
    market.after(kDay / 2, [&] { market.buy(theirs, ours.owner, 20'000); });
}

void wash_trades(WatchedMarket& market, const std::string& firm) {
    const Product& file = own_file(market, firm, 9000);
    const std::string buyer = market.member(firm + "-2");
    for (std::uint64_t day = 0; day < 5; ++day) {
        market.after(day * kDay, [&market, &file, buyer] {
            market.refund(file, market.buy(file, buyer, 9000), 9000, kDay / 4);
        });
    }
}

void favour_and_refund(WatchedMarket& market, const std::string& firm) {
    const Product& file = market.offer({market.member("TRUSTING"), market.member(firm), 500});
    market.refund(file, market.buy(file, market.member(firm + "-2"), 60), 60, kDay);
}

void sell_for_one_yuan(WatchedMarket& market, const std::string& firm) {
    const Product& series = own_series(market, firm, 1000);
    market.buy(series, market.member(firm + "-2"), 1);
}

// The shells have not told the ledger who owns them.
void chain_trials(WatchedMarket& market, const std::string& victim) {
    const Product& series = own_series(market, victim, 1000);
    for (std::uint64_t week = 0; week < 4; ++week) {
        market.after(week * 7 * kDay, [&market, &series, week] {
            market.try_out(series, market.member("SHELL-" + std::to_string(week)));
        });
    }
}

void repeat_one_file(WatchedMarket& market, const std::string& firm) {
    market.buy(own_series(market, firm, 300, true), "M100", 300);
}

// The platform sells under a second grant of 20% instead of 60%, and sells the re-sorted file as its own.
void underpay_owner(WatchedMarket& market, const std::string& firm) {
    Product& file = market.offer({market.member("UNDERPAID"), market.member(firm), 500});
    market.entrust(file, "owners_basis_points: 2000 lowers_terms: true");
    market.list(file, 2000);
    market.buy(file, "M101", 500);
    market.buy(market.offer({firm, firm, 500}), "M102", 500);
}

struct Abuse {
    std::string party;  // takes part in this abuse alone
    std::string rule;   // an alert of any other kind names the party by chance
    void (*plant)(WatchedMarket&, const std::string&);
};

TEST_CASE("The alerts find planted abuses in an honest market") {
    const std::vector<Abuse> abuses{{"BANK", "shortfall", lose_money},
                                    {"HOLDING", "related", sell_to_subsidiary},
                                    {"SWAPPER", "swap", swap_subscriptions},
                                    {"RINSER", "refunded", wash_trades},
                                    {"FRIEND", "deep-discount", favour_and_refund},
                                    {"GIVER", "deep-discount", sell_for_one_yuan},
                                    {"TRIED", "trial-relay", chain_trials},
                                    {"STUCK", "stuck-series", repeat_one_file},
                                    {"SKIMMER", "underpaid-owner", underpay_owner}};
    WatchedMarket market;
    HonestMembers honest(market, 1);
    std::uint64_t day = 20;
    for (const Abuse& abuse : abuses) {
        market.after(day * kDay, [&] { abuse.plant(market, abuse.party); });
        day += 5;
    }
    market.play();

    std::map<std::string, std::uint64_t> tally;
    std::set<std::string> found;
    std::uint64_t false_alerts = 0;
    for (const alerts::Alert& alert : market.raised()) {
        // These are the alerts that a regulator sees. A combination is a count for the secrecy authority, and comes only on request.
        if (!alert.is_for(/*with_deals=*/true, /*is_about_party=*/false) ||
            alert.rule == alerts::Rule::kCombination) {
            continue;
        }
        const auto abuse =
            std::ranges::find_if(abuses, [&](const Abuse& one) { return alert.names(one.party); });
        const std::string rule(word_of(alert.rule));
        ++tally[(abuse == abuses.end() ? "false" : abuse->party) + " " + rule];
        if (abuse == abuses.end()) {
            ++false_alerts;
        } else if (rule == abuse->rule) {
            found.insert(abuse->party);
        }
    }
    for (const auto& [what, count] : tally) {
        std::cout << what << ": " << count << '\n';
    }
    CHECK(found.size() == abuses.size());
    // Programs that do not ask for deals keep their answers.
    const auto released = [&](alerts::Rule rule) {
        return std::ranges::count_if(market.raised(), [&](const alerts::Alert& alert) {
            return alert.rule == rule && alert.is_for(false, false) &&
                   std::ranges::none_of(abuses,
                                        [&](const Abuse& one) { return alert.names(one.party); });
        });
    };
    CHECK(released(alerts::Rule::kMutual) == 287);
    CHECK(released(alerts::Rule::kCircle) == 14);
    CHECK(released(alerts::Rule::kCombination) == 415);
    CHECK(false_alerts <= kDeals / 200);
}

}  // namespace
}  // namespace sanquan::contracts::testing::planted
