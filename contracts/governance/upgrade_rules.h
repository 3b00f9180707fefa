// The proposal with which the leading group adopts the next rules version.
//
// The result never depends on which versions this program knows: a node that is behind must still record the upgrade in
// order to stop in time. Pure.
#pragma once

#include <optional>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// kRulesNotNext.
Verdict check_upgrade(const wire::UpgradeRules& upgrade, const Context& context);

// Schedules the upgrade and returns the facts for the receipt.
std::vector<Fact> enact_upgrade(const wire::UpgradeRules& upgrade, const Context& context,
                                Overlay& overlay);

// The highest version that the operations propose, inside drafts too.
std::optional<RulesVersion> proposed_rules(
    const google::protobuf::RepeatedPtrField<wire::Operation>& operations);

}  // namespace sanquan::contracts
