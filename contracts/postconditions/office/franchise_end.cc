#include "contracts/postconditions/office/franchise_end.h"

#include <algorithm>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/governance/franchise_revocation.h"
#include "contracts/tenders/franchises.h"
#include "ledger/codec/state_office.pb.h"
#include "ledger/model/office_keys.h"

namespace sanquan::contracts::office {
namespace {

Verdict decision_missing(std::string_view company, std::string_view sector) {
    return refuse(
        Code::kStatementMissing, {fact("sector", sector)},
        {fact("form", kFranchiseRevocationForm), fact("subject", keys::organisation(company)),
         fact("signers", "sector-authority, informatisation-authority"),
         fact("command", "sanquan tender revoke")});
}

// Fills in by whose will the franchise ends.
Verdict find_authority(const WriteSet& writes, std::string_view company, std::string_view sector,
                       wire::FranchiseEndRecord& end) {
    if (!writes.operation.has_cast_vote()) {
        end.set_ended_by(std::string(company));
        Verdict verdict = require_signer(writes.overlay, writes.context, company);
        if (verdict.refused()) {
            verdict.refusal().would_pass = {fact("signature_of", company),
                                            fact("command", "sanquan tender revoke")};
        }
        return verdict;
    }
    const auto decision = find_revocation_decision(writes.overlay, writes.context, company, sector);
    if (!decision) {
        return decision_missing(company, sector);
    }
    end.set_ended_by(decision->signer());
    end.set_decision(decision->id());
    end.set_proposal(writes.operation.cast_vote().proposal());
    return kPass;
}

// The successor need not wait for a franchise that has ended. A company that leaves also gives up the one that it has won.
void settle_next_franchise(WriteSet& writes, Franchise next, std::string_view company,
                           wire::FranchiseEndRecord end) {
    wire::FranchiseRecord& record = next.record;
    if (record.platform() != company) {
        schedule_franchise(writes.overlay, writes.context, next,
                           record.valid_until_ms() - record.valid_from_ms());
        return;
    }
    end.set_awarded_until_ms(record.valid_until_ms());
    record.set_valid_from_ms(writes.context.time.value);
    record.set_valid_until_ms(writes.context.time.value);
    store(writes.overlay, keys::franchise(next.id), record);
    store(writes.overlay, keys::franchise_end(next.id), end);
    writes.outcome.facts.push_back(fact("franchise_ended", next.id));
}

}  // namespace

Verdict end_franchises(WriteSet& writes, std::string_view company, std::string_view sector) {
    wire::FranchiseEndRecord end;
    SANQUAN_TRY_PASS(find_authority(writes, company, sector, end));
    for (auto& [id, franchise] : running_franchises(writes.overlay, writes.context, sector)) {
        if (franchise.platform() != company) {
            continue;
        }
        end.set_awarded_until_ms(franchise.valid_until_ms());
        // No term that began is empty, so franchises keep their order in time.
        franchise.set_valid_until_ms(
            std::max(writes.context.time.value, franchise.valid_from_ms() + 1));
        store(writes.overlay, keys::franchise(id), franchise);
        store(writes.overlay, keys::franchise_end(id), end);
        writes.outcome.facts.push_back(fact("franchise_ended", id));
    }
    if (const auto next = next_franchise(writes.overlay, writes.context, sector)) {
        settle_next_franchise(writes, *next, company, end);
    }
    return kPass;
}

Verdict guard_revocation_decision(WriteSet& writes, const wire::StatementRecord& statement) {
    return statement.terms().form() != kFranchiseRevocationForm ||
                   is_own_form(writes.overlay, writes.context.height, kFranchiseRevocationForm)
               ? kPass
               : check_revocation_grounds(writes.overlay, writes.context, statement);
}

Verdict guard_revocation_proposal(WriteSet& writes, const Written<wire::ProposalRecord>& proposal) {
    if (proposal.before || !proposal.after) {
        return kPass;
    }
    const wire::RevokeRole& revocation = proposal.after->proposal().revoke_role();
    return revocation.role() != wire::PLATFORM_COMPANY ||
                   find_revocation_decision(writes.overlay, writes.context,
                                            revocation.organisation(), revocation.sector())
               ? kPass
               : decision_missing(revocation.organisation(), revocation.sector());
}

}  // namespace sanquan::contracts::office
