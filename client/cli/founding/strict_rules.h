// The duties that `--strict` and `--policy` switch on. They are off by default, because old programs do not meet them.
#pragma once

#include <array>
#include <string_view>

namespace sanquan::cli {

struct StrictDuty {
    std::string_view parameter;
    const char* without;  // what can happen while it is off
    const char* without_zh;
};

// In ascending order, as genesis requires.
inline constexpr auto kStrictDuties = std::to_array<StrictDuty>({
    {"asset.cancel_needs_evidence", "An authority can cancel an asset without evidence.",
     "主管部门可以不附证据就注销资产。"},
    {"mandate.limits_required", "A broker can spend a client's whole balance under a mandate.",
     "受托方可以凭委托用尽委托方的余额。"},
    {"order.registered_content_required",
     "A seller can deliver something other than the registered content.",
     "卖方可以交付与登记内容不符的数据。"},
    {"party.first_claim_cosigned",
     "One authority alone can give the keys of an unclaimed owner to anybody.",
     "一个主管部门即可把未认领所有权人的密钥登记给任何人。"},
});

inline constexpr const char* kStrictHelp =
    "Switch on every duty that the guarantees need (docs/start/guarantees.md); recommended unless "
    "members run old programs";
inline constexpr const char* kStrictHelpZh =
    "启用各项保障所需的全部义务（docs/start/guarantees.md）；成员不再使用旧版程序时建议启用";

// `--policy NAME` sets the parameter policy.NAME.
inline constexpr std::string_view kPolicyPrefix = "policy.";
inline constexpr const char* kPolicyHelp =
    "Switch on the requirements of this policy (docs/reference/policy.md)";
inline constexpr const char* kPolicyHelpZh = "启用该政策规定的各项要求（docs/reference/policy.md）";

}  // namespace sanquan::cli
