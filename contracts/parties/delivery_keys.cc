#include "contracts/parties/delivery_keys.h"

#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/parties/key_records.h"
#include "contracts/parties/powers.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/hosting_keys.h"
#include "ledger/model/team_keys.h"

namespace sanquan::contracts {
namespace {

bool is_delivery_step(const wire::Operation& operation) {
    return (listed_powers(operation) & power::kDeliver) != 0;
}

}  // namespace

Shared<wire::KeyRecord> find_limited_key(const ReadView& view, ByteView key_id) {
    return peek<tables::DeliveryKey>(view, in_hex(key_id));
}

wire::DeliveryKeysRecord load_key_list(const ReadView& view, ByteView list) {
    return load<wire::DeliveryKeysRecord>(view, list).value_or(wire::DeliveryKeysRecord());
}

Verdict check_limited_key(const wire::KeyRegistration& key, ByteView list, std::uint64_t at_most,
                          const Context& context, const ReadView& view) {
    const auto total = static_cast<std::uint64_t>(load_key_list(view, list).keys_size()) + 1;
    if (total > at_most) {
        return refuse(Code::kTooManyKeys, {fact("keys", total)}, {fact("at_most", at_most)});
    }
    return check_new_keys(only(key), context.sender, {}, view, context);
}

Outcome add_limited_key(const wire::KeyRegistration& key, ByteView list, const Context& context,
                        Overlay& overlay) {
    const KeyId id = to_public_key(key.key()).id();
    store(overlay, keys::delivery_key(id.view()), make_key_record(key, context.sender));
    wire::DeliveryKeysRecord listed = load_key_list(overlay, list);
    listed.add_keys(id.bytes());
    store(overlay, list, listed);
    return {id.hex(), {fact("keys", static_cast<std::uint64_t>(listed.keys_size()))}};
}

wire::DeliveryKeysRecord delivery_keys_of(const ReadView& view, ByteView organisation) {
    return load_key_list(view, keys::delivery_keys(organisation));
}

// Whose order it is stays the contract's question. Admission answers before any signature is verified, so it would tell
// strangers who sells what.
bool may_delivery_key_sign(const wire::TransactionBody& body, ByteView organisation) {
    return std::ranges::all_of(body.operations(), is_delivery_step) && body.cosigners().empty() &&
           body.sender() == organisation;
}

void revoke_limited_key(ByteView key_id, ByteView reason, const Context& context,
                        Overlay& overlay) {
    const Bytes key = keys::delivery_key(key_id);
    const std::string organisation = peek_existing<wire::KeyRecord>(overlay, key)->organisation();
    mark_revoked(key, reason, context, overlay);
    const Bytes list_key = exists<tables::TeamKey>(overlay, in_hex(key_id))
                               ? keys::team(organisation)
                               : keys::delivery_keys(organisation);
    wire::DeliveryKeysRecord list = load_key_list(overlay, list_key);
    auto& ids = *list.mutable_keys();
    ids.erase(std::remove(ids.begin(), ids.end(), key_id), ids.end());
    if (ids.empty()) {
        overlay.erase(list_key);
    } else {
        store(overlay, list_key, list);
    }
}

void end_keys_and_services(ByteView organisation, ByteView reason, const Context& context,
                           Overlay& overlay) {
    const Bytes servers = keys::delivery_keys(organisation);
    const Bytes team = keys::team(organisation);
    for (const auto& list : {load_key_list(overlay, servers), load_key_list(overlay, team)}) {
        for (const Bytes& id : list.keys()) {
            mark_revoked(keys::delivery_key(id), reason, context, overlay);
        }
    }
    for (const Bytes& key :
         {servers, team, keys::service(organisation), keys::host_service(organisation)}) {
        if (exists(overlay, key)) {
            overlay.erase(key);
        }
    }
}

}  // namespace sanquan::contracts
