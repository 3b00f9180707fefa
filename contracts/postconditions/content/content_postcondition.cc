// The door for content that changes or appears again. An asset without ties passes after one read.
#include <tuple>

#include "contracts/core/explain.h"
#include "contracts/core/rows.h"
#include "contracts/gate/hosting.h"
#include "contracts/postconditions/content/guards.h"
#include "contracts/postconditions/doors.h"
#include "contracts/rights/editions/earlier_content.h"

namespace sanquan::contracts {
namespace content_door {
namespace {

Verdict guard_asset(Passage& passage, const Written<wire::AssetRecord>& asset) {
    // Registering a copy is never refused, because only a certificate gives rights.
    if (!asset.before || !asset.after || asset.after->certificate().empty()) {
        return kPass;
    }
    if (asset.after->processings() != asset.before->processings()) {
        track_processing(passage.overlay, asset.id, *asset.after);
    }
    note_source_class(passage, asset);
    if (asset.before->source_class() != asset.after->source_class() ||
        asset.before->access() != asset.after->access()) {
        note_public_data(passage.before(), passage.overlay, passage.context, std::string(asset.id));
    }
    SANQUAN_TRY_PASS(guard_content(passage, asset));
    return guard_owners(passage, asset);
}

Verdict guard_statement(Passage& passage, const Written<wire::StatementRecord>& written) {
    if (!written.after || written.after->asset().empty()) {
        return kPass;
    }
    const wire::StatementRecord& statement = *written.after;
    const std::string& form = statement.terms().form();
    if (form == kWithdrawalForm) {
        return guard_withdrawal(passage, written);
    }
    if (written.before) {
        return kPass;
    }
    // A stop reaches the other twins only through their list. A full list must not refuse an office's statement.
    if (passage.context.has(Change::kStopsReachTwins) &&
        binds_twins(passage.overlay, statement.asset())) {
        std::ignore = note_licensed(passage, statement.asset());
    }
    if (form == "deletion-certificate") {
        return guard_deletion(passage, statement);
    }
    if ((form == kCopyConsentForm || form == kCopyDecisionForm) &&
        !is_own_form(passage.overlay, passage.context.height, form)) {
        return form == kCopyConsentForm ? guard_copy_consent(passage, statement)
                                        : guard_copy_decision(passage, statement);
    }
    return kPass;
}

Verdict guard_all(Passage& passage) {
    SANQUAN_TRY_PASS(passage.each<tables::Asset>(guard_asset));
    SANQUAN_TRY_PASS(passage.each<tables::Order>(guard_ordered_content));
    SANQUAN_TRY_PASS(passage.each<tables::Grant>(guard_grant));
    SANQUAN_TRY_PASS(passage.each<tables::Listing>(guard_listing));
    SANQUAN_TRY_PASS(passage.each<tables::Collection>(guard_batch));
    SANQUAN_TRY_PASS(passage.each<tables::Derivation>(guard_derivation));
    SANQUAN_TRY_PASS(passage.each<tables::Statement>(guard_statement));
    // Confirming the channel for trade writes no record, but it is the authority's word all the same.
    if (passage.operation.has_set_channel()) {
        const std::string& code = passage.operation.set_channel().asset();
        note_channel(passage, code);
        note_public_data(passage.before(), passage.overlay, passage.context, code);
    }
    return kPass;
}

}  // namespace
}  // namespace content_door

Verdict pass_content_door(Passage& passage) { return content_door::guard_all(passage); }

}  // namespace sanquan::contracts
