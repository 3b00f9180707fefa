#include "contracts/market/listings/plans.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/revenue/price_setters.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::size_t kPlanNameBytesMax = 64;

// BOUND: twenty years of monthly changes, and the waiting listings that one approval passes over.
constexpr int kSuccessorsMax = 256;
constexpr int kRetiredListingsMax = 8;

bool includes_other_editions(const wire::Plan& plan) {
    return plan.subscription() || plan.history_ms() != 0;
}

}  // namespace

Shared<wire::PlanRecord> plan_of(const ReadView& view, std::string_view listing) {
    return or_blank(peek<tables::Plan>(view, listing));
}

std::string latest_successor(const ReadView& view, std::string listing) {
    for (int step = 0; step < kSuccessorsMax; ++step) {
        const auto record = plan_of(view, listing);
        if (record->successor().empty()) {
            break;
        }
        listing = record->successor();
    }
    return listing;
}

bool has_had_trial(const ReadView& view, std::string_view asset, std::string_view buyer) {
    const auto taken = peek<tables::Trial>(view, asset, buyer);
    if (!taken) {
        return false;
    }
    const auto order = peek_order(view, taken->subject()).record;
    return order->status() != wire::REFUNDED || !order->delivered().empty();
}

// Only the first file could be sealed, and a count or a fee for each download would punish whoever follows the series.
Verdict preflight_plan(const wire::CreateListing& listing) {
    const wire::Plan& plan = listing.plan();
    SANQUAN_TRY_PASS(check_optional_name("plan", plan.name(), kPlanNameBytesMax));
    const bool is_metered = has_operand(listing.constraints(), "count") ||
                            has_operand(listing.constraints(), "payAmount");
    if (includes_other_editions(plan) &&
        (listing.has_calls() || listing.sealed_only() || is_metered)) {
        return refuse(Code::kPlanTerms, {fact("field", "plan")},
                      {fact("calls", "none"), fact("sealed_only", "no"), fact("count", "none")});
    }
    return kPass;
}

Verdict check_plan(const ReadView& view, const Context& context,
                   const wire::CreateListing& listing) {
    const wire::Plan& plan = listing.plan();
    if (includes_other_editions(plan)) {
        SANQUAN_TRY_PASS(require_approved_series(view, context, listing.asset()));
        SANQUAN_TRY_PASS(require_price_setters(view, context, listing.asset(), listing.grant()));
    }
    if (plan.replaces().empty()) {
        return kPass;
    }
    const auto [earlier, verdict] = peek_listing(view, plan.replaces());
    SANQUAN_TRY_PASS(verdict);
    if (earlier->seller() != context.sender || earlier->terms().asset() != listing.asset()) {
        return refuse(Code::kPlanTerms, {fact("replaces", plan.replaces())});
    }
    const std::string latest = latest_successor(view, plan.replaces());
    return latest == plan.replaces() ? kPass
                                     : refuse(Code::kPlanTerms, {fact("replaces", plan.replaces())},
                                              {fact("replaces", latest)});
}

void store_plan(Overlay& overlay, wire::ListingRecord& listing) {
    if (listing.terms().has_plan()) {
        wire::PlanRecord record;
        *record.mutable_plan() = listing.terms().plan();
        store(overlay, keys::plan(listing.id()), record);
        listing.mutable_terms()->clear_plan();
    }
}

// A listing that was never approved has not retired its own predecessor, so this one does.
void retire_predecessor(Overlay& overlay, const wire::ListingRecord& listing, Outcome& outcome) {
    std::string id = plan_of(overlay, listing.id())->plan().replaces();
    for (int step = 0; step < kRetiredListingsMax && !id.empty(); ++step) {
        // Another change to the same listing may have been approved meanwhile.
        id = latest_successor(overlay, std::move(id));
        if (id == listing.id()) {
            return;
        }
        wire::PlanRecord record = *plan_of(overlay, id);
        record.set_successor(listing.id());
        store(overlay, keys::plan(id), record);
        wire::ListingRecord earlier = find_listing(overlay, id).record;
        if (earlier.status() < wire::DELISTED) {
            earlier.set_status(wire::DELISTED);
            store(overlay, keys::listing(id), earlier);
        }
        outcome.facts.push_back(fact("replaces", id));
        id = record.plan().replaces();
    }
}

}  // namespace sanquan::contracts
