// AddDeliveryKey: an organisation registers a key for its server, which can sign nothing but deliveries.
#include "contracts/core/operations.h"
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
    return check_limited_key(operation.key(), keys::delivery_keys(context.sender), kDeliveryKeysMax,
                             context, view);
}

Outcome AddDeliveryKeyContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    return add_limited_key(operation.key(), keys::delivery_keys(context.sender), context, overlay);
}

}  // namespace sanquan::contracts
