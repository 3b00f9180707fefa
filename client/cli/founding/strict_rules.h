// The duties that `--strict` and `--policy` switch on. They are off by default, because old programs do not meet them.
#pragma once

#include <array>
#include <string_view>

namespace sanquan::cli {

// In ascending order, as genesis requires.
inline constexpr auto kStrictParameters = std::to_array<std::string_view>(
    {"asset.cancel_needs_evidence", "mandate.limits_required", "order.registered_content_required",
     "party.first_claim_cosigned"});

inline constexpr const char* kStrictHelp =
    "Switch on every duty that the guarantees need (docs/GUARANTEES.md); recommended unless "
    "members run old programs";
inline constexpr const char* kStrictHelpZh =
    "启用各项保障所需的全部义务（docs/GUARANTEES.md）；成员不再使用旧版程序时建议启用";

// `--policy NAME` sets the parameter policy.NAME.
inline constexpr std::string_view kPolicyPrefix = "policy.";
inline constexpr const char* kPolicyHelp =
    "Switch on the requirements of this policy (docs/POLICY.md)";
inline constexpr const char* kPolicyHelpZh = "启用该政策规定的各项要求（docs/POLICY.md）";

}  // namespace sanquan::cli
