// The protections that a running network lacks. They are notes, because a network may keep them off for old programs.
#include <algorithm>
#include <vector>

#include "client/cli/founding/protections.h"
#include "client/cli/health/doctor.h"

namespace sanquan::cli {

Findings check_protections(const Chain& chain, const std::vector<NodeState>& states) {
    const auto node = std::ranges::find_if(states, &NodeState::is_well);
    if (node == states.end()) {
        return {};
    }
    Findings findings;
    const std::uint64_t rules = std::max<std::uint64_t>(node->rules, kFirstRules);
    if (rules < kNewestRules && node->next_rules == 0) {
        findings.push_back(
            {false, std::string(kRulesParameter),
             bilingual("Rules version {0} allows harms that version {1} refuses.",
                       "第 {0} 版规则允许一些第 {1} 版会拒绝的侵害行为。", rules, kNewestRules),
             bilingual("Propose the next version: sanquan govern upgrade --rules {0}",
                       "提议采用下一版规则：sanquan govern upgrade --rules {0}", rules + 1)});
    }
    if (rules == kFirstRules) {
        return findings;  // which knows none of the duties
    }
    client::LedgerClient ledger(chain, {node->address});
    std::vector<StrictDuty> duties(kStrictDuties.begin(), kStrictDuties.end());
    if (rules >= 5 && chain.profile != ChainProfile::kDemo) {
        // --strict leaves this off, because an honest old program signs a recovery without a draft.
        duties.push_back({.parameter = "party.recovery_notice_periods",
                          .without = "Two offices can replace a company's keys without warning it.",
                          .without_zh = "两个主管部门可不经事先告知即更换企业的全部密钥。"});
    }
    for (const StrictDuty& duty : duties) {
        // A node that fails to answer is another finding.
        if (!is_switched_on(ledger, duty.parameter).value_or(true)) {
            findings.push_back(
                {false,
                 std::string(duty.parameter),
                 {duty.without, duty.without_zh},
                 bilingual("To switch the protection on: sanquan govern propose --parameter {0} "
                           "--value 1 (see its --help)",
                           "如需启用此项保护：sanquan govern propose --parameter {0} --value 1"
                           "（详见 --help）",
                           duty.parameter)});
        }
    }
    return findings;
}

}  // namespace sanquan::cli
