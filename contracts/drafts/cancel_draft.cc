// CancelDraft: the submitter takes a draft back, or one whose signature it asks for refuses, which ends it as well.
// An organisation whose keys it would replace objects in the same way.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/parties/recovery.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict CancelDraftContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_reason(operation.reason());
}

Verdict CancelDraftContract::check(const Preflighted<Operation>& preflighted,
                                   const ReadView& view) {
    const auto& [operation, context] = preflighted;
    Verdict verdict;
    const auto draft = open_draft(view, operation.draft(), verdict);
    if (!draft) {
        return verdict;
    }
    const std::set<std::string> parties = parties_of(terms_of(*draft), *draft);
    if (!recovered_by(view, context, *draft).contains(context.sender)) {
        // Only an objection passes a freeze.
        SANQUAN_TRY_PASS(require_active(view, context, context.sender));
        return parties.contains(context.sender)
                   ? kPass
                   : refuse(Code::kNotDraftSigner, {fact("sender", context.sender)});
    }
    return !parties.contains(context.sender) &&
                   overrules_objection(view, context, context.sender, parties)
               ? refuse(Code::kRecoveryContested, {fact("organisation", context.sender)})
               : kPass;
}

Outcome CancelDraftContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::draft(operation.draft());
    auto draft = load_existing<wire::DraftRecord>(overlay, key);
    draft.set_status(wire::DRAFT_CANCELLED);
    draft.set_decided_height(context.height.value);
    draft.set_reason(operation.reason());
    store(overlay, key, draft);
    Outcome outcome{operation.draft(), {fact("submitter", draft.submitter())}};
    if (recovered_by(overlay, context, draft).contains(context.sender)) {
        note_recovery_objection(overlay, context);
        outcome.facts.push_back(fact("objected", context.time));
    }
    return outcome;
}

}  // namespace sanquan::contracts
