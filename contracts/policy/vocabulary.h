// The hooks at which requirements apply, and the operands that each hook knows (docs/reference/forms.md).
// Released fields, keys and receipts call a hook "gate", and must keep that word.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "contracts/policy/operand.h"
#include "ledger/model/rules_version.h"

namespace sanquan::contracts::policy {

struct HookInfo {
    std::string_view name;
    std::string_view
        operands;  // besides the sender's; "asset" brings those that describe the asset
    std::string_view operands_3 = {};  // those that it also knows from rules version 3 on
    RulesVersion since = 2;
};

// These two return nullptr for an unknown name.
const HookInfo* find_hook(std::string_view name);
const OperandInfo* find_operand(std::string_view name);

bool knows(const HookInfo& hook, const OperandInfo& operand, RulesVersion rules);

// Splits at spaces.
std::vector<std::string_view> words_of(std::string_view text);
bool has_word(std::string_view text, std::string_view word);

}  // namespace sanquan::contracts::policy
