// What the rules share: the compact form of a trade, and the findings about the newest one. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "node/reports/alerts/alert.h"
#include "node/reports/alerts/remembered.h"
#include "node/reports/alerts/thresholds.h"

namespace sanquan::alerts {

// The detector numbers the ids that it meets, which keeps its memory small. 0 is the empty id.
using Name = std::uint32_t;

struct Trade {
    Amount price;
    journal::Place place;
    TimeMs time;
    TransactionId transaction;
    journal::Kind kind = journal::Kind::kSale;
    Name asset = 0;
    Name sector = 0;
    Name seller = 0;
    Name buyer = 0;
    Name currency = 0;

    static auto fields(auto& self) {
        return std::tie(self.price, self.place, self.time, self.transaction, self.kind, self.asset,
                        self.sector, self.seller, self.buyer, self.currency);
    }
};

using Trades = std::vector<Trade>;

struct Finding {
    Rule rule;
    Threshold threshold;  // null if no parameter sets it
    Trades trades;        // ending with the newest
    std::uint64_t count = 0;
    Name party = 0;
    std::optional<Amount> amount = {};    // by default the newest trade's price
    std::optional<Amount> compared = {};  // by default the first trade's price
    std::string owner = {};               // a further party, which the trades need not name
    Audience audience = Audience::kEverybody;
};

// When each rule last reported each pair of names.
using Reported = Remembered<std::tuple<Rule, Name, Name>, TimeMs>;

struct Inspection {
    const Trade& trade;
    const Thresholds& limits;
    Reported& reported;
    std::vector<Finding> findings = {};

    [[nodiscard]] std::uint64_t age_ms(TimeMs then) const {
        return trade.time > then ? trade.time.value - then.value : 0;
    }
    [[nodiscard]] bool is_recent(TimeMs then) const { return age_ms(then) <= limits.period_ms; }

    [[nodiscard]] bool has_claimed(Rule rule, Name first, Name second) const {
        const TimeMs* last = reported.find({rule, first, second});
        return last != nullptr && is_recent(*last);
    }
    // Succeeds once per period, so that a pattern that goes on does not bury the other alerts.
    bool claim(Rule rule, Name first, Name second) {
        if (has_claimed(rule, first, second)) {
            return false;
        }
        reported.put({rule, first, second}, trade.time);
        return true;
    }
};

}  // namespace sanquan::alerts
