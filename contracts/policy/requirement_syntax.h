// Parses a requirement's `when` and `needs`. docs/reference/forms.md gives the grammar.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "contracts/policy/comparison.h"
#include "ledger/codec/operations_policy.pb.h"
#include "ledger/model/rules_version.h"

namespace sanquan::contracts::policy {

enum class Need : std::uint8_t {
    kStatement,
    kNoStatement,
    kNoNegative,
    kNoOverdue,
    kNoUnanswered,
    kListed,
    kSomeListed,
    kCondition,
    kNever,
};

using Grade = std::pair<wire::Level, wire::SourceClass>;

struct Requirement {
    wire::RuleRow row;
    std::uint64_t version = 0;
    Values hooks;
    Condition when;
    std::vector<Grade> spared;  // `when` is false for such an asset, whatever else is true
    Need need = Need::kNever;
    Values forms;  // any one of them
    Term operand;  // the statements' subject, or what must be listed
    std::string list;
    Condition condition;  // after "where" or "that"
};

// kRowMalformed, with what to write instead. `rules` selects the grammar, the hooks and the operands.
Result<Requirement> parse_requirement(const wire::RuleRow& row, RulesVersion rules);

}  // namespace sanquan::contracts::policy
