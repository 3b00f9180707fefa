// The numbers of rules versions, shared by the rules and by programs that write a genesis file.
#pragma once

#include <cstdint>
#include <string_view>

namespace sanquan {

using RulesVersion = std::uint32_t;

constexpr RulesVersion kFirstRules = 1;
// This program knows every version up to this one.
constexpr RulesVersion kNewestRules = 6;

// The genesis parameter and the parameter record that name the version. Version 1 has neither.
constexpr std::string_view kRulesParameter = "rules.version";

}  // namespace sanquan
