#include "contracts/governance/franchise_revocation.h"

#include <algorithm>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/statements.h"
#include "contracts/tenders/franchises.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict check_revocation_grounds(const ReadView& view, const Context& context,
                                 const wire::StatementRecord& decision) {
    const std::string& subject = decision.terms().subject();
    const std::string company = subject.substr(subject.find('/') + 1);
    const auto franchise = running_franchise_of(view, context, decision.sector(), company);
    if (!franchise) {
        return refuse(Code::kRoleNotHeld,
                      {fact("organisation", company), fact("sector", decision.sector())},
                      {fact("role", keys::word(wire::PLATFORM_COMPANY))});
    }
    const std::string_view cited = statement_value(decision.terms(), "finding");
    const auto finding = find_statement(view, cited.substr(cited.find('/') + 1));
    // A remedy is the company's own word, so it does not take the grounds away. The leading group weighs it.
    if (finding && finding->terms().form() == "finding" && finding->terms().subject() == subject &&
        (finding->sector().empty() || finding->sector() == decision.sector()) &&
        finding->made_ms() >= franchise->record.valid_from_ms() && finding->ended_ms() == 0) {
        return kPass;
    }
    return refuse(Code::kCitationInvalid, {fact("field", "finding"), fact("value", cited)},
                  {fact("expected",
                        "a finding on the company in this sector, made during the franchise and "
                        "still standing")});
}

std::optional<wire::StatementRecord> find_revocation_decision(const ReadView& view,
                                                              const Context& context,
                                                              std::string_view company,
                                                              std::string_view sector) {
    // BOUND: each authority of the sector has one decision in force, and only the newest few are read.
    constexpr std::size_t kDecisionsReadMax = 8;
    auto marks = live_statements(view, context.time,
                                 {kFranchiseRevocationForm, keys::organisation(company), sector});
    std::ranges::reverse(marks);
    marks.resize(std::min(marks.size(), kDecisionsReadMax));
    for (const wire::StatementMark& mark : marks) {
        auto decision = find_statement(view, mark.id());
        const bool is_authority =
            holds_role(view, context, mark.signer(), wire::SECTOR_AUTHORITY, sector) ||
            holds_role(view, context, mark.signer(), wire::INFORMATISATION_AUTHORITY);
        if (is_authority && decision && decision->sector() == sector &&
            check_revocation_grounds(view, context, *decision).passed()) {
            return decision;
        }
    }
    return std::nullopt;
}

bool proposes_own_revocation(const wire::RevokeRole& revocation, const ReadView& view,
                             const Context& context) {
    if (revocation.role() != wire::PLATFORM_COMPANY) {
        return false;
    }
    const auto decision =
        find_revocation_decision(view, context, revocation.organisation(), revocation.sector());
    return decision && decision->signer() == context.sender;
}

}  // namespace sanquan::contracts
