#include "contracts/market/market_rules.h"

#include <algorithm>
#include <array>
#include <limits>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_gate.h"
#include "contracts/market/orders/holding.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/money/balances.h"
#include "contracts/odrl/odrl.h"
#include "contracts/parties/commitments.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/succession.h"
#include "contracts/rights/grants/grants.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/reservation.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// SECURITY: says which part the wanted one plays, not who it is. Who buys and sells is no stranger's
// business, and anybody may try an operation out.
Verdict require_party(const Context& context, Code code, const std::string& wanted,
                      std::string_view part) {
    return context.sender == wanted
               ? kPass
               : refuse(code, {fact("sender", context.sender)}, {fact("sender", part)});
}

wire::GrantRight licence_from(const ReadView& view, const wire::OrderRecord& order, TimeMs time) {
    wire::GrantRight licence = usage_terms(*listing_of(view, order), order.buyer(), time);
    if (const auto place = peek<tables::Holding>(view, order.id())) {
        follow_on(licence, *place);
    }
    return licence;
}

}  // namespace

Found<Shared<wire::ListingRecord>> peek_listing(const ReadView& view, const std::string& id) {
    const auto record = peek<tables::Listing>(view, id);
    return {record, record ? kPass : refuse(Code::kListingUnknown, {fact("listing", id)})};
}

Found<Shared<wire::OrderRecord>> peek_order(const ReadView& view, const std::string& id) {
    const auto record = peek<tables::Order>(view, id);
    return {record, record ? kPass : refuse(Code::kOrderUnknown, {fact("order", id)})};
}

Found<wire::ListingRecord> find_listing(const ReadView& view, const std::string& id) {
    const auto [record, verdict] = peek_listing(view, id);
    return {*or_blank(record), verdict};
}

Found<wire::OrderRecord> find_order(const ReadView& view, const std::string& id) {
    const auto [record, verdict] = peek_order(view, id);
    return {*or_blank(record), verdict};
}

Shared<wire::ListingRecord> listing_of(const ReadView& view, const wire::OrderRecord& order) {
    return or_blank(peek_listing(view, order.listing()).record);
}

Verdict require_order_status(const wire::OrderRecord& order, wire::OrderStatus wanted) {
    if (order.status() == wanted) {
        return kPass;
    }
    return refuse(Code::kOrderStatus,
                  {fact("order.status", wire::OrderStatus_Name(order.status()))},
                  {fact("order.status", wire::OrderStatus_Name(wanted))});
}

Verdict require_buyer(const wire::OrderRecord& order, const Context& context) {
    return require_party(context, Code::kNotTheBuyer, order.buyer(), "the order's buyer");
}

Verdict require_seller(const wire::OrderRecord& order, const Context& context) {
    return require_party(context, Code::kNotTheSeller, order.seller(), "the order's seller");
}

Verdict require_exchange(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order) {
    SANQUAN_TRY_PASS(
        require_party(context, Code::kNotTheExchange, order.exchange(), "the order's exchange"));
    if (holds_role(view, context, order.exchange(), wire::EXCHANGE)) {
        return kPass;
    }
    return refuse(Code::kNotTheExchange, {fact("exchange", order.exchange())},
                  {fact("exchange", "an organisation with the role exchange")});
}

bool is_party(const ReadView& view, const wire::OrderRecord& order,
              const std::string& organisation) {
    return organisation == order.buyer() || organisation == order.seller() ||
           owners_with_sources(view, order.asset()).contains(organisation);
}

bool has_interest_in(const ReadView& view, const wire::OrderRecord& order,
                     const std::string& organisation) {
    const auto listing = listing_of(view, order);
    const auto& split = listing->terms().split();
    const bool was_owner = std::any_of(split.begin(), split.end(), [&](const auto& share) {
        return share.part() == wire::OWNER && share.organisation() == organisation;
    });
    const auto took_over = [&](const OrderHandover& handover) {
        return std::ranges::count(handover.record.split().owners(), organisation,
                                  &wire::OwnershipShare::organisation) > 0;
    };
    return was_owner || is_party(view, order, organisation) ||
           std::ranges::any_of(handovers_of(view, order), took_over);
}

