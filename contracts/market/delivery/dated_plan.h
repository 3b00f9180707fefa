// Dates decide what a plan includes: the edition that was newest at the order, and those dated in its periods or its history
// and recorded by a deadline. When an office lets an edition out does not matter. Pure.
//
// Both access (included_editions.h) and money (deposits/owed_periods.h) ask here, so they cannot disagree.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "contracts/core/records.h"
#include "contracts/rights/stops.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

class DatedPlan {
  public:
    // The order follows_dates. Its periods count only once it is settled.
    DatedPlan(const ReadView& view, const Context& context, const wire::OrderRecord& order);

    // Whatever the edition's status is. A correction comes with its original.
    [[nodiscard]] bool includes(const ReadView& view, const wire::EditionRecord& edition) const;

    // An edition of that date must be recorded before then: a week after the span, or when its period is due if that is later.
    [[nodiscard]] std::uint64_t plain_deadline(const ReadView& view, TimeMs dated) const;
    // The same with the time that stops have added; kUntilDecided during a stop without an end.
    [[nodiscard]] std::uint64_t deadline(const ReadView& view, TimeMs dated) const;
    [[nodiscard]] std::uint64_t lag_ms() const { return lag_ms_; }

  private:
    Shared<wire::OrderAccountRecord> account_;
    std::uint64_t placed_ms_;
    std::uint64_t history_ms_;
    std::uint32_t delivered_ = 0;  // its original
    std::uint64_t lag_ms_ = 0;     // by which the seller's recordings follow their periods
    // What was out at the order and is dated before this belongs to the history, even in the first period.
    std::uint64_t new_from_ms_ = 0;
    Span dates_;
    Span archive_;  // is left out of them
    Spans stops_;
};

}  // namespace sanquan::contracts
