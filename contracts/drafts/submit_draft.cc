// SubmitDraft: puts operations on the ledger for others to read and sign; nothing of them is done yet.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/registry.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/weight.h"

namespace sanquan::contracts {
namespace {

constexpr ByteView kDraftReference = "draft";

bool is_about_drafts(const wire::Operation& operation) {
    return operation.has_submit_draft() || operation.has_sign_draft() ||
           operation.has_cancel_draft();
}

Verdict check_signers(const wire::SubmitDraft& draft, const std::string& sender) {
    const auto& signers = draft.signers();
    const bool ascending =
        std::adjacent_find(signers.begin(), signers.end(), std::greater_equal<>()) == signers.end();
    const bool fits = !signers.empty() && signers.size() <= kDraftSignersMax && ascending &&
                      std::find(signers.begin(), signers.end(), sender) == signers.end();
    return fits ? kPass
                : refuse(Code::kDraftShape,
                         {fact("signers", static_cast<std::uint64_t>(signers.size())),
                          fact("sender", sender)});
}

Verdict check_operations(const wire::SubmitDraft& draft) {
    const auto& operations = draft.operations();
    const bool fits = !operations.empty() && operations.size() <= kDraftOperationsMax &&
                      std::all_of(operations.begin(), operations.end(), [](const auto& operation) {
                          return operation.kind_case() != wire::Operation::KIND_NOT_SET &&
                                 !is_about_drafts(operation);
                      });
    if (!fits) {
        return refuse(Code::kDraftShape,
                      {fact("operations", static_cast<std::uint64_t>(operations.size()))});
    }
    std::uint64_t weight = 0;
    for (const auto& operation : operations) {
        weight += weight_of(operation);
    }
    return weight <= kDraftWeightMax ? kPass
                                     : refuse(Code::kDraftShape, {fact("weight", weight)},
                                              {fact("weight_at_most", kDraftWeightMax)});
}

// What no signature could ever do is not kept for others to read; and so every list in a draft has the bound of its contract.
Verdict check_shapes(const wire::SubmitDraft& draft, const Context& context) {
    for (int i = 0; i < draft.operations_size(); ++i) {
        if (Verdict verdict = contracts::preflight(draft.operations(i), context);
            verdict.refused()) {
            verdict.refusal().facts.insert(verdict.refusal().facts.begin(),
                                           fact("operation", static_cast<std::uint64_t>(i)));
            return verdict;
        }
    }
    return kPass;
}

}  // namespace

Verdict SubmitDraftContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    SANQUAN_TRY_PASS(check_signers(operation, context.sender));
    SANQUAN_TRY_PASS(check_operations(operation));
    if (operation.ByteSizeLong() > kDraftBytesMax) {
        return refuse(Code::kTooLong, {fact("bytes", operation.ByteSizeLong())},
                      {fact("bytes_at_most", kDraftBytesMax)});
    }
    if (operation.expires_ms() <= context.time.value) {
        return refuse(Code::kBadPeriod,
                      {fact("expires", TimeMs{operation.expires_ms()}), fact("now", context.time)});
    }
    return check_shapes(operation, context);
}

Verdict SubmitDraftContract::check(const Preflighted<Operation>& preflighted,
                                   const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, kDraftReference, operation.reference()));
    for (const std::string& signer : operation.signers()) {
        SANQUAN_TRY_PASS(require_active(view, context, signer));
    }
    return require_new(view, keys::draft(make_id("D", context)));
}

Outcome SubmitDraftContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const std::string id = make_id("D", context);
    wire::DraftRecord record;
    record.set_submitter(context.sender);
    record.set_draft(encode(operation));
    record.set_status(wire::DRAFT_OPEN);
    record.set_submitted_ms(context.time.value);
    store(overlay, keys::draft(id), record);
    use_reference(overlay, context, kDraftReference, operation.reference(), id);
    return {id,
            {hex_fact("content", hash(context.chain.content_hash(), {record.draft()}).view()),
             fact("signatures_needed", static_cast<std::uint64_t>(operation.signers_size())),
             fact("expires", TimeMs{operation.expires_ms()})}};
}

}  // namespace sanquan::contracts
