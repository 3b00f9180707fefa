// The operations of `sanquan node`, each with its flags, help and example.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

constexpr FieldFlag kNode = {"name", "node", K::kText, kMust, "Name of the node", "节点名称"};

OperationEntry add_node_key() {
    constexpr auto kExample = R"({
        "node": "data-exchange",
        "tls_key": {
            "key": {"algorithm": "ED25519",
                    "key": "PUBLIC-KEY"},
            "possession": "POSSESSION"}})";
    return {
        .sample = {"add_node_key", kExchange, "", kExample},
        .command = "add-key",
        .about =
            "Register the next TLS key of a node, before the node uses it (`sanquan node new-key` "
            "makes one and registers it)",
        .about_zh = "登记节点的下一个 TLS 密钥，须先于启用（`sanquan node new-key` 生成并登记）",
        .fields = {kNode,
                   {"algorithm", "tls_key.key.algorithm", K::kText, kMust,
                    "Key algorithm: ECDSA_P256 or ED25519", "密钥算法：ECDSA_P256 或 ED25519"},
                   {"public-key", "tls_key.key.key", K::kText, kMust, "Public key, hexadecimal",
                    "公钥，十六进制"},
                   {"possession", "tls_key.possession", K::kText, kMust,
                    "Proof of possession, hexadecimal", "持有证明（该密钥的签名），十六进制"}}};
}

OperationEntry revoke_node_key() {
    constexpr auto kExample = R"({
        "node": "data-exchange", "tls_key": "TLS-PIN",
        "reason": "replaced by a new key"})";
    return {
        .sample = {"revoke_node_key", kExchange, "", kExample},
        .command = "revoke-key",
        .about = "Revoke a node's TLS key and close its connections",
        .about_zh = "吊销节点的 TLS 密钥，其连接随即终止",
        .fields = {kNode,
                   {"tls-key", "tls_key", K::kText, kMust,
                    "SHA-256 of the TLS public key, hexadecimal", "TLS 公钥的 SHA-256，十六进制"},
                   kReason}};
}

OperationEntry replace_vote_key() {
    constexpr auto kExample = R"({
        "node": "data-exchange",
        "vote_key": {
            "key": {"algorithm": "ED25519",
                    "key": "PUBLIC-KEY"},
            "possession": "POSSESSION"}})";
    return {.sample = {"replace_vote_key", kExchange, "", kExample},
            .command = "replace-vote-key",
            .about =
                "Register a new vote key after a theft or a lost vote log; it takes effect in the "
                "next epoch",
            .about_zh = "投票密钥失窃或投票日志丢失后登记新投票密钥，自下一纪元起生效",
            .fields = {kNode,
                       {"algorithm", "vote_key.key.algorithm", K::kText, kMust, "Key algorithm",
                        "密钥算法"},
                       {"public-key", "vote_key.key.key", K::kText, kMust,
                        "Public key, hexadecimal", "公钥，十六进制"},
                       {"possession", "vote_key.possession", K::kText, kMust,
                        "Proof of possession, hexadecimal", "持有证明（该密钥的签名），十六进制"}}};
}

OperationEntry report_readiness() {
    constexpr auto kExample = R"({
        "node": "data-exchange", "height": "1200",
        "state_root": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752"})";
    return {
        .sample = {"report_readiness", kExchange, "", kExample},
        .command = "ready",
        .about = "Report that a node is up, so that it may become or stay a validator",
        .about_zh = "报告节点已就绪，以便其成为或继续担任验证节点",
        .fields = {
            kNode,
            {"height", "height", K::kText, kMust,
             "Height of a recent block that the node has executed", "节点已执行的最近区块的高度"},
            {"state-root", "state_root", K::kText, kMust,
             "State root after that block, hexadecimal", "该区块之后的状态根，十六进制"}}};
}

OperationEntry change_node_address() {
    constexpr auto kExample = R"({
        "node": "data-exchange", "address": "exchange.example:7101"})";
    return {.sample = {"change_node_address", kExchange, "", kExample},
            .command = "address",
            .about = "Announce a node's new address",
            .about_zh = "公布节点的新地址",
            .fields = {kNode,
                       {"address", "address", K::kText, kMay,
                        "HOST:PORT of its peer port (default: it dials the others)",
                        "节点间端口的 主机:端口（默认由其主动连接）"}}};
}

OperationEntry restart_ledger() {
    constexpr auto kExample = R"({
        "parent": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752",
        "validators": [
            {"node": "sector-authority"}, {"node": "platform-company"},
            {"node": "data-exchange",
             "vote_key": {
                 "key": {"algorithm": "ED25519",
                         "key": "PUBLIC-KEY"},
                 "possession": "POSSESSION"}},
            {"node": "informatisation-authority"}],
        "next_validator_set": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "reason": "two validators have lost their disks"})";
    return {.sample = {"restart_ledger", kLeader, kSecondLeader, kExample}};
}

}  // namespace

OperationGroup node() {
    return {"node",
            "Your nodes on the ledger: keys, readiness, address",
            "本方节点的账本登记：密钥、就绪、地址",
            {add_node_key(), revoke_node_key(), replace_vote_key(), report_readiness(),
             change_node_address(), restart_ledger()}};
}

}  // namespace sanquan::cli::groups