bool is_stand_in(const ReadView& view, const Context& context, const std::string& organisation) {
    return holds_role(view, context, organisation, wire::INFORMATISATION_AUTHORITY) ||
           holds_role(view, context, organisation, wire::LEADING_GROUP);
}

Verdict require_arbiter(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order) {
    const std::string& sender = context.sender;
    if (is_party(view, order, sender)) {
        return refuse(Code::kNotTheExchange, {fact("sender", sender)},
                      {fact("sender", "neither buyer nor seller nor an owner of the data")});
    }
    const bool is_complaint = is_disputed(view, order);
    if (is_complaint) {
        SANQUAN_TRY_PASS(require_not_its_host(view, sender, order));
    }
    const bool is_absent = !holds_role(view, context, order.exchange(), wire::EXCHANGE) ||
                           context.time.value > order.acceptance_deadline_ms() ||
                           is_party(view, order, order.exchange()) ||
                           (is_complaint && has_hosted(view, order.exchange(), order));
    const bool is_asked = context.has(Change::kComplaintsReferable) &&
                          (is_referred(view, order) || dispute_of(view, order).has_appeal());
    return (is_absent || is_asked) && is_stand_in(view, context, sender)
               ? kPass
               : require_exchange(view, context, order);
}

Verdict require_after(const Context& context, TimeMs moment) {
    if (moment.value == kUntilDecided) {
        return refuse(Code::kDecisionAwaited);
    }
    return context.time > moment ? kPass
                                 : refuse(Code::kOrderTooEarly, {fact("block_time", context.time)},
                                          {fact("block_time after", moment)});
}

Verdict require_before(std::string_view name, TimeMs deadline, TimeMs time) {
    if (time <= deadline) {
        return kPass;
    }
    return refuse(Code::kOrderDeadline, {fact("block_time", time), fact(name, deadline)});
}

Verdict require_open(const ReadView& view, const Context& context,
                     const wire::ListingRecord& listing) {
    if (listing.status() != wire::LISTED) {
        const std::string successor = latest_successor(view, listing.id());
        return refuse(Code::kListingStatus,
                      {fact("listing.status", wire::ListingStatus_Name(listing.status()))},
                      {successor == listing.id() ? fact("listing.status", "LISTED")
                                                 : fact("listing", successor)});
    }
    if (context.time.value >= listing.terms().valid_until_ms()) {
        return refuse(Code::kListingEnded, {fact("block_time", context.time)},
                      {fact("block_time before", TimeMs{listing.terms().valid_until_ms()})});
    }
    SANQUAN_TRY_PASS(require_not_frozen(view, context, keys::listing(listing.id())));
    SANQUAN_TRY_PASS(
        require_commitment(view, context.time, listing.seller(), keys::listing(listing.id())));
    return require_active(view, context, listing.seller());
}

Verdict require_impartial_exchange(const ReadView& view, const wire::CreateListing& terms,
                                   const std::string& party) {
    const std::string& exchange = terms.exchange();
    if (exchange != party && !owners_with_sources(view, terms.asset()).contains(exchange)) {
        return kPass;
    }
    return refuse(Code::kSelfDeal, {fact("exchange", exchange)},
                  {fact("exchange", "neither buyer nor seller nor an owner of the data")});
}

Verdict require_selling_right(const ReadView& view, const Context& context,
                              const wire::CreateListing& terms, const std::string& seller) {
    SANQUAN_TRY_PASS(require_no_judge(view, context, terms.asset(), seller));
    const auto exclusivity = terms.exclusive() ? Exclusivity::kExclusive : Exclusivity::kAny;
    SANQUAN_TRY_PASS(may_act_under(view, context, terms.grant(), seller, terms.asset(), wire::LIST,
                                   exclusivity));
    return may_act_under(view, context, terms.grant(), seller, terms.asset(), wire::PRICE);
}

Verdict check_price(const wire::Money& price) {
    SANQUAN_TRY_PASS(check_money(price));
    if (amount_of(price).is_zero()) {
        return refuse(Code::kModePrice, {fact("price", price_text(price))},
                      {fact("price", "above 0")});
    }
    return kPass;
}

std::vector<std::string> purposes_of(const wire::CreateListing& terms, const std::string& purpose) {
    std::vector<std::string> purposes(terms.purposes().begin(), terms.purposes().end());
    const auto named = named_purposes(terms.constraints());
    purposes.insert(purposes.end(), named.begin(), named.end());
    if (!purpose.empty()) {
        purposes.push_back(purpose);
    }
    return purposes;
}

