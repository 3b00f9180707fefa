// One alert, its id, its stored form and its row in the report. Pure.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/reports/journal/row.h"
#include "node/reports/journal/table.h"

namespace sanquan::alerts {

enum class Rule : std::uint8_t {
#define SANQUAN_ALERT_RULE(Name, word, zh, sentence, sentence_zh) k##Name,
#include "node/reports/alerts/rules.def"
#undef SANQUAN_ALERT_RULE
};

std::string_view word_of(Rule rule);
// Whether a request gets the rule's alerts with deals=true.
inline bool is_about_deals(Rule rule) {
    return rule >= Rule::kRefunded && rule <= Rule::kUnderpaidOwner;
}
// kBadRequest, which lists the rules.
Result<Rule> rule_named(std::string_view word);

// Identifies an alert on every node, and sorts in ledger order.
struct AlertId {
    journal::Place place;      // of the trade that completed the pattern
    std::uint16_t number = 0;  // tells that trade's alerts apart; 0 sorts before them all
    auto operator<=>(const AlertId&) const = default;
};

// "812.0.17.0-10"
std::string text_of(const AlertId& id);
std::optional<AlertId> parse_alert_id(std::string_view text);

// Requests with deals=true get the round trips that other customers' purchases do not explain. The others get what they always got.
enum class Audience : char {
    kEverybody = 'e',
    kWithoutDeals = 'o',  // a routine round trip
    kWithDeals = 'w',     // a suspicious one, in the period after a routine one of the same parties
};

// Figures are decimal, lists are separated by spaces, and what does not apply is empty.
struct Alert {
    AlertId id;
    TimeMs time;
    Rule rule = Rule::kReturn;
    std::string asset;   // if all its trades share one; for a combination, the list of its datasets
    std::string party;   // if the rule singles one out
    std::string sector;  // SECURITY: empty unless this sector's trades alone reveal the alert
    std::string parties;
    std::string currency;
    std::string amount;
    std::string compared;
    std::string count;
    std::string span_ms;    // from its first trade to its last
    std::string threshold;  // "alert.jump_factor=100"
    std::string rows;       // of the journal
    std::string transactions;
    std::string day =
        {};  // of a custody account: "2026-11-02", or "2026-11-02/2026-11-04" for several
    Audience audience = Audience::kEverybody;

    bool operator==(const Alert&) const = default;
    [[nodiscard]] bool names(const std::string& organisation) const;
    [[nodiscard]] bool concerns(const std::string& code) const;
    // Whoever looks into a party also gets its routine round trips.
    [[nodiscard]] bool is_for(bool with_deals, bool is_about_party) const;
};

Bytes encode_alert(const Alert& alert);
// kCorrupt
Result<Alert> decode_alert(ByteView bytes);

journal::Table alert_table(const std::vector<Alert>& alerts);

}  // namespace sanquan::alerts
