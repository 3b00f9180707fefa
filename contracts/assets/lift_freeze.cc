// LiftFreeze: by the authority that set it, while it is one; before ratification also by any member of the leading
// group.
#include "contracts/assets/freeze.h"
#include "contracts/assets/record_verdicts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict LiftFreezeContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_reason(operation.reason());
}

Verdict LiftFreezeContract::check(const Preflighted<Operation>& preflighted, const ReadView& view) {
    const auto& [operation, context] = preflighted;
    const auto freeze = active_freeze(view, context, operation.subject());
    if (!freeze) {
        return refuse(Code::kNotFrozen, {fact("subject", operation.subject())});
    }
    // Whoever may freeze the subject now lifts what a former authority has left behind.
    const Context setter{
        context.chain,           context.height, context.time,    context.transaction,
        context.operation_index, freeze->by(),   context.signers, context.rules};
    const bool is_orphan = require_freezer(view, setter, operation.subject()).refused();
    const bool may_lift =
        ((freeze->by() == context.sender || is_orphan) &&
         require_freezer(view, context, operation.subject()).passed()) ||
        (!freeze->ratified() && holds_role(view, context, context.sender, wire::LEADING_GROUP));
    if (!may_lift) {
        return refuse(
            Code::kFreezeNotByYou, {fact("sender", context.sender)},
            {fact("by", is_orphan ? "an authority that may freeze it now" : freeze->by())});
    }
    return kPass;
}

Outcome LiftFreezeContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    // The record stays: a lifted freeze counts when its authority freezes the subject again.
    const Bytes key = keys::freeze(operation.subject());
    auto freeze = load_existing<wire::FreezeRecord>(overlay, key);
    freeze.set_expires_ms(context.time.value);
    store(overlay, key, freeze);
    record_verdicts_of_subject(overlay, context, operation.subject());
    return {operation.subject(), {}};
}

}  // namespace sanquan::contracts
