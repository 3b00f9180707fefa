// RevokeRole: by whoever may grant the role. A platform company gives up its own, and its franchise with it.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/parties/roles.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict RevokeRoleContract::preflight(const Operation& operation, const Context& context) {
    return check_shape(operation, context);
}

Verdict RevokeRoleContract::check(const Preflighted<Operation>& preflighted, const ReadView& view) {
    return check_revocation(preflighted.operation, Authority::kSender, view, preflighted.context);
}

Outcome RevokeRoleContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& operation = checked.operation;
    write_revocation(operation, overlay);
    return {operation.organisation(), {fact("role", keys::word(operation.role()))}};
}

}  // namespace sanquan::contracts
