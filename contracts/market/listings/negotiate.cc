// Negotiate: the contract negotiation of the Dataspace Protocol (2025-1, section 7), each message a signed operation.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/listings/private_offers.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/order_terms.h"
#include "ledger/base/limits.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

enum class NegotiationSide : std::uint8_t { kConsumer, kProvider };

struct NegotiationEdge {
    wire::NegotiationState from;
    wire::NegotiationMessage message;
    NegotiationSide side;
    wire::NegotiationState to;
};

// Section 7.1 of the protocol; TERMINATE is open to both sides until FINALIZED.
constexpr NegotiationEdge kNegotiationEdges[] = {
    {wire::REQUESTED, wire::OFFER, NegotiationSide::kProvider, wire::OFFERED},
    {wire::REQUESTED, wire::AGREE, NegotiationSide::kProvider, wire::AGREED},
    {wire::OFFERED, wire::REQUEST, NegotiationSide::kConsumer, wire::REQUESTED},
    {wire::OFFERED, wire::ACCEPT, NegotiationSide::kConsumer, wire::ACCEPTED},
    {wire::ACCEPTED, wire::AGREE, NegotiationSide::kProvider, wire::AGREED},
    {wire::AGREED, wire::VERIFY, NegotiationSide::kConsumer, wire::VERIFIED},
    {wire::VERIFIED, wire::CONCLUDE, NegotiationSide::kProvider, wire::FINALIZED},
};

std::optional<wire::NegotiationState> next_state(const ReadView& view,
                                                 const wire::NegotiationRecord& negotiation,
                                                 wire::NegotiationMessage message,
                                                 NegotiationSide side) {
    if (message == wire::TERMINATE) {
        const bool open = negotiation.state() == wire::FINALIZED
                              ? !negotiation.used() && find_private_offer(view, negotiation.id())
                              : negotiation.state() != wire::TERMINATED;
        return open ? std::optional(wire::TERMINATED) : std::nullopt;
    }
    for (const NegotiationEdge& edge : kNegotiationEdges) {
        if (edge.from == negotiation.state() && edge.message == message && edge.side == side) {
            return edge.to;
        }
    }
    return std::nullopt;
}

bool opens(const wire::Negotiate& operation) { return operation.negotiation().empty(); }

bool carries_price(wire::NegotiationMessage message) {
    return message == wire::REQUEST || message == wire::OFFER;
}

Verdict check_opening(const Preflighted<wire::Negotiate>& stage, const ReadView& view) {
    const auto& operation = stage.operation;
    const auto [listing, verdict] = find_listing(view, operation.listing());
    if (verdict.refused()) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_open(view, stage.context, listing));
    if (listing.seller() == stage.context.sender) {
        return refuse(Code::kSelfDeal, {{"seller", listing.seller()}});
    }
    if (operation.price().currency() != listing.terms().price().currency()) {
        return refuse(Code::kPriceMismatch, {{"currency", operation.price().currency()}},
                      {{"currency", listing.terms().price().currency()}});
    }
    SANQUAN_TRY_PASS(
        require_unused_reference(view, stage.context, "negotiation", operation.reference()));
    return require_new(view, keys::negotiation(make_id("N", stage.context)));
}

}  // namespace

Verdict NegotiateContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.message() == wire::NEGOTIATION_MESSAGE_UNSPECIFIED ||
        carries_price(operation.message()) != operation.has_price() ||
        opens(operation) == operation.reference().empty() ||
        (opens(operation) && operation.message() != wire::REQUEST) ||
        (operation.message() == wire::TERMINATE && operation.reason().empty())) {
        return refuse(Code::kNegotiationTerms, {},
                      {{"first_message", "REQUEST with reference and price"},
                       {"request_or_offer", "a price"},
                       {"terminate", "a reason"}});
    }
    SANQUAN_TRY_PASS(check_optional_name("reason", operation.reason(), limits::kNameBytesMax));
    if (opens(operation)) {
        SANQUAN_TRY_PASS(check_reference(operation.reference()));
    }
    return operation.has_price() ? check_price(operation.price()) : kPass;
}

Verdict NegotiateContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& operation = stage.operation;
    if (opens(operation)) {
        return check_opening(stage, view);
    }
    const auto negotiation = peek<tables::Negotiation>(view, operation.negotiation());
    if (!negotiation || negotiation->listing() != operation.listing()) {
        return refuse(Code::kNegotiationUnknown, {{"negotiation", operation.negotiation()}});
    }
    const bool consumer = stage.context.sender == negotiation->consumer();
    if (!consumer && stage.context.sender != negotiation->provider()) {
        return refuse(Code::kNegotiationStep, {{"sender", stage.context.sender}},
                      {{"sender", "the negotiation's consumer or provider"}});
    }
    if (!next_state(view, *negotiation, operation.message(),
                    consumer ? NegotiationSide::kConsumer : NegotiationSide::kProvider)) {
        return refuse(Code::kNegotiationStep,
                      {{"negotiation.state", wire::NegotiationState_Name(negotiation->state())},
                       {"message", wire::NegotiationMessage_Name(operation.message())}});
    }
    if (operation.has_price() && operation.price().currency() != negotiation->price().currency()) {
        return refuse(Code::kPriceMismatch, {{"currency", operation.price().currency()}},
                      {{"currency", negotiation->price().currency()}});
    }
    return operation.message() == wire::TERMINATE
               ? kPass
               : require_not_frozen(view, stage.context, keys::listing(operation.listing()));
}

Outcome NegotiateContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& operation = stage.operation;
    wire::NegotiationRecord negotiation;
    if (opens(operation)) {
        negotiation.set_id(make_id("N", stage.context));
        negotiation.set_listing(operation.listing());
        negotiation.set_consumer(stage.context.sender);
        negotiation.set_provider(find_listing(overlay, operation.listing()).record.seller());
        negotiation.set_state(wire::REQUESTED);
        use_reference(overlay, stage.context, "negotiation", operation.reference(),
                      negotiation.id());
    } else {
        negotiation =
            *load<wire::NegotiationRecord>(overlay, keys::negotiation(operation.negotiation()));
        const NegotiationSide side = stage.context.sender == negotiation.consumer()
                                         ? NegotiationSide::kConsumer
                                         : NegotiationSide::kProvider;
        negotiation.set_state(*next_state(overlay, negotiation, operation.message(), side));
    }
    if (operation.has_price()) {
        *negotiation.mutable_price() = operation.price();
    }
    negotiation.set_reason(operation.reason());
    store(overlay, keys::negotiation(negotiation.id()), negotiation);
    if (operation.has_price()) {
        note_price_named(overlay, stage.context, negotiation);
    }
    return {negotiation.id(),
            {{"state", wire::NegotiationState_Name(negotiation.state())},
             {"price", price_text(negotiation.price())}}};
}

}  // namespace sanquan::contracts
