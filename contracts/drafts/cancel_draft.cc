// CancelDraft: the submitter takes a draft back, or one whose signature it asks for refuses, which ends it as well.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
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
    const wire::SubmitDraft terms = terms_of(*draft);
    const auto& signers = terms.signers();
    const bool is_party =
        context.sender == draft->submitter() ||
        std::find(signers.begin(), signers.end(), context.sender) != signers.end();
    return is_party ? kPass : refuse(Code::kNotDraftSigner, {fact("sender", context.sender)});
}

Outcome CancelDraftContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::draft(operation.draft());
    auto draft = load_existing<wire::DraftRecord>(overlay, key);
    draft.set_status(wire::DRAFT_CANCELLED);
    draft.set_decided_height(context.height.value);
    draft.set_reason(operation.reason());
    store(overlay, key, draft);
    return {operation.draft(), {fact("submitter", draft.submitter())}};
}

}  // namespace sanquan::contracts
