// An edition's money leaves escrow after a week in which the buyer could download it and complain. Pure.
//
// The week begins when the edition is out and the order is settled. The licence's expiry does not shorten it. Whatever stops the
// licence (rights/clock.h) or the edition's bytes pauses it, and so does the mark "undeliverable" while no owner serves instead.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "contracts/core/records.h"
#include "contracts/rights/stops.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

struct Week {
    std::uint64_t ends_ms = kUntilDecided;  // as far as the ledger can foresee
    // Until when the account waits for it. A bar without an end has one week to be lifted.
    std::uint64_t awaited_ms = 0;
};

class Weeks {
  public:
    // The order is a settled subscription that follows_dates.
    Weeks(const ReadView& view, const Context& context, const wire::OrderRecord& order);

    // The edition has appeared.
    [[nodiscard]] Week of(const ReadView& view, const wire::EditionRecord& edition) const;
    // For an edition that appeared then, and has these stops of its own.
    [[nodiscard]] Week from(std::uint64_t appeared_ms, Spans bars = {}) const;

    // Whether the deposit closed before the edition appeared, or while a bar held up its week.
    [[nodiscard]] bool was_given_up(const ReadView& view, const wire::EditionRecord& edition) const;

    // When a verdict, a withdrawal of consent, an office's stop or the ban on raw public data barred these bytes.
    [[nodiscard]] Spans bars_of(const ReadView& view, const wire::EditionRecord& edition) const;

  private:
    Shared<wire::OrderAccountRecord> account_;
    std::uint64_t now_ms_;
    std::uint64_t opened_ms_ = 0;
    std::uint64_t closed_ms_ = kUntilDecided;
    Spans bars_;
    Spans public_;  // these bar only unprocessed editions
    Spans complaints_;
};

// The editions that appeared after `since` begin their weeks now, as at the end of a complaint.
void postpone_weeks(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                    TimeMs since);

}  // namespace sanquan::contracts
