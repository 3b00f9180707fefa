// AddDeliveryKey: an organisation registers a key for its server, which can sign nothing but deliveries.
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/key_records.h"
#include "ledger/model/delivery_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: a claim revokes all of them in one operation.
constexpr std::uint64_t kDeliveryKeysMax = 16;

}  // namespace

Verdict AddDeliveryKeyContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_registrations(only(operation.key()));
}

Verdict AddDeliveryKeyContract::check(const Preflighted<Operation>& preflighted,
                                      const ReadView& view) {
    const auto& [operation, context] = preflighted;
    const auto total =
        static_cast<std::uint64_t>(delivery_keys_of(view, context.sender).keys_size()) + 1;
    if (total > kDeliveryKeysMax) {
        return refuse(Code::kTooManyKeys, {fact("keys", total)},
                      {fact("at_most", kDeliveryKeysMax)});
    }
    return check_new_keys(only(operation.key()), context.sender, {}, view, context);
}

Outcome AddDeliveryKeyContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const KeyId id = to_public_key(operation.key().key()).id();
    store(overlay, keys::delivery_key(id.view()), make_key_record(operation.key(), context.sender));
    wire::DeliveryKeysRecord list = delivery_keys_of(overlay, context.sender);
    list.add_keys(id.bytes());
    store(overlay, keys::delivery_keys(context.sender), list);
    return {id.hex(), {fact("keys", static_cast<std::uint64_t>(list.keys_size()))}};
}

}  // namespace sanquan::contracts
