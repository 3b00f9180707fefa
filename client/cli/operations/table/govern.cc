// The operations of `sanquan govern`, each with its flags, help and example.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

OperationEntry submit_proposal() {
    constexpr auto kExample = R"({
        "reference": "proposal-1", "reason": "more time to ratify a freeze",
        "voting_ends_ms": "+30m",
        "set_rule_parameter": {"name": "freeze.ratification_periods", "value": "600",
                               "activation_height": "1000000000"}})";
    return {
        .sample = {"submit_proposal", kLeader, "", kExample},
        .command = "propose",
        .about =
            "Propose one change to the leading group: set a rule parameter, grant or revoke a "
            "role, admit or remove a node, or choose the next validators",
        .about_zh =
            "向领导小组提出一项提案：规则参数、授予或撤销角色、准入或移除节点、下一纪元的验证节点",
        .fields = {
            kReference,
            kReason,
            {"voting-ends", "voting_ends_ms", K::kTime, kMust, "Voting deadline, such as +30m",
             "表决截止，如 +30m"},
            {"parameter", "set_rule_parameter.name", K::kText, kMay, "Rule parameter to set",
             "拟设定的规则参数"},
            {"value", "set_rule_parameter.value", K::kText, kMay, "Its new value", "参数新值"},
            {"at-height", "set_rule_parameter.activation_height", K::kText, kMay,
             "Height at which it takes effect", "自该高度起生效"},
            {"withdraw", "set_rule_parameter.withdraw", K::kFlag, kMay,
             "Withdraw the pending version with this --value and --at-height",
             "撤回与 --value 和 --at-height 相符的待生效版本"},
            {"grant-to", "grant_role.organisation", K::kOrganisation, kMay, "Who gets --grant-role",
             "获得角色的机构"},
            {"grant-role", "grant_role.role", K::kText, kMay, "Role to grant", "拟授予的角色"},
            {"grant-sector", "grant_role.sector", K::kSector, kMay, "For SECTOR_AUTHORITY",
             "行业（角色为 SECTOR_AUTHORITY 时）"},
            {"revoke-from", "revoke_role.organisation", K::kOrganisation, kMay,
             "Who loses --revoke-role", "被撤销角色的机构"},
            {"revoke-role", "revoke_role.role", K::kText, kMay, "Role to revoke", "拟撤销的角色"},
            {"revoke-sector", "revoke_role.sector", K::kSector, kMay, "For SECTOR_AUTHORITY",
             "行业（角色为 SECTOR_AUTHORITY 时）"},
            {"revoke-reason", "revoke_role.reason", K::kText, kMay, "Why it is revoked",
             "撤销原因"},
            {"admit-node", "admit_node.name", K::kText, kMay, "Name of a new node",
             "拟准入节点的名称"},
            {"node-organisation", "admit_node.organisation", K::kOrganisation, kMay, "Who runs it",
             "运行该节点的机构"},
            {"tls-algorithm", "admit_node.tls_key.key.algorithm", K::kText, kMay,
             "TLS key algorithm (`sanquan node admit` reads all node details from a part file)",
             "其 TLS 密钥的算法（`sanquan node admit` 可由节点的公开部分取得全部内容）"},
            {"tls-key", "admit_node.tls_key.key.key", K::kText, kMay, "Public key, hexadecimal",
             "TLS 公钥，十六进制"},
            {"tls-possession", "admit_node.tls_key.possession", K::kText, kMay,
             "Proof of possession of the TLS key, hexadecimal",
             "TLS 密钥的持有证明（该密钥的签名），十六进制"},
            {"node-address", "admit_node.address", K::kText, kMay,
             "HOST:PORT of its peer port (default: it dials the others)",
             "其节点间端口的 主机:端口（默认由其主动连接）"},
            {"vote-algorithm", "admit_node.vote_key.key.algorithm", K::kText, kMay,
             "Vote key algorithm (omit the vote key for an audit node)",
             "其投票密钥的算法（无投票密钥则为审计节点）"},
            {"vote-key", "admit_node.vote_key.key.key", K::kText, kMay, "Public key, hexadecimal",
             "投票公钥，十六进制"},
            {"vote-possession", "admit_node.vote_key.possession", K::kText, kMay,
             "Proof of possession of the vote key, hexadecimal",
             "投票密钥的持有证明（该密钥的签名），十六进制"},
            {"remove-node", "remove_node.name", K::kText, kMay, "Name of the node", "拟移除的节点"},
            {"remove-reason", "remove_node.reason", K::kText, kMay, "Why it is removed",
             "移除原因"},
            {"validators", "set_validators.nodes", K::kTexts, kMay,
             "Names of all nodes that vote from the next epoch on",
             "下一纪元起全部验证节点的名称"}}};
}

