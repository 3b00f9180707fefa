// RenameOrganisation 变更机构名称: the informatisation authority enters a new name, on evidence. The id and all that hangs on it stay.
//
// The bank pays only to an account in the registered name, so neither the company nor the authority changes it alone.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "ledger/base/limits.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

Fact organisation_name_fact(std::string_view label, const wire::Text& name) {
    return fact(label, name.zh().empty() ? name.en() : name.zh());
}

}  // namespace

Verdict RenameOrganisationContract::preflight(const Operation& operation,
                                              const Context& /*context*/) {
    const wire::Text& name = operation.name();
    if (name.zh().empty() && name.en().empty()) {
        return refuse(Code::kMissingField, {fact("field", "name")});
    }
    SANQUAN_TRY_PASS(check_optional_name("name.zh", name.zh(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(check_optional_name("name.en", name.en(), limits::kNameBytesMax));
    return check_digest("evidence", operation.evidence());
}

Verdict RenameOrganisationContract::check(const Preflighted<Operation>& stage,
                                          const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_role(view, context, wire::INFORMATISATION_AUTHORITY));
    SANQUAN_TRY_PASS(require_registered(view, operation.id()));
    const auto entry = find_organisation(view, operation.id());
    if (entry->kind() == wire::INDIVIDUAL) {
        return refuse(Code::kNameOfIndividual);
    }
    return entry->threshold() == 0 ? kPass : require_signer(view, context, operation.id());
}

Outcome RenameOrganisationContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Operation& operation = stage.operation;
    const Bytes key = keys::organisation(operation.id());
    auto entry = load_existing<wire::OrganisationRecord>(overlay, key);
    Outcome outcome{operation.id(),
                    {organisation_name_fact("name", operation.name()),
                     organisation_name_fact("former_name", entry.name()),
                     hex_fact("evidence", operation.evidence())}};
    *entry.mutable_name() = operation.name();
    store(overlay, key, entry);
    return outcome;
}

}  // namespace sanquan::contracts
