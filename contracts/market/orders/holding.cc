#include "contracts/market/orders/holding.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/later_renewals.h"
#include "contracts/money/meter_records.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/editions/succession.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

HeldLicence held_licence(const ReadView& view, const Context& context, const std::string& id,
                         const wire::GrantRecord& grant) {
    HeldLicence held;
    held.grant = id;
    held.order = grant.order();
    held.from_ms = grant.valid_from_ms();
    held.until_ms = paid_until(view, context, id, grant);
    if (grant.revoked_ms() != 0) {
        held.until_ms = std::min(held.until_ms, grant.revoked_ms());
    }
    if (!grant.order().empty()) {
        held.listing = peek_order(view, grant.order()).record->listing();
    }
    if (const auto most = most_uses(grant.constraints())) {
        const std::uint64_t used = or_blank(peek<tables::Use>(view, id))->count();
        held.uses_left = *most - std::min(*most, used);
    }
    return held;
}

std::uint64_t end_of_licence(const ReadView& view, const Context& context,
                             const wire::OrderRecord& order) {
    const auto grant = peek_existing<tables::Grant>(view, order.usage_grant());
    return held_licence(view, context, order.usage_grant(), *grant).until_ms;
}

// A renewal would gain a running stop twice: through the end of this licence, and by its own clock.
bool is_gaining_time(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    if (!context.has(Change::kOrdersHaveAccounts)) {
        return false;
    }
    const auto grant = peek_existing<tables::Grant>(view, order.usage_grant());
    const std::uint64_t now = context.time.value;
    return stopped_between(view, context, order.usage_grant(), *grant, {now, now + 1}) != 0;
}

// All that a licence allows, without its term and the number of its uses. A renewal is usable at once, so a buyer could
// otherwise buy a long cheap licence and have a dear one for all that time.
std::vector<std::string> rights_sold_by(const ReadView& view, const wire::ListingRecord& listing) {
    const wire::CreateListing& terms = listing.terms();
    std::vector<std::string> rights{terms.exclusive() ? "exclusive" : "",
                                    plan_of(view, listing.id())->plan().subscription() ? "on" : ""};
    for (const wire::Constraint& constraint : terms.constraints()) {
        rights.push_back(constraint.left_operand() == "count" ? "count" : to_text(constraint));
    }
    if (const auto calls = find_call_offer(view, listing.id())) {
        wire::CallOffer offer = *calls;
        offer.clear_window();
        for (wire::CallRoute& route : *offer.mutable_routes()) {
            route.clear_about();
        }
        rights.push_back(encode(offer));
    }
    return rights;
}

// Whoever took over a series stands in its seller's place.
bool sells_same_rights(const ReadView& view, const wire::OrderRecord& order,
                       const wire::ListingRecord& listing) {
    const auto bought = listing_of(view, order);
    return (listing.seller() == bought->seller() || listing.seller() == server_of(view, order)) &&
           rights_sold_by(view, *bought) == rights_sold_by(view, listing);
}

// SECURITY: somebody else's order looks like one that does not exist.
Verdict check_renewed_order(const ReadView& view, const Context& context,
                            const wire::ListingRecord& listing, const wire::PlaceOrder& renewal) {
    const std::string& id = renewal.renews();
    const auto order = peek_order(view, id).record;
    if (!order || order->buyer() != context.sender || order->usage_grant().empty() ||
        order->asset() != listing.terms().asset()) {
        return refuse(Code::kNotRenewable, {fact("renews", id)});
    }
    if (const std::string later = renewal_of(view, id); !later.empty()) {
        return refuse(Code::kNotRenewable, {fact("renews", id)}, {fact("renews", later)});
    }
    const std::uint64_t ends = end_of_licence(view, context, *order);
    if (ends == kUntilDecided ||
        (ends > context.time.value && is_gaining_time(view, context, *order))) {
        return refuse(Code::kDecisionAwaited);
    }
    if (ends > context.time.value && !sells_same_rights(view, *order, listing)) {
        return refuse(Code::kNotRenewable, {fact("renews", id), fact("listing", listing.id())},
                      {fact("listing", latest_successor(view, order->listing()))});
    }
    // A listing that names no purposes has sold them all.
    if (ends > context.time.value && context.has(Change::kRenewalsKeepPurposes) &&
        renewal.purpose() != order->purpose() &&
        !listing_of(view, *order)->terms().purposes().empty()) {
        return refuse(Code::kNotRenewable, {fact("renews", id), fact("purpose", renewal.purpose())},
                      {fact("purpose", order->purpose())});
    }
    // A package is worth its calls and not its time, so a buyer may add any number.
    return context.has(Change::kOrdersHaveAccounts) && !most_uses(listing.terms().constraints())
               ? require_room_to_renew(view, context, id)
               : kPass;
}

bool orders_an_edition(const ReadView& view, const Context& context,
                       const wire::ListingRecord& listing, const wire::PlaceOrder& order) {
    const std::string& code = listing.terms().asset();
    const auto series = peek<tables::Series>(view, code);
    if (!series || series->editions() == 0 || !is_live_data(view, code) ||
        find_call_offer(view, listing.id())) {
        return false;
    }
    // A sealed order names its content itself, which need not be the newest.
    if (!order.sealed_content().empty()) {
        const auto newest = context.has(Change::kCorrectionsServeRegainedTime)
                                ? find_edition(view, code, newest_on_sale(view, code))
                                : std::nullopt;
        if (!newest || newest->content() != order.sealed_content()) {
            return false;
        }
    }
    // A seller whose programs know neither plans nor notes goes on delivering the registered content.
    return plan_of(view, listing.id())->has_plan() ||
           find_edition(view, code, series->editions())->size() != 0;
}

}  // namespace

