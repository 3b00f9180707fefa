// PlaceOrder: a buyer takes a listing; the price moves into escrow at once.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/market/listings/private_offers.h"
#include "contracts/market/listings/sealed_offer.h"
#include "contracts/market/market_gate.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/first_fee.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/holding.h"
#include "contracts/market/orders/order_terms.h"
#include "contracts/money/balances.h"
#include "contracts/money/meter_records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/grants.h"
#include "contracts/rights/grants/offers.h"
#include "contracts/rights/grants/paid.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// An escrow is not a deposit.
Verdict check_deadline(const wire::PlaceOrder& operation, const Context& context,
                       const ReadView& view) {
    const std::uint64_t longest = parameter(view, context, Parameter::kOrderDeadlineMsMax);
    // preflight() has seen that it lies ahead.
    if (operation.acceptance_deadline_ms() - context.time.value <= longest) {
        return kPass;
    }
    return refuse(Code::kOrderDeadlines,
                  {fact("acceptance_deadline", TimeMs{operation.acceptance_deadline_ms()}),
                   fact("block_time", context.time)},
                  {parameter_fact(view, context, Parameter::kOrderDeadlineMsMax)});
}

// The negotiated price, or the listed one.
Verdict check_agreed_price(const wire::PlaceOrder& operation, const wire::ListingRecord& listing,
                           const ReadView& view, const Context& context) {
    wire::Money agreed = listing.terms().price();
    if (!operation.negotiation().empty()) {
        const auto negotiation = peek<tables::Negotiation>(view, operation.negotiation());
        if (!negotiation || negotiation->state() != wire::FINALIZED || negotiation->used() ||
            negotiation->consumer() != context.sender ||
            negotiation->listing() != operation.listing()) {
            return refuse(Code::kNegotiationOpen, {{"negotiation", operation.negotiation()}});
        }
        SANQUAN_TRY_PASS(require_offer_open(view, context, operation.negotiation()));
        agreed = negotiation->price();
    }
    if (!same_price(operation.price(), agreed) &&
        !adds_first_fee(context, listing.terms(), agreed, operation.price())) {
        return refuse(Code::kPriceMismatch, {{"price", price_text(operation.price())}},
                      {{"price", price_text(agreed)}});
    }
    return check_first_fee(view, context, listing, operation);
}

Verdict check_buyer(const ReadView& view, const Context& context) {
    if (!holds_role(view, context, context.sender, wire::EXCHANGE_MEMBER) &&
        !holds_role(view, context, context.sender, wire::DATA_USER)) {
        return refuse(Code::kNotMember, {{"buyer", context.sender}},
                      {{"role", "exchange-member or data-user"}});
    }
    return kPass;
}

Verdict check_purpose(const wire::PlaceOrder& operation, const wire::ListingRecord& listing) {
    const auto& offered = listing.terms().purposes();
    if (!offered.empty() &&
        std::find(offered.begin(), offered.end(), operation.purpose()) == offered.end()) {
        return refuse(Code::kPurposeNotOffered, {{"purpose", operation.purpose()}},
                      {{"purpose", offered.Get(0)}});
    }
    return kPass;
}

// Empty unless the order is of a series.
Bytes content_of_edition(const ReadView& view, const wire::ListingRecord& listing,
                         const wire::HoldingRecord& place) {
    return place.edition() == 0
               ? Bytes()
               : find_edition(view, listing.terms().asset(), place.edition())->content();
}

// The licence must be grantable until the last moment at which the order may settle.
Verdict check_ordered_licence(const Preflighted<wire::PlaceOrder>& stage,
                              const wire::ListingRecord& listing, const wire::HoldingRecord& place,
                              const std::string& id, const ReadView& view) {
    wire::GrantRight terms = usage_terms(listing, stage.context.sender,
                                         TimeMs{stage.operation.acceptance_deadline_ms()});
    follow_on(terms, place);
    const TimeMs begins{terms.exclusive() ? place.begins_ms() : 0};
    return check_grant({terms, listing.seller(), 0, id, begins}, stage.context, view);
}

}  // namespace

Verdict PlaceOrderContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(check_reference(operation.client_reference()));
    SANQUAN_TRY_PASS(
        check_optional_name("purpose", operation.purpose(), limits::kReferenceBytesMax));
    if (operation.delivery_deadline_ms() <= context.time.value ||
        operation.acceptance_deadline_ms() <= operation.delivery_deadline_ms()) {
        return refuse(Code::kOrderDeadlines,
                      {{"block_time_ms", std::to_string(context.time.value)}});
    }
    if (!operation.sealed_content().empty()) {
        SANQUAN_TRY_PASS(check_digest("content", operation.sealed_content()));
    }
    return operation.has_price() ? check_price(operation.price()) : kPass;
}

