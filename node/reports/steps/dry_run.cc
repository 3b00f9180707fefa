#include "node/reports/steps/dry_run.h"

#include <set>
#include <string>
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

}  // namespace sanquan::steps
