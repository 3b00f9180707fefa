#include "contracts/drafts.h"

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

std::optional<wire::DraftRecord> open_draft(const ReadView& view, ByteView id, Verdict& verdict) {
    auto draft = load<wire::DraftRecord>(view, keys::draft(id));
    if (!draft) {
        verdict = refuse(Code::kDraftUnknown, {fact("draft", id)});
    } else if (draft->status() != wire::DRAFT_OPEN) {
        verdict =
            refuse(Code::kDraftClosed,
                   {fact("status", draft->status() == wire::DRAFT_DONE ? "done" : "cancelled"),
                    fact("decided_height", draft->decided_height())});
        draft.reset();
    }
    return draft;
}

wire::SubmitDraft terms_of(const wire::DraftRecord& draft) {
    wire::SubmitDraft terms;
    SANQUAN_ASSERT(terms.ParseFromString(draft.draft()));
    return terms;
}

}  // namespace sanquan::contracts
