// The gates at which requirements apply, and the operands that each gate knows (docs/FORMS.md).
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "ledger/model/rules_version.h"

namespace sanquan::contracts::policy {

struct GateInfo {
    std::string_view name;
    std::string_view
        operands;  // besides the sender's; "asset" brings those that describe the asset
    std::string_view operands_3 = {};  // those that it also knows from rules version 3 on
    RulesVersion since = 2;
};

struct OperandInfo {
    std::string_view name;
    std::string_view source = {};  // it is known wherever this operand is
    std::string_view subject =
        {};  // the kind of subject that it names, if statements can be about it
    std::string_view values = {};  // all that it can be; empty: anything
    RulesVersion since = 2;
};

// The subject of a statement, which is a whole state key of any kind.
inline constexpr std::string_view kAnySubject = "any";

// These two return nullptr for an unknown name.
const GateInfo* find_gate(std::string_view name);
const OperandInfo* find_operand(std::string_view name);

bool knows(const GateInfo& gate, const OperandInfo& operand, RulesVersion rules);

// Splits at spaces.
std::vector<std::string_view> words_of(std::string_view text);
bool has_word(std::string_view text, std::string_view word);

}  // namespace sanquan::contracts::policy
