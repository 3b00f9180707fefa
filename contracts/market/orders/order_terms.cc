#include "contracts/market/orders/order_terms.h"

#include <algorithm>
#include <cstdint>

#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_verdicts.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/model/holding_keys.h"

namespace sanquan::contracts {

std::uint64_t longest_acceptance_ms(const ReadView& view, const Context& context,
                                    const std::string& listing) {
    const std::uint64_t by_rule = parameter(view, context, Parameter::kAcceptanceMsMax);
    const auto by_seller = peek<tables::Acceptance>(view, listing);
    return by_seller ? std::min(by_rule, by_seller->acceptance_ms_max()) : by_rule;
}

void store_acceptance_limit(Overlay& overlay, wire::ListingRecord& listing) {
    if (listing.terms().acceptance_ms_max() == 0) {
        return;
    }
    wire::AcceptanceRecord record;
    record.set_acceptance_ms_max(listing.terms().acceptance_ms_max());
    store(overlay, keys::acceptance(listing.id()), record);
    listing.mutable_terms()->clear_acceptance_ms_max();
}

Verdict check_acceptance_time(const ReadView& view, const Context& context,
                              const wire::PlaceOrder& operation) {
    if (!context.has(Change::kAcceptanceBounded)) {
        return kPass;
    }
    const std::uint64_t longest = longest_acceptance_ms(view, context, operation.listing());
    const std::uint64_t asked =
        operation.acceptance_deadline_ms() - operation.delivery_deadline_ms();
    if (asked <= longest) {
        return kPass;
    }
    return refuse(
        Code::kAcceptanceTooLong, {fact("acceptance_ms", asked)},
        {fact("acceptance_ms_at_most", longest),
         fact("acceptance_deadline_at_most", TimeMs{operation.delivery_deadline_ms() + longest})});
}

TimeMs acceptance_deadline(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order) {
    if (!context.has(Change::kAcceptanceBounded)) {
        return TimeMs{order.acceptance_deadline_ms()};
    }
    return TimeMs{
        std::min(order.acceptance_deadline_ms(),
                 context.time.value + longest_acceptance_ms(view, context, order.listing()))};
}

Verdict check_delivered(const ReadView& view, const Context& context, const std::string& code,
                        const Bytes& delivered) {
    const Bytes registered = peek_asset(view, code)->content();
    if (delivered != registered) {
        SANQUAN_TRY_PASS(digest_not_banned(view, context, delivered));
    }
    if (!context.has(Change::kDeliveryIsRegistered) ||
        parameter(view, context, Parameter::kRegisteredContentRequired) == 0) {
        return kPass;
    }
    const auto record = load<wire::CollectionRecord>(view, keys::collection(code))
                            .value_or(wire::CollectionRecord());
    const auto& batches = record.contents();
    if (delivered == registered || (registered.empty() && batches.empty()) ||
        std::find(batches.begin(), batches.end(), delivered) != batches.end()) {
        return kPass;
    }
    return refuse(Code::kContentNotRegistered,
                  {fact("asset", code), hex_fact("delivered", delivered)},
                  {hex_fact("delivered", batches.empty() ? registered : *batches.rbegin())});
}

void note_price_named(Overlay& overlay, const Context& context,
                      const wire::NegotiationRecord& negotiation) {
    if (context.has(Change::kOrdersHaveAccounts)) {
        wire::PricedRecord record;
        record.set_buyer(negotiation.consumer());
        record.set_seller(negotiation.provider());
        record.set_priced_ms(context.time.value);
        store(overlay, keys::priced(negotiation.id()), record);
    }
}

void hold_negotiation(Overlay& overlay, const Context& context, const std::string& order,
                      const std::string& negotiation) {
    if (context.has(Change::kNegotiationSurvivesRefund)) {
        wire::ReferenceRecord held;
        held.set_subject(negotiation);
        store(overlay, keys::order_negotiation(order), held);
    }
}

void spend_negotiation(Overlay& overlay, const std::string& order) {
    if (const Bytes key = keys::order_negotiation(order); exists(overlay, key)) {
        overlay.erase(key);
    }
}

void return_negotiation(Overlay& overlay, const std::string& order) {
    const auto held = peek<tables::OrderNegotiation>(overlay, order);
    if (!held) {
        return;
    }
    overlay.erase(keys::order_negotiation(order));
    const Bytes key = keys::negotiation(held->subject());
    if (auto negotiation = load<wire::NegotiationRecord>(overlay, key)) {
        negotiation->set_used(false);
        store(overlay, key, *negotiation);
    }
}

}  // namespace sanquan::contracts
