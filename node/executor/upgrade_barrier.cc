#include "node/executor/upgrade_barrier.h"

#include "contracts/governance/upgrade_rules.h"
#include "ledger/base/quorum.h"

namespace sanquan::node {

Status UpgradeBarrier::check(const Transaction& transaction, const ExecutedBlock& parent) const {
    const auto proposed = contracts::proposed_rules(transaction.body.operations());
    if (!proposed) {
        return {};
    }
    const KnownRules known = known_rules();
    std::string behind;
    // The first release cannot decode the proposal, and would accuse the validators that certify it.
    bool all_can_read = true;
    for (const auto& [name, rules] : known) {
        all_can_read = all_can_read && rules > kFirstRules;
        if (rules < *proposed || rules == kFirstRules) {
            behind += ", " + name + " (knows " + std::to_string(rules) + ")";
        }
    }
    const auto& validators = parent.epochs->latest().validators.validators;
    std::size_t ready = 0;
    for (const Validator& validator : validators) {
        const auto found = known.find(validator.name);
        if (found == known.end()) {
            behind += ", " + validator.name + " (not connected)";
        } else if (found->second >= *proposed) {
            ++ready;
        }
    }
    if (all_can_read && ready >= quorum_of(validators.size())) {
        return {};
    }
    return fail(Code::kNodesBehind, "not ready for rules version " + std::to_string(*proposed) +
                                        ":" + behind.substr(1));
}

}  // namespace sanquan::node
