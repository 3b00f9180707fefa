// A ledger invariant, checked in production after every operation (or whole ATOMIC transaction) on
// what it touched (D5).
//
// One named checker per file. A fresh checker sees each changed key of the types that all.cc lists for it, then says
// whether the invariant still holds. A breach rolls the work back with INVARIANT_BREACH and an alarm: it means
// that a contract has a bug. What nothing touched is looked at by check_whole_state (whole_state.h).
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/core/versions.h"
#include "ledger/state/overlay.h"

namespace sanquan::contracts {

class Invariant {
  public:
    Invariant() = default;
    Invariant(const Invariant&) = delete;
    Invariant& operator=(const Invariant&) = delete;
    virtual ~Invariant() = default;

    // As in docs and alarms: "money_conserved".
    [[nodiscard]] virtual std::string_view name() const = 0;
    // `before` and `after` differ; null stands for an absent record. Keys come in ascending order, and outlive the checker.
    virtual void visit(ByteView key, const SharedValue& before, const SharedValue& after) = 0;
    // What is broken, or nothing. `view` is the state with the changes.
    [[nodiscard]] virtual std::optional<std::string> finalize(const ReadView& view) = 0;

    void set_rules(RulesVersion rules) { rules_ = rules; }
    // A breach reaches a receipt, so a new check asks for its change as a rule does.
    [[nodiscard]] bool has(Change change) const { return contracts::has(rules_, change); }

  private:
    RulesVersion rules_ = kFirstRules;
};

// Runs every invariant over `changes`; the first breach as "name: what", or nothing.
std::optional<std::string> find_breach(const Changes& changes, const ReadView& view,
                                       RulesVersion rules);

// An absent record reads as an empty one.
template <typename Record>
Shared<Record> record_in(const SharedValue& value) {
    return or_blank(value ? parsed_in<Record>(*value) : nullptr);
}

// The key without its table.
inline ByteView id_in(ByteView key) { return key.substr(key.find('/') + 1); }

// True when `key` is of that record type: begins with `type` and a slash.
[[gnu::always_inline]] inline bool is_record(ByteView key, ByteView type) {
    return key.size() > type.size() && key.starts_with(type) && key[type.size()] == '/';
}

}  // namespace sanquan::contracts
