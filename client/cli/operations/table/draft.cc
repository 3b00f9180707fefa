// The operations of `sanquan draft`, each with its flags, help and example.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

OperationEntry submit_draft() {
    constexpr auto kExample = R"({
        "reference": "draft-1", "signers": ["X-INFORMATISATION-AUTHORITY"],
        "operations": [{"trade_ownership": {
            "asset": "530000S0100000001S", "seller": "X-SECTOR-AUTHORITY",
            "buyer": "X-INFORMATISATION-AUTHORITY",
            "price": {"currency": "CNY", "amount": "9900"}, "client_reference": "sale-2"}}],
        "expires_ms": "+7d"})";
    return {.sample = {"submit_draft", kSector, "", kExample},
            .command = "submit",
            .about =
                "Ask other organisations to sign operations, which run atomically after the last "
                "signature",
            .about_zh = "提请其他机构签署操作；最后一方签署时全部执行或全不执行",
            .fields = {kReference,
                       {"signers", "signers", K::kSigners, kMust, "Who signs besides the sender",
                        "发送方以外的签署机构"},
                       {"file", "operations", K::kOperations, kMust,
                        "Operations as for sanquan submit; - for standard input",
                        "操作文件，格式同 sanquan submit；- 表示标准输入"},
                       {"until", "expires_ms", K::kTime, kMust, "Signing deadline, such as +7d",
                        "签署截止时间，如 +7d"}}};
}

OperationEntry sign_draft() {
    constexpr auto kExample = R"({"draft": "DRAFT", "content": "CONTENT"})";
    return {
        .sample = {"sign_draft", kInformatisation, "", kExample},
        .command = "sign",
        .about = "Sign a draft that names you as a signer",
        .about_zh = "作为所列签署机构签署待签文件",
        .fields = {{"draft", "draft", K::kText, kMust, "Draft id", "待签文件编号"},
                   {"content", "content", K::kText, kMust,
                    "Digest of the draft that you reviewed, hexadecimal (`content` in its receipt)",
                    "所阅内容的摘要，十六进制（见回执中的 content）"}}};
}

OperationEntry cancel_draft() {
    constexpr auto kExample = R"({"draft": "DRAFT", "reason": "the price changed"})";
    return {.sample = {"cancel_draft", kSector, "", kExample},
            .command = "cancel",
            .about = "Cancel a draft by withdrawing it or declining to sign",
            .about_zh = "撤回待签文件，或拒绝签署使其终止",
            .fields = {{"draft", "draft", K::kText, kMust, "Draft id", "待签文件编号"}, kReason}};
}

}  // namespace

OperationGroup draft() {
    return {"draft",
            "Operations that several organisations sign over a period of days",
            "需多家机构在数日内分别签署的操作",
            {submit_draft(), sign_draft(), cancel_draft()}};
}

}  // namespace sanquan::cli::groups
