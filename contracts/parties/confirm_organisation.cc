// ConfirmOrganisation: the informatisation authority has seen evidence that a company holds the keys with which an exchange
// entered it.
#include <algorithm>
#include <cstdint>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict ConfirmOrganisationContract::preflight(const Operation& operation,
                                               const Context& /*context*/) {
    if (operation.key_ids().empty()) {
        return refuse(Code::kMissingField, {fact("field", "key_ids")});
    }
    return check_digest("evidence", operation.evidence());
}

Verdict ConfirmOrganisationContract::check(const Preflighted<Operation>& stage,
                                           const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_role(view, context, wire::INFORMATISATION_AUTHORITY));
    SANQUAN_TRY_PASS(require_registered(view, operation.id()));
    if (!exists<tables::Unconfirmed>(view, operation.id())) {
        return refuse(Code::kAlreadyConfirmed, {fact("organisation", operation.id())});
    }
    // SECURITY: otherwise the exchange could keep a key of its own beside the company's, or add one at the last moment.
    const auto entry =
        load_existing<wire::OrganisationRecord>(view, keys::organisation(operation.id()));
    if (!std::is_permutation(entry.keys().begin(), entry.keys().end(), operation.key_ids().begin(),
                             operation.key_ids().end())) {
        return refuse(Code::kKeysDiffer,
                      {fact("organisation", operation.id()),
                       fact("keys", static_cast<std::uint64_t>(entry.keys_size()))},
                      {fact("operation", "claim_organisation")});
    }
    return kPass;
}

Outcome ConfirmOrganisationContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    overlay.erase(keys::unconfirmed(stage.operation.id()));
    return {stage.operation.id(), {hex_fact("evidence", stage.operation.evidence())}};
}

}  // namespace sanquan::contracts