Holding holding_of(const ReadView& view, const Context& context, std::string_view asset,
                   std::string_view holder) {
    Holding holding;
    std::uint64_t renewable_until = 0;
    bool has_unlimited_use = false;
    const auto listed = or_blank(peek<tables::Right>(view, asset, holder));
    for (const std::string& id : listed->grants()) {
        const auto grant = peek_existing<tables::Grant>(view, id);
        if (grant->right() != wire::USAGE) {
            continue;
        }
        const HeldLicence& held =
            holding.licences.emplace_back(held_licence(view, context, id, *grant));
        holding.until_ms = std::max(holding.until_ms, held.until_ms);
        if (held.until_ms > context.time.value) {
            has_unlimited_use = has_unlimited_use || !held.uses_left;
            const std::uint64_t sum = holding.uses_left.value_or(0);
            holding.uses_left = sum + std::min(held.uses_left.value_or(0), UINT64_MAX - sum);
        }
        if (!held.order.empty() && held.until_ms >= renewable_until) {
            renewable_until = held.until_ms;
            holding.renews = held.order;
            holding.listing = held.listing;
            holding.editions_until_ms =
                std::min(held.until_ms, or_blank(find_account(view, held.order))->until_ms());
        }
    }
    if (has_unlimited_use) {
        holding.uses_left.reset();
    }
    holding.listing = latest_successor(view, std::move(holding.listing));
    return holding;
}

Shared<wire::HoldingRecord> holding_record(const ReadView& view, std::string_view order) {
    return or_blank(peek<tables::Holding>(view, order));
}

std::string renewal_of(const ReadView& view, std::string_view order) {
    const std::string later = holding_record(view, order)->renewed_by();
    return later.empty() || peek_order(view, later).record->status() == wire::REFUNDED ? "" : later;
}

wire::HoldingRecord place_in_holding(const ReadView& view, const Context& context,
                                     const wire::ListingRecord& listing,
                                     const wire::PlaceOrder& order) {
    wire::HoldingRecord place;
    if (!context.has(Change::kOrdersContinueLicences)) {
        return place;
    }
    if (orders_an_edition(view, context, listing, order)) {
        place.set_edition(newest_on_sale(view, listing.terms().asset()));
    }
    if (!order.renews().empty()) {
        const std::uint64_t ends =
            end_of_licence(view, context, *peek_order(view, order.renews()).record);
        if (ends > context.time.value) {
            place.set_renews(order.renews());
            place.set_begins_ms(ends);
        }
    }
    return place;
}

Verdict check_holding(const ReadView& view, const Context& context,
                      const wire::ListingRecord& listing, const wire::PlaceOrder& order) {
    if (!context.has(Change::kOrdersContinueLicences)) {
        return kPass;
    }
    const std::string& code = listing.terms().asset();
    const auto record = plan_of(view, listing.id());
    if (record->plan().trial() && has_had_trial(view, code, context.sender)) {
        return refuse(Code::kTrialUsed, {fact("asset", code), fact("buyer", context.sender)});
    }
    if (record->plan().subscription()) {
        SANQUAN_TRY_PASS(require_approved_series(view, context, code));
    }
    if (orders_an_edition(view, context, listing, order) && newest_on_sale(view, code) == 0) {
        return refuse(Code::kNoEditionOnSale, {fact("asset", code)});
    }
    return order.renews().empty() ? kPass : check_renewed_order(view, context, listing, order);
}

void join_holding(Overlay& overlay, const wire::OrderRecord& order, wire::HoldingRecord place) {
    const auto store_place = [&](const wire::OrderRecord& of, wire::HoldingRecord& record) {
        record.set_buyer(of.buyer());
        record.set_seller(of.seller());
        record.set_exchange(of.exchange());
        store(overlay, keys::holding(of.id()), record);
    };
    if (plan_of(overlay, order.listing())->plan().trial()) {
        wire::ReferenceRecord taken;
        taken.set_subject(order.id());
        store(overlay, keys::trial(order.asset(), order.buyer()), taken);
    }
    if (!place.renews().empty()) {
        wire::HoldingRecord renewed = *holding_record(overlay, place.renews());
        renewed.set_renewed_by(order.id());
        store_place(*peek_order(overlay, place.renews()).record, renewed);
    }
    if (place.edition() != 0 || !place.renews().empty()) {
        store_place(order, place);
    }
}

void follow_on(wire::GrantRight& licence, const wire::HoldingRecord& place) {
    if (place.begins_ms() <= licence.valid_from_ms()) {
        return;
    }
    const std::uint64_t term = licence.valid_until_ms() - licence.valid_from_ms();
    const std::uint64_t room = std::numeric_limits<std::uint64_t>::max() - place.begins_ms();
    licence.set_valid_until_ms(place.begins_ms() + std::min(term, room));
    if (licence.exclusive()) {
        licence.set_valid_from_ms(place.begins_ms());
    }
}

}  // namespace sanquan::contracts
