#include "client/cli/approve/provider_case.h"

#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/visible.h"
#include "ledger/codec/canonical.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/desensitising.h"

namespace sanquan::cli {

std::optional<ProvidersWork> read_providers_work(const api::AssetSteps& entry) {
    ProvidersWork work;
    const api::DesensitisingRequest request = entry.desensitising();
    // SECURITY: the case shows one step, so the draft may hold nothing else.
    const wire::ProcessingStep* only =
        request.status() == "open" && read_record(request.terms().json(), work.terms)
            ? desensitising_step(work.terms, entry.code())
            : nullptr;
    if (only == nullptr) {
        return std::nullopt;
    }
    work.draft = request.draft();
    work.step = *only;
    for (const api::SaleStep& step : entry.steps()) {
        work.is_owed = work.is_owed || step.step() == "desensitise";
        if (wire::Operation listed; step.step() == "assign-staff" &&
                                    read_record(step.operation().json(), listed) &&
                                    listed.make_statement().values_size() == 1) {
            work.staff = listed.make_statement().values(0).value();
        }
    }
    return work;
}

void add_providers_work_lines(const Context& context, const ProvidersWork& work,
                              LabelledLines& lines) {
    const wire::ProcessingStep& step = work.step;
    lines.add("provider", "脱敏机构", context.directory().organisation(step.operator_()));
    lines.add("tool", "脱敏工具", visible(step.tool() + ' ' + step.tool_version()));
    lines.add("standard", "依据标准", visible(step.standard()));
    lines.add("result", "脱敏后指纹", to_hex(step.output()));
    lines.add("assigned staff", "作业人员", visible(work.staff));
}

std::vector<wire::Operation> make_providers_answer(const Chain& chain, const ProvidersWork& work,
                                                   const OfficerAnswer& answer) {
    std::vector<wire::Operation> operations;
    if (answer.choice != Choice::kApprove) {
        wire::CancelDraft& refusal = *operations.emplace_back().mutable_cancel_draft();
        refusal.set_draft(work.draft);
        refusal.set_reason(answer.reason);
        return operations;
    }
    if (!work.staff.empty()) {
        operations.push_back(make_staff_statement(
            kStaffAssignmentForm, work.terms.operations(0).process_asset().asset(), {work.staff}));
    }
    wire::SignDraft& signature = *operations.emplace_back().mutable_sign_draft();
    signature.set_draft(work.draft);
    signature.set_content(Bytes(hash(chain.content_hash(), {encode(work.terms)}).view()));
    return operations;
}

}  // namespace sanquan::cli
