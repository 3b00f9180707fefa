#include "contracts/drafts/drafts.h"

#include "contracts/core/checks.h"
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

bool lacks_one_signature(const wire::SubmitDraft& terms, const wire::DraftRecord& draft) {
    return draft.signed_().size() + 1 == terms.signers_size();
}

std::set<std::string> parties_of(const wire::SubmitDraft& terms, const wire::DraftRecord& draft) {
    std::set<std::string> parties(terms.signers().begin(), terms.signers().end());
    parties.insert(draft.submitter());
    return parties;
}

std::set<std::string> recovered_by(const ReadView& view, const Context& context,
                                   const wire::DraftRecord& draft) {
    std::set<std::string> organisations;
    if (!context.has(Change::kRecoveriesContested) ||
        !holds_role(view, context, draft.submitter(), wire::INFORMATISATION_AUTHORITY)) {
        return organisations;
    }
    const wire::SubmitDraft terms = terms_of(draft);
    for (const wire::Operation& step : terms.operations()) {
        if (step.has_claim_organisation() && context.time.value < terms.expires_ms()) {
            organisations.insert(step.claim_organisation().id());
        }
    }
    return organisations;
}

Context context_in_draft(const Context& context, const wire::DraftRecord& draft,
                         const std::set<std::string>& parties, int index) {
    Context inner{context.chain,     context.height, context.time, context.transaction, 0,
                  draft.submitter(), parties,        context.rules};
    inner.rule_book = context.rule_book;
    inner.trade_log = context.trade_log;
    inner.drafted = TimeMs{draft.submitted_ms()};
    // Ids are made of it: no other operation of the transaction, in a draft or not, has the same.
    inner.operation_index =
        context.operation_index + static_cast<std::uint32_t>(limits::kOperationsPerTransactionMax) *
                                      static_cast<std::uint32_t>(index + 1);
    return inner;
}

}  // namespace sanquan::contracts
