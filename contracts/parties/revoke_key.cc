// RevokeKey: by the organisation itself, or by the informatisation authority for another; from the
// next transaction on the key signs nothing. Never one when fewer live ones than the threshold needs
// would be left: an organisation that lost control of its keys is claimed again instead.
// No threshold depends on a delivery key or a team key, so those can always be revoked.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/key_records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

const std::string& owner_of(const wire::RevokeKey& operation, const Context& context) {
    return operation.organisation().empty() ? context.sender : operation.organisation();
}

void revoke_ordinary_key(const wire::RevokeKey& operation, const Context& context,
                         Overlay& overlay) {
    mark_revoked(keys::key(operation.key_id()), operation.reason(), context, overlay);
    const Bytes owner_key = keys::organisation(owner_of(operation, context));
    auto organisation = load_existing<wire::OrganisationRecord>(overlay, owner_key);
    auto& list = *organisation.mutable_keys();
    list.erase(std::remove(list.begin(), list.end(), operation.key_id()), list.end());
    store(overlay, owner_key, organisation);
}

}  // namespace

Verdict RevokeKeyContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.key_id().size() != kKeyIdBytes) {
        return refuse(Code::kBadLength, {fact("field", "key_id")}, {fact("bytes", kKeyIdBytes)});
    }
    return check_reason(operation.reason());
}

Verdict RevokeKeyContract::check(const Preflighted<Operation>& preflighted, const ReadView& view) {
    const auto& [operation, context] = preflighted;
    const std::string& owner = owner_of(operation, context);
    if (owner != context.sender) {
        SANQUAN_TRY_PASS(require_role(view, context, wire::INFORMATISATION_AUTHORITY));
        SANQUAN_TRY_PASS(require_registered(view, owner));
        // SECURITY: as for a claim; nobody silences a member of the leading group, either.
        if (holds_role(view, context, owner, wire::LEADING_GROUP)) {
            return refuse(
                Code::kRoleRequired,
                {fact("organisation", owner), fact("role", keys::word(wire::LEADING_GROUP))},
                {fact("sender", owner), fact("first", "a proposal that revokes the role")});
        }
    }
    const auto key = find_any_key(view, operation.key_id());
    if (!key || key->organisation() != owner) {
        return refuse(Code::kKeyNotOfOrganisation,
                      {hex_fact("key", operation.key_id()), fact("organisation", owner)});
    }
    if (key->revoked_ms() != 0) {
        return refuse(Code::kKeyAlreadyRevoked, {hex_fact("key", operation.key_id()),
                                                 fact("revoked", TimeMs{key->revoked_ms()})});
    }
    if (find_limited_key(view, operation.key_id())) {
        return kPass;
    }
    const auto organisation =
        load_existing<wire::OrganisationRecord>(view, keys::organisation(owner));
    const std::uint64_t left =
        count_live_keys(organisation, view, context.time) - (is_live(*key, context.time) ? 1 : 0);
    if (left < organisation.threshold()) {
        return refuse(Code::kBelowThreshold, {fact("keys_left", left)},
                      {fact("keys_left", organisation.threshold())});
    }
    return kPass;
}

Outcome RevokeKeyContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const std::string& owner = owner_of(operation, context);
    if (find_limited_key(overlay, operation.key_id())) {
        revoke_limited_key(operation.key_id(), operation.reason(), context, overlay);
    } else {
        revoke_ordinary_key(operation, context, overlay);
    }
    return {to_hex(operation.key_id()), {fact("organisation", owner)}};
}

}  // namespace sanquan::contracts