OperationEntry cast_vote() {
    constexpr auto kExample = R"({"proposal": "PROPOSAL", "approve": true})";
    return {.sample = {"cast_vote", kSecondLeader, "", kExample},
            .command = "vote",
            .about = "Leading group: vote on a proposal",
            .about_zh = "领导小组成员：对提案表决",
            .fields = {{"proposal", "proposal", K::kText, kMust, "Proposal id", "提案编号"},
                       {"approve", "approve", K::kFlag, kMay, "Vote in favour (default: against)",
                        "赞成；省略则为反对"}}};
}

OperationEntry approve_pilot_sector() {
    constexpr auto kExample = R"({
        "code": "P01", "name": {"zh": "试点行业", "en": "Pilot sector"},
        "lead": "X-SECTOR-AUTHORITY", "reason": "not covered by the twenty sectors"})";
    return {.sample = {"approve_pilot_sector", kInformatisation, "", kExample},
            .command = "pilot-sector",
            .about = "Informatisation authority: approve a pilot sector beyond the standard twenty",
            .about_zh = "信息化主管部门：批准二十个行业以外的试点行业",
            .fields = {{"code", "code", K::kText, kMust, "P and two digits", "P 加两位数字"},
                       {"name-zh", "name.zh", K::kText, kMust, "Name in Chinese", "中文名称"},
                       {"name-en", "name.en", K::kText, kMust, "Name in English", "英文名称"},
                       {"lead", "lead", K::kOrganisation, kMust, "Lead authority for the sector",
                        "该行业的牵头部门"},
                       {"application", "application", K::kText, kMay,
                        "Id of the lead's application; see `sanquan forms show pilot-application`",
                        "牵头部门试点申请的编号；见 `sanquan forms show pilot-application`"},
                       kReason}};
}

OperationEntry freeze() {
    constexpr auto kExample = R"({
        "subject": "asset/530000S0100000001S", "reason": "a leak is being looked into",
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "expires_ms": "+30m"})";
    return {
        .sample = {"freeze", kSecrecy, "", kExample},
        .command = "freeze",
        .about =
            "Freeze an asset, organisation or listing at once; the leading group must ratify it",
        .about_zh = "紧急冻结资产、机构或挂牌；须经领导小组追认",
        .fields = {
            {"subject", "subject", K::kSubject, kMust, "asset/CODE, organisation/ID or listing/ID",
             "asset/编码、organisation/编号 或 listing/编号"},
            kReason,
            kEvidence,
            {"until", "expires_ms", K::kTime, kMust, "When the freeze expires, such as +30m",
             "自动解除时间，如 +30m"}}};
}

OperationEntry lift_freeze() {
    constexpr auto kExample = R"({
        "subject": "asset/530000S0100000001S", "reason": "there was no leak"})";
    return {.sample = {"lift_freeze", kSecrecy, "", kExample},
            .command = "lift-freeze",
            .about = "Lift a freeze",
            .about_zh = "解除冻结",
            .fields = {{"subject", "subject", K::kSubject, kMust, "What is frozen", "被冻结对象"},
                       kReason}};
}

OperationEntry ratify_freeze() {
    constexpr auto kExample = R"({
        "subject": "asset/530000S0100000001S", "expires_ms": "+30m"})";
    return {.sample = {"ratify_freeze", kLeader, "", kExample},
            .command = "ratify-freeze",
            .about = "Leading group: ratify a freeze, or a suspension (--subject suspension/CODE)",
            .about_zh = "领导小组成员：追认冻结或暂停（--subject suspension/资产代码）",
            .fields = {{"subject", "subject", K::kSubject, kMust, "What is frozen", "被冻结对象"},
                       {"until", "expires_ms", K::kTime, kMust,
                        "When the freeze expires, such as +30m", "冻结至何时，如 +30m"}}};
}

}  // namespace

OperationGroup govern() {
    return {"govern",
            "Proposals, votes, pilot sectors, freezes",
            "提案、表决、试点行业、冻结",
            {submit_proposal(), cast_vote(), approve_pilot_sector(), freeze(), lift_freeze(),
             ratify_freeze()}};
}

}  // namespace sanquan::cli::groups
