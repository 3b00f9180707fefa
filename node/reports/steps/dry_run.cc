#include "node/reports/steps/dry_run.h"

#include <set>
#include <string>
#include <utility>
#include <variant>

#include "contracts/registry.h"
#include "ledger/state/overlay.h"

namespace sanquan::steps {

bool would_be_done(const ReadView& view, const contracts::Context& now,
                   const wire::Operation& operation) {
    const std::set<std::string> signers{now.sender};
    const contracts::Context alone{now.chain, now.height, now.time, now.transaction,
                                   0,         now.sender, signers,  now.rules};
    Overlay scratch(view);
    scratch.begin();
    return std::holds_alternative<contracts::Outcome>(
        contracts::execute(operation, alone, scratch).result);
}

contracts::Verdict carry_out(Overlay& scratch, const contracts::Context& now,
                             const std::vector<std::string>& signers,
                             const wire::Operation& operation, std::string* subject) {
    const std::set<std::string> all(signers.begin(), signers.end());
    contracts::Context context{now.chain,           now.height,      now.time, now.transaction,
                               now.operation_index, signers.front(), all,      now.rules};
    context.rule_book = now.rule_book;
    scratch.begin();
    contracts::Execution execution = contracts::execute(operation, context, scratch);
    if (auto* refusal = std::get_if<contracts::Refusal>(&execution.result)) {
        scratch.rollback();
        return std::move(*refusal);
    }
    scratch.commit();
    if (subject != nullptr) {
        *subject = std::get_if<contracts::Outcome>(&execution.result)->subject;
    }
    return contracts::kPass;
}

}  // namespace sanquan::steps
