// The postcondition for content that changes or appears again. An asset without ties passes after one read.
#include <tuple>

#include "contracts/core/explain.h"
#include "contracts/core/rows.h"
#include "contracts/gate/hosting.h"
#include "contracts/postconditions/content/guards.h"
#include "contracts/postconditions/postconditions.h"
#include "contracts/rights/editions/earlier_content.h"

namespace sanquan::contracts {
namespace content_postcondition {
namespace {

Verdict guard_asset(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    // Registering a copy is never refused, because only a certificate gives rights.
    if (!asset.before || !asset.after || asset.after->certificate().empty()) {
        return kPass;
    }
    if (asset.after->processings() != asset.before->processings()) {
        track_processing(writes.overlay, asset.id, *asset.after);
    }
    note_source_class(writes, asset);
    if (asset.before->source_class() != asset.after->source_class() ||
        asset.before->access() != asset.after->access()) {
        note_public_data(writes.before(), writes.overlay, writes.context, std::string(asset.id));
    }
    SANQUAN_TRY_PASS(guard_content(writes, asset));
    return guard_owners(writes, asset);
}

Verdict guard_statement(WriteSet& writes, const Written<wire::StatementRecord>& written) {
    if (!written.after || written.after->asset().empty()) {
        return kPass;
    }
    const wire::StatementRecord& statement = *written.after;
    const std::string& form = statement.terms().form();
    if (form == kWithdrawalForm) {
        return guard_withdrawal(writes, written);
    }
    if (written.before) {
        return kPass;
    }
    // A stop reaches the other twins only through their list. A full list must not refuse an office's statement.
    if (writes.context.has(Change::kStopsReachTwins) &&
        binds_twins(writes.overlay, statement.asset())) {
        std::ignore = note_licensed(writes, statement.asset());
    }
    if (form == "deletion-certificate") {
        return guard_deletion(writes, statement);
    }
    if ((form == kCopyConsentForm || form == kCopyDecisionForm) &&
        !is_own_form(writes.overlay, writes.context.height, form)) {
        return form == kCopyConsentForm ? guard_copy_consent(writes, statement)
                                        : guard_copy_decision(writes, statement);
    }
    return kPass;
}

Verdict guard_all(WriteSet& writes) {
    SANQUAN_TRY_PASS(writes.each<tables::Asset>(guard_asset));
    SANQUAN_TRY_PASS(writes.each<tables::Order>(guard_ordered_content));
    SANQUAN_TRY_PASS(writes.each<tables::Grant>(guard_grant));
    SANQUAN_TRY_PASS(writes.each<tables::Listing>(guard_listing));
    SANQUAN_TRY_PASS(writes.each<tables::Collection>(guard_batch));
    SANQUAN_TRY_PASS(writes.each<tables::Derivation>(guard_derivation));
    SANQUAN_TRY_PASS(writes.each<tables::Statement>(guard_statement));
    // Confirming the channel for trade writes no record, but it is the authority's word all the same.
    if (writes.operation.has_set_channel()) {
        const std::string& code = writes.operation.set_channel().asset();
        note_channel(writes, code);
        note_public_data(writes.before(), writes.overlay, writes.context, code);
    }
    return kPass;
}

}  // namespace
}  // namespace content_postcondition

Verdict check_content_postcondition(WriteSet& writes) {
    return content_postcondition::guard_all(writes);
}

}  // namespace sanquan::contracts
