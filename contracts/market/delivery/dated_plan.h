// Decides which editions an order includes, from rules version 6 on. It includes the edition that
// was newest when it was placed. It also includes those whose dates lie in the subscribed periods
// or the purchased history, if the seller records them by a deadline. The time at which an office
// approves an edition does not matter. Pure.
//
// Both access (included_editions.h) and payment (deposits/owed_periods.h) use this class, so they
// cannot disagree.
//
// Example: a subscription to a daily series runs from noon on 1 March to noon on 31 March. The
// edition dated 20 March is included if it is recorded before noon on 7 April, even if an office
// approves it later. That deadline is the end of the term plus the week for inspection.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "contracts/core/records.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

class DatedPlan {
  public:
    // follows_dates must hold for the order. Its periods count only once it is settled.
    DatedPlan(const ReadView& view, const Context& context, const wire::OrderRecord& order);

    // Whether the order includes the edition, even one that is waiting or stopped. A correction is
    // included with its original.
    [[nodiscard]] bool includes(const ReadView& view, const wire::EditionRecord& edition) const;

    // Returns the deadline for recording an edition of that date. It is a week after the
    // subscription's span, or when the edition's period is due if that is later.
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
    // An edition that was published before the order and is dated before this moment counts as
    // history, even if it lies in the first period.
    std::uint64_t new_from_ms_ = 0;
    Span dates_;
    Span archive_;  // is left out of them
    Spans stops_;
};

}  // namespace sanquan::contracts
