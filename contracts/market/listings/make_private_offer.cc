// MakePrivateOffer 专属报价: a seller offers one buyer a listing for less. The buyer takes it like any negotiated price.
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/order_terms.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict MakePrivateOfferContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    SANQUAN_TRY_PASS(check_price(operation.price()));
    return operation.valid_until_ms() > context.time.value
               ? kPass
               : refuse(Code::kBadPeriod, {fact("until", TimeMs{operation.valid_until_ms()}),
                                           fact("now", context.time)});
}

Verdict MakePrivateOfferContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_unused_reference(view, context, "negotiation", operation.reference()));
    const auto [listing, verdict] = peek_listing(view, operation.listing());
    SANQUAN_TRY_PASS(verdict);
    if (listing->seller() != context.sender) {
        return refuse(Code::kNotTheSeller, {fact("sender", context.sender)},
                      {fact("sender", listing->seller())});
    }
    SANQUAN_TRY_PASS(require_open(view, context, *listing));
    SANQUAN_TRY_PASS(require_registered(view, operation.buyer()));
    if (operation.buyer() == context.sender) {
        return refuse(Code::kSelfDeal, {fact("seller", context.sender)});
    }
    // The buyer has agreed to nothing, and its programs take an agreed price without asking.
    const wire::Money& listed = listing->terms().price();
    if (operation.price().currency() != listed.currency() ||
        amount_of(operation.price()) >= amount_of(listed)) {
        return refuse(Code::kOfferNotLower, {fact("price", price_text(operation.price())),
                                             fact("listed", price_text(listed))});
    }
    SANQUAN_TRY_PASS(
        check_fair_split(view, context, listing->terms(), context.sender, operation.price()));
    return require_new(view, keys::negotiation(make_id("N", context)));
}

Outcome MakePrivateOfferContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    wire::NegotiationRecord negotiation;
    negotiation.set_id(make_id("N", context));
    negotiation.set_listing(operation.listing());
    negotiation.set_consumer(operation.buyer());
    negotiation.set_provider(context.sender);
    negotiation.set_state(wire::FINALIZED);
    *negotiation.mutable_price() = operation.price();
    store(overlay, keys::negotiation(negotiation.id()), negotiation);
    note_price_named(overlay, context, negotiation);
    wire::PrivateOfferRecord offer;
    offer.set_buyer(operation.buyer());
    offer.set_seller(context.sender);
    offer.set_valid_until_ms(operation.valid_until_ms());
    store(overlay, keys::private_offer(negotiation.id()), offer);
    use_reference(overlay, context, "negotiation", operation.reference(), negotiation.id());
    return {negotiation.id(),
            {fact("state", wire::NegotiationState_Name(negotiation.state())),
             fact("price", price_text(negotiation.price())),
             fact("until", TimeMs{operation.valid_until_ms()})}};
}

}  // namespace sanquan::contracts