Verdict PlaceOrderContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& operation = stage.operation;
    const auto& context = stage.context;
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, "order", operation.client_reference()));
    SANQUAN_TRY_PASS(check_deadline(operation, context, view));
    const auto [found, verdict] = peek_listing(view, operation.listing());
    if (verdict.refused()) {
        return verdict;
    }
    const wire::ListingRecord& listing = *found;
    SANQUAN_TRY_PASS(require_open(view, context, listing));
    if (needs_agreement(listing.terms()) &&
        !exists<tables::OrderAgreement>(view, make_id("O", context))) {
        return refuse(Code::kAgreementRequired,
                      {fact("mode", wire::AgreementMode_Name(listing.terms().mode()))},
                      {fact("operation", "propose_agreement")});
    }
    if (find_call_offer(view, listing.id()) && chosen_host(view, listing.seller())) {
        return refuse(Code::kNotHosted, {fact("listing", listing.id())});
    }
    SANQUAN_TRY_PASS(check_acceptance_time(view, context, operation));
    if (listing.seller() == context.sender) {
        return refuse(Code::kSelfDeal, {{"seller", listing.seller()}});
    }
    SANQUAN_TRY_PASS(require_impartial_exchange(view, listing.terms(), context.sender));
    SANQUAN_TRY_PASS(check_buyer(view, context));
    SANQUAN_TRY_PASS(check_purpose(operation, listing));
    if (context.has(Change::kAccessMayNarrow) && listing.terms().mode() == wire::AUTHORISE_MODE &&
        peek_asset(view, listing.terms().asset())->access() == wire::NON_PUBLIC) {
        return refuse(Code::kRestrictedPublication, {fact("asset.access", "NON_PUBLIC")});
    }
    SANQUAN_TRY_PASS(check_holding(view, context, listing, operation));
    const wire::HoldingRecord place = place_in_holding(view, context, listing, operation);
    SANQUAN_TRY_PASS(
        may_order(view, context, listing, operation, content_of_edition(view, listing, place)));
    SANQUAN_TRY_PASS(check_agreed_price(operation, listing, view, context));
    SANQUAN_TRY_PASS(
        check_fair_split(view, context, listing.terms(), listing.seller(), operation.price()));
    const std::string id = make_id("O", context);
    SANQUAN_TRY_PASS(check_ordered_licence(stage, listing, place, id, view));
    if (operation.has_price()) {
        SANQUAN_TRY_PASS(require_funds(view, context.sender, operation.price()));
    }
    if (!operation.sealed_content().empty()) {
        SANQUAN_TRY_PASS(check_sealed_offer(view, context, listing, operation.sealed_content()));
    } else if (context.has(Change::kListingsMayRequireSealing) &&
               is_sealed_only(view, listing.id())) {
        return refuse(Code::kSealingRequired, {fact("listing", listing.id())},
                      {fact("field", "sealed_content")});
    }
    return require_new(view, keys::order(id));
}

Outcome PlaceOrderContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& operation = stage.operation;
    const auto listing = peek_listing(overlay, operation.listing()).record;
    wire::OrderRecord order;
    order.set_id(make_id("O", stage.context));
    order.set_listing(listing->id());
    order.set_asset(listing->terms().asset());
    order.set_buyer(stage.context.sender);
    order.set_seller(listing->seller());
    order.set_exchange(listing->terms().exchange());
    order.set_status(wire::FUNDED);
    order.set_purpose(operation.purpose());
    order.set_delivery_deadline_ms(operation.delivery_deadline_ms());
    order.set_acceptance_deadline_ms(operation.acceptance_deadline_ms());
    order.set_placed_ms(stage.context.time.value);
    if (operation.has_price()) {
        *order.mutable_price() = operation.price();
        debit(overlay, order.buyer(), operation.price());
        wire::EscrowRecord escrow;
        *escrow.mutable_money() = operation.price();
        store_shared(overlay, keys::escrow(order.id()), std::move(escrow));
        split_first_fee(overlay, stage.context, *listing, order);
    }
    if (!operation.negotiation().empty()) {
        const auto key = keys::negotiation(operation.negotiation());
        auto negotiation = *load<wire::NegotiationRecord>(overlay, key);
        negotiation.set_used(true);
        store(overlay, key, negotiation);
        hold_negotiation(overlay, stage.context, order.id(), operation.negotiation());
    }
    const Bytes key = keys::order(order.id());
    const auto placed = store_shared(overlay, key, std::move(order));
    join_holding(overlay, *placed, place_in_holding(overlay, stage.context, *listing, operation));
    fix_terms(overlay, stage.context, *placed, operation);
    if (!operation.sealed_content().empty()) {
        seal_order(overlay, *placed, operation.sealed_content());
    }
    if (!stage.context.has(Change::kUnpaidOrdersDoNotBind) ||
        is_paid(overlay, stage.context, *placed)) {
        note_offer(overlay, stage.context, placed->asset(), placed->seller(),
                   TimeMs{placed->delivery_deadline_ms()});
    }
    use_reference(overlay, stage.context, "order", operation.client_reference(), placed->id());
    return {placed->id(), {{"status", "FUNDED"}, {"escrow", price_text(placed->price())}}};
}

}  // namespace sanquan::contracts
