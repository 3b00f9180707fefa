// SignDraft: one of the organisations that a draft names agrees to it; the last one does what it says.
//
// `check` tries the operations out on a scratch overlay, so that a refusal of one refuses the signature, changes nothing and
// leaves the draft to be signed again; `apply` repeats them on the block's state.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/governance/governance.h"
#include "contracts/parties/team_keys.h"
#include "contracts/registry.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

bool contains(const google::protobuf::RepeatedPtrField<std::string>& list, const std::string& id) {
    return std::find(list.begin(), list.end(), id) != list.end();
}

// SECURITY: whoever stole an organisation's keys may have submitted or signed drafts; none of them outlives the claim by
// which it got new ones.
Verdict check_not_claimed_since(const wire::SubmitDraft& terms, const wire::DraftRecord& draft,
                                const ReadView& view) {
    for (const std::string& id : parties_of(terms, draft)) {
        const auto party = load_existing<wire::OrganisationRecord>(view, keys::organisation(id));
        if (party.claimed_ms() != 0 && party.claimed_ms() >= draft.submitted_ms()) {
            return refuse(Code::kDraftExpired,
                          {fact("organisation", id), fact("new_keys", TimeMs{party.claimed_ms()}),
                           fact("submitted", TimeMs{draft.submitted_ms()})});
        }
    }
    return kPass;
}

// Does the draft's operations one after the other: what each made, or why one was refused.
std::variant<std::vector<Fact>, Refusal> run(ByteView id, const wire::SubmitDraft& terms,
                                             const wire::DraftRecord& draft, const Context& context,
                                             Overlay& overlay) {
    const std::set<std::string> signers = parties_of(terms, draft);
    const std::vector<Bytes> team_keys = team_signers_of(id, context, overlay);
    std::vector<Fact> made;
    for (int i = 0; i < terms.operations_size(); ++i) {
        Context inner = context_in_draft(context, draft, signers, i);
        inner.team_keys = team_keys;
        Execution execution = execute(terms.operations(i), inner, overlay);
        if (auto* refusal = std::get_if<Refusal>(&execution.result)) {
            refusal->facts.insert(refusal->facts.begin(),
                                  {fact("operation", static_cast<std::uint64_t>(i)),
                                   fact("rule", execution.rule.name)});
            return std::move(*refusal);
        }
        made.push_back(fact("made", std::get<Outcome>(execution.result).subject));
    }
    return made;
}

}  // namespace

Verdict SignDraftContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_digest("content", operation.content());
}

Verdict SignDraftContract::check(const Preflighted<Operation>& preflighted, const ReadView& view) {
    const auto& [operation, context] = preflighted;
    Verdict verdict;
    const auto draft = open_draft(view, operation.draft(), verdict);
    if (!draft) {
        return verdict;
    }
    const wire::SubmitDraft terms = terms_of(*draft);
    if (!contains(terms.signers(), context.sender) || contains(draft->signed_(), context.sender)) {
        return refuse(Code::kNotDraftSigner, {fact("sender", context.sender)});
    }
    if (context.time.value >= terms.expires_ms()) {
        return refuse(Code::kDraftExpired,
                      {fact("expired", TimeMs{terms.expires_ms()}), fact("now", context.time)});
    }
    const Digest content = hash(context.chain.content_hash(), {draft->draft()});
    if (operation.content() != content.view()) {
        return refuse(Code::kDraftContent, {hex_fact("content", operation.content())},
                      {hex_fact("content", content.view())});
    }
    SANQUAN_TRY_PASS(check_not_claimed_since(terms, *draft, view));
    if (lacks_one_signature(terms, *draft)) {
        Overlay scratch(view);
        auto tried = run(operation.draft(), terms, *draft, context, scratch);
        if (auto* refusal = std::get_if<Refusal>(&tried)) {
            return std::move(*refusal);
        }
    }
    return kPass;
}

Outcome SignDraftContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::draft(operation.draft());
    auto draft = load_existing<wire::DraftRecord>(overlay, key);
    const wire::SubmitDraft terms = terms_of(draft);
    std::vector<Fact> facts = {fact("status", "open")};
    if (lacks_one_signature(terms, draft)) {
        auto done = run(operation.draft(), terms, draft, context, overlay);
        SANQUAN_ASSERT(std::holds_alternative<std::vector<Fact>>(done));
        facts = {fact("status", "done")};
        const auto& made = std::get<std::vector<Fact>>(done);
        facts.insert(facts.end(), made.begin(), made.end());
        draft.set_status(wire::DRAFT_DONE);
        draft.set_decided_height(context.height.value);
    }
    insert_ascending(*draft.mutable_signed_(), context.sender);
    store(overlay, key, draft);
    return {operation.draft(), std::move(facts)};
}

}  // namespace sanquan::contracts
