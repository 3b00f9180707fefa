#include "contracts/market/delivery/sealed_orders.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "ledger/model/sealed_keys.h"
#include "ledger/proof/sealed_copy.h"

namespace sanquan::contracts {

Shared<wire::SealedOrderRecord> find_seal(const ReadView& view, const std::string& order) {
    return peek<tables::SealedOrder>(view, order);
}

Verdict require_sealed(const ReadView& view, const std::string& order) {
    return find_seal(view, order) ? kPass : refuse(Code::kOrderNotSealed, {fact("order", order)});
}

void seal_order(Overlay& overlay, const wire::OrderRecord& order, const Bytes& content) {
    wire::SealedOrderRecord seal;
    seal.set_buyer(order.buyer());
    seal.set_seller(order.seller());
    seal.set_content(content);
    store(overlay, keys::sealed_order(order.id()), seal);
}

std::optional<TimeMs> release_deadline(const ReadView& view, const wire::OrderRecord& order) {
    // Only a confirmed copy leaves an order funded after the handover.
    if (order.status() != wire::FUNDED || order.delivered().empty()) {
        return std::nullopt;
    }
    return TimeMs{peek_existing<tables::SealedOrder>(view, order.id())->release_deadline_ms()};
}

std::string_view step_of(const wire::SealedOrderRecord& seal) {
    if (seal.root().empty()) {
        return "ORDERED";
    }
    if (seal.key().empty()) {
        return "CONFIRMED";
    }
    return seal.proven_bad() ? "PROVEN_BAD" : "RELEASED";
}

Verdict check_copy(ByteView root, std::uint64_t length) {
    SANQUAN_TRY_PASS(check_digest("root", root));
    return length <= kSealedLengthMax ? kPass
                                      : refuse(Code::kTooLong, {fact("length", length)},
                                               {fact("at_most", kSealedLengthMax)});
}

bool is_key_out(const ReadView& view, const Context& context, const std::string& order) {
    const auto seal =
        context.has(Change::kReleasedKeyBarsRefund) ? find_seal(view, order) : nullptr;
    return seal && !seal->key().empty();
}

}  // namespace sanquan::contracts