bool same_price(const wire::Money& a, const wire::Money& b) {
    return a.currency() == b.currency() && a.amount() == b.amount();
}

std::string price_text(const wire::Money& money) {
    return money.currency().empty() ? "none"
                                    : money.currency() + " " + amount_of(money).to_string();
}

wire::GrantRight usage_terms(const wire::ListingRecord& listing, const std::string& buyer,
                             TimeMs time) {
    const auto& terms = listing.terms();
    wire::GrantRight right;
    right.set_asset(terms.asset());
    right.set_holder(buyer);
    right.set_right(wire::USAGE);
    *right.mutable_actions() = terms.actions();
    right.set_exclusive(terms.exclusive());
    right.set_valid_from_ms(time.value);
    // A term that would wrap ends with time itself: longer than any rule allows, so it is refused.
    const std::uint64_t left = std::numeric_limits<std::uint64_t>::max() - time.value;
    right.set_valid_until_ms(time.value + std::min(left, terms.licence_term_ms()));
    right.set_parent(terms.grant());
    *right.mutable_constraints() = terms.constraints();
    return right;
}

wire::GrantRight promised_licence(const ReadView& view, const wire::OrderRecord& order) {
    return licence_from(view, order, TimeMs{order.acceptance_deadline_ms()});
}

wire::GrantRight settlement_terms(const ReadView& view, const wire::OrderRecord& order,
                                  TimeMs time) {
    const std::uint64_t until = promised_licence(view, order).valid_until_ms();
    wire::GrantRight terms = licence_from(view, order, TimeMs{std::min(time.value, until - 1)});
    terms.set_valid_until_ms(std::min(terms.valid_until_ms(), until));
    return terms;
}

void reach_stage(Overlay& overlay, const std::string& asset, wire::Stage stage) {
    if (peek_existing<tables::Asset>(overlay, asset)->stage() < stage) {
        advance_stage(overlay, asset, stage);
    }
}

Amount release_escrow(Overlay& overlay, const wire::OrderRecord& order) {
    const auto key = keys::escrow(order.id());
    const auto escrow = peek<wire::EscrowRecord>(overlay, key);
    if (!escrow) {
        return Amount();
    }
    overlay.erase(key);
    return amount_of(escrow->money());
}

Verdict may_deliver(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                    ByteView content) {
    if (sells_ownership(order)) {
        return may_pass_ownership(view, context, order);
    }
    const auto listing = listing_of(view, order);
    // An authority barred the offer. What its seller has withdrawn is still delivered to those who paid.
    if (listing->status() == wire::LISTING_REVOKED) {
        return refuse(Code::kListingStatus,
                      {fact("listing.status", wire::ListingStatus_Name(listing->status()))});
    }
    SANQUAN_TRY_PASS(require_binding(view, context, order));
    const auto licence = promised_licence(view, order);
    const TimeMs begins{licence.exclusive() ? holding_record(view, order.id())->begins_ms() : 0};
    SANQUAN_TRY_PASS(check_grant({licence, order.seller(), 0, order.id(), begins}, context, view));
    if (listing->terms().split_size() != 0) {
        SANQUAN_TRY_PASS(check_owners_paid(view, context, listing->terms(), order.seller()));
        // Shares may have changed hands since the order.
        SANQUAN_TRY_PASS(
            check_fair_split(view, context, listing->terms(), order.seller(), order.price()));
    }
    return may_hand_over(view, context, order, listing->terms(), content);
}

Outcome refund(Overlay& overlay, wire::OrderRecord order, const Context& context) {
    const Amount held = release_escrow(overlay, order);
    if (!held.is_zero()) {
        credit(overlay, order.buyer(), order.price().currency(), held);
    }
    if (!order.delivered().empty() && !sells_ownership(order)) {
        release(promised_licence(overlay, order), overlay);
    }
    order.set_status(wire::REFUNDED);
    order.set_settled_ms(context.time.value);
    store(overlay, keys::order(order.id()), order);
    return {order.id(),
            {fact("status", "REFUNDED"),
             fact("refund", order.price().currency() + " " + held.to_string())}};
}

}  // namespace sanquan::contracts
