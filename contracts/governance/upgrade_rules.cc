#include "contracts/governance/upgrade_rules.h"

#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/rules.h"

namespace sanquan::contracts {

Verdict check_upgrade(const wire::UpgradeRules& upgrade, const Context& context) {
    const std::uint64_t next = std::uint64_t{context.rules} + 1;
    if (upgrade.version() == next) {
        return kPass;
    }
    return refuse(Code::kRulesNotNext, {fact("rules", std::uint64_t{upgrade.version()})},
                  {fact("rules", next)});
}

std::vector<Fact> enact_upgrade(const wire::UpgradeRules& upgrade, const Context& context,
                                Overlay& overlay) {
    // The proposer cannot know how many blocks the vote will take, so a height that has passed moves instead of failing.
    const std::uint64_t delay = parameter(overlay, context, Parameter::kActivationDelayBlocks);
    const Height first{std::max(upgrade.activation_height(), context.height.value + delay)};
    schedule_upgrade({upgrade.version(), first}, context.height, overlay);
    return {fact("rules", std::uint64_t{upgrade.version()}),
            fact("activation_height", first.value)};
}

std::optional<RulesVersion> proposed_rules(
    const google::protobuf::RepeatedPtrField<wire::Operation>& operations) {
    std::optional<RulesVersion> highest;
    for (const wire::Operation& operation : operations) {
        if (operation.submit_proposal().has_upgrade_rules()) {
            highest = std::max(highest.value_or(0),
                               operation.submit_proposal().upgrade_rules().version());
        } else if (const auto drafted = proposed_rules(operation.submit_draft().operations())) {
            highest = std::max(highest.value_or(0), *drafted);
        }
    }
    return highest;
}

}  // namespace sanquan::contracts
