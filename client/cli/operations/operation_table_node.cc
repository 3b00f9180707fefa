#include "client/cli/operations/operation_table.h"

namespace sanquan::cli {
namespace {

using K = FieldKind;

constexpr FieldFlag kNode = {"name", "node", K::kText, kMust, "Name of the node", "节点名称"};

void add_node_commands(std::vector<OperationCommand>& all) {
    all.push_back(
        {"node",
         "add-key",
         "add_node_key",
         "Register the next TLS key of a node, before the node uses it "
         "(`sanquan node new-key` makes one and registers it)",
         "登记节点的下一个 TLS 密钥，须先于启用（`sanquan node new-key` 生成并登记）",
         {kNode,
          {"algorithm", "tls_key.key.algorithm", K::kText, kMust,
           "Of the key: ECDSA_P256 or ED25519", "密钥算法：ECDSA_P256 或 ED25519"},
          {"public-key", "tls_key.key.key", K::kText, kMust, "Hexadecimal", "公钥，十六进制"},
          {"possession", "tls_key.possession", K::kText, kMust,
           "The key's signature that it is held, hexadecimal",
           "持有证明（该密钥的签名），十六进制"}}});
    all.push_back({"node",
                   "revoke-key",
                   "revoke_node_key",
                   "Revoke a TLS key of a node; its connections end",
                   "吊销节点的 TLS 密钥，其连接随即终止",
                   {kNode,
                    {"tls-key", "tls_key", K::kText, kMust,
                     "SHA-256 of the TLS public key, hexadecimal", "TLS 公钥的 SHA-256，十六进制"},
                    {"reason", "reason", K::kText, kMust, "Why", "原因"}}});
    all.push_back(
        {"node",
         "replace-vote-key",
         "replace_vote_key",
         "Register a fresh vote key after a theft or a lost vote log; it counts from the next "
         "epoch on",
         "投票密钥失窃或投票日志丢失后登记新投票密钥，自下一纪元起生效",
         {kNode,
          {"algorithm", "vote_key.key.algorithm", K::kText, kMust, "Of the key", "密钥算法"},
          {"public-key", "vote_key.key.key", K::kText, kMust, "Hexadecimal", "公钥，十六进制"},
          {"possession", "vote_key.possession", K::kText, kMust,
           "The key's signature that it is held, hexadecimal",
           "持有证明（该密钥的签名），十六进制"}}});
    all.push_back({"node",
                   "ready",
                   "report_readiness",
                   "Report that a node is up, so that it may become or stay a validator",
                   "报告节点已就绪，以便其成为或继续担任验证节点",
                   {kNode,
                    {"height", "height", K::kText, kMust, "Of a recent block that it has executed",
                     "节点已执行的最近区块的高度"},
                    {"state-root", "state_root", K::kText, kMust, "After that block, hexadecimal",
                     "该区块之后的状态根，十六进制"}}});
    all.push_back({"node",
                   "address",
                   "change_node_address",
                   "Tell the others where a node is found from now on",
                   "公布节点此后的地址",
                   {kNode,
                    {"address", "address", K::kText, kMay,
                     "HOST:PORT of its peer port (default: it dials the others)",
                     "节点间端口的 主机:端口（默认由其主动连接）"}}});
}

void add_draft_commands(std::vector<OperationCommand>& all) {
    all.push_back(
        {"draft",
         "submit",
         "submit_draft",
         "Ask other organisations to sign operations; the last signature does them, all or none",
         "提请其他机构签署操作；最后一方签署时全部执行或全不执行",
         {{"reference", "reference", K::kText, kMust, "Unique per sender", "发送方内唯一编号"},
          {"signers", "signers", K::kSigners, kMust, "Who signs besides the sender",
           "发送方以外的签署机构"},
          {"file", "operations", K::kOperations, kMust,
           "Operations as for sanquan submit; - for standard input",
           "操作文件，格式同 sanquan submit；- 表示标准输入"},
          {"until", "expires_ms", K::kTime, kMust, "Until when all must have signed, such as +7d",
           "签署截止时间，如 +7d"}}});
    all.push_back({"draft",
                   "sign",
                   "sign_draft",
                   "Agree to a draft, as one of those that it names",
                   "作为所列签署机构签署待签文件",
                   {{"draft", "draft", K::kText, kMust, "Its id", "待签文件编号"},
                    {"content", "content", K::kText, kMust,
                     "Digest of what was read, hexadecimal: fact content of the receipt",
                     "所阅内容的摘要，十六进制：见提交回执的 content 事实项"}}});
    all.push_back({"draft",
                   "cancel",
                   "cancel_draft",
                   "Take a draft back, or refuse to sign it, which ends it",
                   "撤回待签文件，或拒绝签署使其终止",
                   {{"draft", "draft", K::kText, kMust, "Its id", "待签文件编号"},
                    {"reason", "reason", K::kText, kMust, "Why", "原因"}}});
}

}  // namespace

std::vector<OperationCommand> node_and_draft_commands() {
    std::vector<OperationCommand> all;
    add_node_commands(all);
    add_draft_commands(all);
    return all;
}

}  // namespace sanquan::cli
