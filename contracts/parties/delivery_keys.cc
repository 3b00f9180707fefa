#include "contracts/parties/delivery_keys.h"

#include <algorithm>
#include <array>

#include "contracts/core/records.h"
#include "contracts/parties/key_records.h"
#include "ledger/model/delivery_keys.h"

namespace sanquan::contracts {
namespace {

// SECURITY: all that a broken-into server can sign. A further step must neither spend the organisation's money nor give its
// rights away. Once rules version 3 is released, only an operation of a later version may join, or old blocks would be judged anew.
constexpr auto kDeliverySteps = std::to_array(
    {wire::Operation::kDeliver, wire::Operation::kReleaseKey, wire::Operation::kClaimMeter,
     wire::Operation::kSettleDeposit, wire::Operation::kReportDelivery});

bool is_delivery_step(const wire::Operation& operation) {
    // A server closes only the meters that its organisation sells.
    return std::ranges::find(kDeliverySteps, operation.kind_case()) != kDeliverySteps.end() ||
           operation.close_meter().all_claimed();
}

}  // namespace

Shared<wire::KeyRecord> find_delivery_key(const ReadView& view, ByteView key_id) {
    return peek<wire::KeyRecord>(view, keys::delivery_key(key_id));
}

wire::DeliveryKeysRecord delivery_keys_of(const ReadView& view, ByteView organisation) {
    return load<wire::DeliveryKeysRecord>(view, keys::delivery_keys(organisation))
        .value_or(wire::DeliveryKeysRecord());
}

// Whose order it is stays the contract's question. Admission answers before any signature is verified, so it would tell
// strangers who sells what.
bool may_delivery_key_sign(const wire::TransactionBody& body, ByteView organisation) {
    return std::ranges::all_of(body.operations(), is_delivery_step) && body.cosigners().empty() &&
           body.sender() == organisation;
}

void revoke_delivery_key(ByteView key_id, ByteView reason, const Context& context,
                         Overlay& overlay) {
    const Bytes key = keys::delivery_key(key_id);
    const std::string organisation = peek_existing<wire::KeyRecord>(overlay, key)->organisation();
    mark_revoked(key, reason, context, overlay);
    wire::DeliveryKeysRecord list = delivery_keys_of(overlay, organisation);
    auto& ids = *list.mutable_keys();
    ids.erase(std::remove(ids.begin(), ids.end(), key_id), ids.end());
    if (ids.empty()) {
        overlay.erase(keys::delivery_keys(organisation));
    } else {
        store(overlay, keys::delivery_keys(organisation), list);
    }
}

void end_service(ByteView organisation, ByteView reason, const Context& context, Overlay& overlay) {
    const wire::DeliveryKeysRecord list = delivery_keys_of(overlay, organisation);
    for (const Bytes& id : list.keys()) {
        revoke_delivery_key(id, reason, context, overlay);
    }
    if (const Bytes key = keys::service(organisation); exists(overlay, key)) {
        overlay.erase(key);
    }
}

}  // namespace sanquan::contracts
