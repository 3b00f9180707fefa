// Computes an edition's inspection week, in which a subscriber can download it and complain. The
// edition's price stays in escrow at least until that week ends. The parameter subscription.week_ms
// sets its length. Pure.
//
// The week begins once the edition is published and the order is settled. The licence's expiry does
// not shorten it. A "bar" pauses it: a stop of the licence (rights/stops/clock.h), a stop of the
// edition's content, or a server that is withdrawn or marked "undeliverable" while no owner serves
// instead.
//
// Example: an edition appears on day 1, so its week would end on day 8. The asset is frozen from
// day 3 to day 5, so the week ends on day 10.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "contracts/core/records.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

struct Week {
    std::uint64_t ends_ms = kUntilDecided;  // as far as the ledger can foresee
    // The deposit stays open for this edition until then. If a bar has no end, the deposit waits
    // one week from its start for it to be lifted.
    std::uint64_t awaited_ms = 0;
};

class Weeks {
  public:
    // The order is a settled subscription that follows_dates.
    Weeks(const ReadView& view, const Context& context, const wire::OrderRecord& order);

    // Returns the week of an edition, which must have been published.
    [[nodiscard]] Week of(const ReadView& view, const wire::EditionRecord& edition) const;
    // Returns the week of an edition that was published at `appeared_ms`, and whose content has
    // these bars.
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
