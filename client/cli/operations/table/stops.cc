// The operations of `sanquan stops`.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

constexpr FieldFlag kStopName = {
    .flag = "stop",
    .path = "subject",
    .kind = K::kSubject,
    .required = kMust,
    .about =
        "The stop, as `sanquan stops list` names it, such as statement/ID or review/CODE/ETHICS",
    .about_zh =
        "停止措施的名称（见 `sanquan stops list`），如 statement/编号 或 review/资产编码/ETHICS",
    .positional = true};

OperationEntry appeal_stop() {
    constexpr auto kExample = R"({
        "subject": "asset/530000S0100000001S", "reason": "the leak concerned another dataset",
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {.sample = {"appeal_stop", kPlatform, "", kExample},
            .command = "appeal",
            .about =
                "Appeal against a freeze, a suspension, a negative review, a statement that stops "
                "you, or an office's revocation",
            .about_zh = "对冻结、暂停、否定性审查、限制本方的声明或主管部门的撤销决定提出申诉",
            .fields = {kStopName, kReason, kEvidence}};
}

OperationEntry decide_stop() {
    constexpr auto kExample = R"({
        "subject": "asset/530000S0100000001S", "reason": "the appeal is justified"})";
    return {
        .sample = {"decide_stop", kLeader, kSecondLeader, kExample},
        .command = "decide",
        .about = "End or uphold a stop, or accept or reject the answer to an incident or a finding",
        .about_zh = "撤销或维持停止措施，或者确认、驳回对安全事件和整改通知的答复",
        .fields = {kStopName,
                   {"uphold", "uphold", K::kFlag, kMay, "Keep the stop (default: end it)",
                    "维持该措施（默认撤销）"},
                   {"until", "until_ms", K::kTime, kMay,
                    "When an upheld statement lapses (default: the longest term)",
                    "被维持的声明何时失效（默认为最长期限）"},
                   kReason}};
}

}  // namespace

OperationGroup stops() {
    return {"stops",
            "See, appeal and decide what stops trade or use",
            "查看限制交易或使用的停止措施，提出申诉或作出裁定",
            {appeal_stop(), decide_stop()}};
}

}  // namespace sanquan::cli::groups
