// Which editions a licence includes. No block depends on this: sellers' servers ask through /v1/access. Pure.
//
//  1. Every licence includes the edition that was newest at its order, and a plan may add earlier ones.
//  2. Dates decide which (dated_plan.h). An order from before rules version 6 goes by the time at which they appeared.
//  3. A correction is included with the edition that it corrects.
//  4. What was withdrawn or corrected before the order is not included.
//  5. A renewal includes all that the licence before it does, unless that has ended early.
//  6. New editions pause during a complaint about the subscription.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/market/delivery/dated_plan.h"
#include "contracts/market/deposits/weeks.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether the order is delivered and will be paid at once. Its buyer can then see all that it buys before it accepts.
bool is_open_to_inspection(const ReadView& view, const Context& now,
                           const wire::OrderRecord& order);

class IncludedEditions {
  public:
    // For an owner, the open channel and a licence that no order gave: every edition that was not withdrawn before `since`.
    static IncludedEditions all(TimeMs since);
    // Until the order is settled, it includes only what it delivers, unless is_open_to_inspection.
    static IncludedEditions of_order(const ReadView& view, const Context& now,
                                     const wire::OrderRecord& order);
    // The grant exists. Whether it is still in force is another question.
    static IncludedEditions of_grant(const ReadView& view, const Context& now,
                                     const std::string& grant);

    // kEditionWaiting, kEditionStopped, kEditionNotIncluded, kSubscriptionDisputed.
    [[nodiscard]] Verdict check(const ReadView& view, const wire::EditionRecord& edition) const;

  private:
    // What one order has paid for.
    struct Purchase {
        std::uint64_t ordered_ms = 0;
        std::uint64_t from_ms = 0;  // editions that appeared from then on, and before `until_ms`
        std::uint64_t until_ms = 0;
        std::uint64_t paused_ms = UINT64_MAX;
        std::uint32_t ordered = 0;     // the original of the edition that was newest
        Span dates = {0, UINT64_MAX};  // of those editions
    };
    // The same for an order that follows_dates.
    struct DatedPurchase {
        DatedPlan plan;
        std::uint64_t ended_ms = UINT64_MAX;
        std::uint64_t paused_ms = UINT64_MAX;
        std::optional<Weeks> returned = std::nullopt;  // once its deposit has closed with a refund

        [[nodiscard]] bool keeps(const ReadView& view, const wire::EditionRecord& edition) const;
    };
    void add_dated_order(const ReadView& view, const Context& now, const wire::OrderRecord& order);
    void add_order(const ReadView& view, const Context& now, const wire::OrderRecord& order);

    std::vector<Purchase> purchases_;
    std::vector<DatedPurchase> dated_;
};

}  // namespace sanquan::contracts
