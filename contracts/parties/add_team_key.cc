// AddTeamKey: an administrator gives an employee's key its label, powers and daily sums.
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/key_records.h"
#include "contracts/parties/team_keys.h"
#include "ledger/model/team_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: a claim revokes all of them in one operation.
constexpr std::uint64_t kTeamKeysMax = 256;

}  // namespace

Verdict AddTeamKeyContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(
        check_team_terms(operation.label(), operation.powers(), operation.daily(), context));
    return check_registrations(only(operation.key()));
}

Verdict AddTeamKeyContract::check(const Preflighted<Operation>& preflighted, const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(require_currencies(view, operation.daily()));
    return check_limited_key(operation.key(), keys::team(context.sender), kTeamKeysMax, context,
                             view);
}

Outcome AddTeamKeyContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    Outcome added = add_limited_key(operation.key(), keys::team(context.sender), context, overlay);
    wire::TeamKeyRecord key;
    key.set_organisation(context.sender);
    key.set_since_ms(context.time.value);
    added.facts = set_team_terms(operation, key);
    store(overlay, keys::team_key(to_public_key(operation.key().key()).id().view()), key);
    return added;
}

}  // namespace sanquan::contracts
