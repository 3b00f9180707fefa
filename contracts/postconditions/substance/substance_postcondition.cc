// The substance postcondition refuses a statement that the ledger itself shows to be wrong (docs/reference/policy.md).
#include <algorithm>
#include <array>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/statements.h"
#include "contracts/postconditions/postconditions.h"
#include "contracts/postconditions/substance/substance.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace substance {
namespace {

// Personal data is about somebody, and a count of nobody would keep every export below the thresholds.
Verdict check_people_counted(WriteSet& /*writes*/, const wire::StatementRecord& declaration) {
    const wire::MakeStatement& terms = declaration.terms();
    const bool counts_nobody = statement_value(terms, "persons") == "0" &&
                               statement_value(terms, "sensitive_persons") == "0";
    return counts_nobody
               ? contradicted(declaration, "persons", ">= 1, here or in sensitive_persons")
               : kPass;
}

Verdict check_is_enterprise(WriteSet& writes, const wire::StatementRecord& designation) {
    const auto kind =
        peek_existing<wire::OrganisationRecord>(writes.overlay, designation.terms().subject())
            ->kind();
    return kind == wire::GOVERNMENT_BODY || kind == wire::INDIVIDUAL
               ? contradicted(designation, "subject", "neither a government body nor an individual")
               : kPass;
}

// Otherwise a request could be closed as met with an offer that nobody can take.
Verdict check_listings_offered(WriteSet& writes, const wire::StatementRecord& offer) {
    for (const wire::Fact& value : offer.terms().values()) {
        const auto listing = peek_existing<wire::ListingRecord>(writes.overlay, value.value());
        if (listing->status() == wire::DELISTED || listing->status() == wire::LISTING_REVOKED ||
            listing->terms().valid_until_ms() <= writes.context.time.value) {
            return contradicted(offer, "listing", "listings that have not ended");
        }
    }
    return kPass;
}

struct FormGuard {
    std::string_view
        form;  // a default of every rules version, so no network has its own form of that name
    Verdict (*check)(WriteSet& writes, const wire::StatementRecord& statement);
    bool needs_policy = true;
};

constexpr auto kFormGuards = std::to_array<FormGuard>({
    {"collection-day", check_collection_day, false},
    {"data-offer", check_listings_offered},
    {"export-declaration", check_people_counted},
    {"insurance-claim", check_insurance_claim, false},
    {"key-enterprise", check_is_enterprise},
    {"sanction", check_sanction},
    {"task-completion", check_task_completion},
});

Verdict guard_statement(WriteSet& writes, const Written<wire::StatementRecord>& written) {
    if (written.before || !written.after) {
        return kPass;
    }
    const auto* guard =
        std::ranges::find(kFormGuards, written.after->terms().form(), &FormGuard::form);
    if (guard == kFormGuards.end() ||
        (guard->needs_policy && !policy_applies(writes.overlay, writes.context.height))) {
        return kPass;
    }
    return guard->check(writes, *written.after);
}

// The first processing of personal data desensitises it, so that record names every digest of the raw data.
Verdict guard_processing(WriteSet& writes, const Written<wire::ProcessingRecord>& written) {
    const std::string_view code = written.id.substr(0, written.id.find('/'));
    const auto asset = peek_existing<tables::Asset>(writes.overlay, code);
    if (asset->source_class() != wire::PERSONAL_DATA ||
        !policy_applies(writes.overlay, writes.context.height)) {
        return kPass;
    }
    const auto first = peek<wire::ProcessingRecord>(writes.overlay, keys::processing(code, 1));
    bool is_raw = false;
    for (const wire::ProcessingStep& step : (first ? first : written.after)->steps()) {
        is_raw = is_raw || step.input() == asset->content();
        if (step.kind() == wire::STEP_DESENSITISING) {
            return is_raw ? refuse(Code::kStillNotDesensitised,
                                   {fact("asset", code), hex_fact("content", asset->content())},
                                   {fact("expected", "the digest of the desensitised data")})
                          : kPass;
        }
    }
    return kPass;
}

}  // namespace

Verdict contradicted(const wire::StatementRecord& statement, std::string_view field,
                     std::string_view expected) {
    return refuse(Code::kStatementContradicted,
                  {fact("form", statement.terms().form()), fact("field", field)},
                  {fact("expected", expected)});
}

}  // namespace substance

Verdict check_substance_postcondition(WriteSet& writes) {
    SANQUAN_TRY_PASS(writes.each<tables::Statement>(substance::guard_statement));
    SANQUAN_TRY_PASS(writes.each<tables::Collection>(substance::count_batch));
    return writes.each<tables::Processing>(substance::guard_processing);
}

}  // namespace sanquan::contracts
