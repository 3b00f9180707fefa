// The postcondition for offices: who may hold one, how a franchise ends and a pilot sector begins, and who collects many datasets.
#include "contracts/core/explain.h"
#include "contracts/postconditions/office/combination.h"
#include "contracts/postconditions/office/confirmation.h"
#include "contracts/postconditions/office/franchise_end.h"
#include "contracts/postconditions/office/officer.h"
#include "contracts/postconditions/office/pilot.h"
#include "contracts/postconditions/postconditions.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

Verdict guard_office_of_asset(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    SANQUAN_TRY_PASS(office::guard_officer(writes, asset));
    return office::count_new_owners(writes, asset);
}

Verdict guard_office_of_role(WriteSet& writes, const Written<wire::RoleRecord>& role) {
    // The id is ORGANISATION/ROLE, or ORGANISATION/ROLE/SCOPE.
    const std::string_view organisation = role.id.substr(0, role.id.find('/'));
    const std::string_view rest = role.id.substr(organisation.size() + 1);
    const std::string_view word = rest.substr(0, rest.find('/'));
    if (role.after) {
        return office::guard_appointment(writes, organisation, word);
    }
    return word == keys::word(wire::PLATFORM_COMPANY)
               ? office::end_franchises(writes, organisation, rest.substr(word.size() + 1))
               : kPass;
}

Verdict guard_office_of_statement(WriteSet& writes, const Written<wire::StatementRecord>& written) {
    if (written.before || !written.after) {
        return kPass;
    }
    const wire::StatementRecord& statement = *written.after;
    SANQUAN_TRY_PASS(office::guard_statement_signer(writes, statement));
    SANQUAN_TRY_PASS(office::guard_revocation_decision(writes, statement));
    SANQUAN_TRY_PASS(office::guard_combination_review(writes, statement));
    SANQUAN_TRY_PASS(office::guard_pilot_application(writes, statement));
    return office::change_officer(writes, statement);
}

}  // namespace

Verdict check_office_postcondition(WriteSet& writes) {
    SANQUAN_TRY_PASS(writes.each<tables::Asset>(guard_office_of_asset));
    SANQUAN_TRY_PASS(writes.each<tables::Order>(office::count_order));
    SANQUAN_TRY_PASS(writes.each<tables::Grant>(office::count_grant));
    SANQUAN_TRY_PASS(writes.each<tables::Role>(guard_office_of_role));
    SANQUAN_TRY_PASS(writes.each<tables::Node>(office::guard_node_keeper));
    SANQUAN_TRY_PASS(writes.each<tables::Statement>(guard_office_of_statement));
    SANQUAN_TRY_PASS(writes.each<tables::Dispute>(office::guard_panels));
    SANQUAN_TRY_PASS(writes.each<tables::Proposal>(office::guard_revocation_proposal));
    return writes.each<tables::Sector>(office::guard_pilot);
}

}  // namespace sanquan::contracts
