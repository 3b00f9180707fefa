// ChangeTeamKey: an administrator changes what an employee may do. The employee keeps its key, which a browser may never export.
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/parties/team_keys.h"
#include "ledger/crypto/signature.h"
#include "ledger/model/team_keys.h"

namespace sanquan::contracts {

Verdict ChangeTeamKeyContract::preflight(const Operation& operation, const Context& context) {
    if (operation.key_id().size() != kKeyIdBytes) {
        return refuse(Code::kBadLength, {fact("field", "key_id")}, {fact("bytes", kKeyIdBytes)});
    }
    return check_team_terms(operation.label(), operation.powers(), operation.daily(), context);
}

Verdict ChangeTeamKeyContract::check(const Preflighted<Operation>& preflighted,
                                     const ReadView& view) {
    const auto& [operation, context] = preflighted;
    const KeyWithPowers key = find_key(view, operation.key_id());
    if (!key.team || key.team->organisation() != context.sender) {
        return refuse(Code::kKeyNotOfOrganisation,
                      {hex_fact("key", operation.key_id()), fact("organisation", context.sender)});
    }
    if (key.record->revoked_ms() != 0) {
        return refuse(Code::kKeyAlreadyRevoked,
                      {hex_fact("key", operation.key_id()),
                       fact("revoked", TimeMs{key.record->revoked_ms()})});
    }
    return require_currencies(view, operation.daily());
}

Outcome ChangeTeamKeyContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const Bytes& id = checked.operation.key_id();
    wire::TeamKeyRecord key = *find_team_key(overlay, id);
    Outcome changed{to_hex(id), set_team_terms(checked.operation, key)};
    store(overlay, keys::team_key(id), key);
    return changed;
}

}  // namespace sanquan::contracts
