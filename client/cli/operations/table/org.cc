// The operations of `sanquan org`, each with its flags, help and example.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

OperationEntry register_organisation() {
    constexpr auto kExample = R"({
        "id": "X-CITY-BUREAU",
        "name": {"zh": "市生态环境局", "en": "City environment bureau"},
        "kind": "GOVERNMENT_BODY", "region": "530000", "source": "city-open-data"})";
    return {
        .sample = {"register_organisation", kInformatisation, "", kExample},
        .command = "register",
        .about = "Register an organisation; without keys it stays unclaimed",
        .about_zh = "登记机构；未提供密钥的，登记为未认领机构",
        .fields = {{"id", "id", K::kText, kMust,
                    "Unified social credit code, or X- and up to 62 of A-Z 0-9 -",
                    "统一社会信用代码，或 X- 加至多 62 个 A-Z 0-9 -"},
                   {"name-zh", "name.zh", K::kText, kMay, "Name in Chinese", "中文名称"},
                   {"name-en", "name.en", K::kText, kMay, "Name in English", "英文名称"},
                   {"kind", "kind", K::kText, kMust, "Kind of organisation", "机构类型"},
                   {"region", "region", K::kRegion, kMust,
                    "GB/T 2260 code or name, such as 530000 or 云南省",
                    "行政区划代码（GB/T 2260）或名称，如 530000 或 云南省"},
                   {"keys-of", "keys", K::kKeys, kMay,
                    "Use this organisation's keys from the profile folder (see sanquan key new)",
                    "配置目录中该机构的密钥，见 sanquan key new"},
                   {"threshold", "threshold", K::kText, kMay,
                    "Signatures needed; at least 1 if it has keys", "所需签名数；有密钥时至少为 1"},
                   {"source", "source", K::kText, kMay, "Without keys: where the name was found",
                    "无密钥时：名称的来源"}}};
}

OperationEntry claim_organisation() {
    constexpr auto kExample = R"({
        "id": "X-CITY-BUREAU",
        "keys": [{
            "key": {"algorithm": "ED25519",
                    "key": "PUBLIC-KEY"},
            "possession": "POSSESSION"}],
        "threshold": 1,
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {
        .sample = {"claim_organisation", kInformatisation, "", kExample},
        .command = "claim",
        .about =
            "Give an organisation new keys based on evidence; a leading group member must cosign "
            "if it already has keys",
        .about_zh = "凭证明材料为机构登记新密钥；机构已有密钥时，还须领导小组成员共同签名",
        .fields = {{"id", "id", K::kRegisteredId, kMust, "The organisation (alias or id)",
                    "机构（别名或编号）"},
                   {"keys-of", "keys", K::kKeys, kMust,
                    "Use this organisation's keys from the profile folder (see sanquan key new)",
                    "配置目录中该机构的密钥，见 sanquan key new"},
                   {"threshold", "threshold", K::kText, kMust, "Signatures needed", "所需签名数"},
                   {"kind", "kind", K::kText, kMay, "Its kind, if an import left that unknown",
                    "机构类型（导入时未注明的）"},
                   {"evidence", "evidence", K::kText, kMust,
                    "SHA-256 (SM suite: SM3) of the supporting documents, hexadecimal",
                    "所示材料的 SHA-256（国密套件为 SM3），十六进制"}}};
}

OperationEntry confirm_organisation() {
    constexpr auto kExample = R"({
        "id": "X-NEW-MEMBER", "key_ids": ["KEY-ID"],
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {
        .sample = {"confirm_organisation", kInformatisation, "", kExample},
        .command = "confirm",
        .about = "Confirm that a company entered by an exchange holds its own keys",
        .about_zh = "核实交易中心录入的机构确由其自身掌握密钥",
        .fields = {{"id", "id", K::kRegisteredId, kMust, "The organisation (alias or id)",
                    "机构（别名或编号）"},
                   {"key", "key_ids", K::kTexts, kMust,
                    "Every key id that the company's documents name", "证明材料所列的全部密钥编号"},
                   {"evidence", "evidence", K::kText, kMust,
                    "SHA-256 (SM suite: SM3) of the supporting documents, hexadecimal",
                    "所示材料的 SHA-256（国密套件为 SM3），十六进制"}}};
}

OperationEntry rename_organisation() {
    constexpr auto kExample = R"({
        "id": "X-CITY-BUREAU", "name": {"zh": "市数据局", "en": "City data bureau"},
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {
        .sample = {"rename_organisation", kInformatisation, "", kExample},
        .command = "rename",
        .about = "Enter an organisation's new name; it signs too, unless it has no keys",
        .about_zh = "变更机构名称；机构已有密钥的，须由其共同签名",
        .fields = {{"id", "id", K::kRegisteredId, kMust, "The organisation (alias or id)",
                    "机构（别名或编号）"},
                   {"name-zh", "name.zh", K::kText, kMay, "New name in Chinese", "新的中文名称"},
                   {"name-en", "name.en", K::kText, kMay, "New name in English", "新的英文名称"},
                   {"evidence", "evidence", K::kText, kMust,
                    "SHA-256 (SM suite: SM3) of the supporting documents, hexadecimal",
                    "所示材料的 SHA-256（国密套件为 SM3），十六进制"}}};
}

// Its command is `sanquan team keep`.
OperationEntry keep_commitments() {
    return {
        .sample = {"keep_commitments", kPlatform, "", R"({"commitments": ["listing/LISTING"]})"}};
}

OperationEntry add_key() {
    constexpr auto kExample = R"({
        "key": {
            "key": {"algorithm": "ED25519",
                    "key": "PUBLIC-KEY"},
            "possession": "POSSESSION"}})";
    return {
        .sample = {"add_key", kExchange, "", kExample},
        .command = "add-key",
        .about =
            "Add a signing key for the sender (`sanquan key new ORG --json` generates one and "
            "prints these values)",
        .about_zh =
            "为发送方增加一个密钥（`sanquan key new 机构 --json` "
            "生成并打印各值；登记后才参与签名）",
        .fields = {{"algorithm", "key.key.algorithm", K::kText, kMust, "Key algorithm", "密钥算法"},
                   {"public-key", "key.key.key", K::kText, kMust, "Public key, hexadecimal",
                    "公钥，十六进制"},
                   {"possession", "key.possession", K::kText, kMust,
                    "Proof of possession, hexadecimal", "持有证明（该密钥的签名），十六进制"},
                   {"from", "key.valid_from_ms", K::kTime, kMay, "Start time (default: now)",
                    "生效时间（默认立即）"},
                   {"until", "key.valid_until_ms", K::kTime, kMay,
                    "End time (default: until revoked)", "失效时间（默认至吊销）"}}};
}

OperationEntry add_delivery_key() {
    OperationEntry entry = add_key();
    entry.sample.operation = "add_delivery_key";
    entry.command = "add-delivery-key";
    entry.about =
        "Add a key that can only deliver, for a server (`sanquan serve` does this itself)";
    entry.about_zh = "为服务器增加一个交付专用密钥（`sanquan serve` 会自行办理）";
    return entry;
}

OperationEntry add_team_key() {
    constexpr auto kExample = R"({
        "key": {"key": {"algorithm": "ED25519", "key": "PUBLIC-KEY"}, "possession": "POSSESSION"},
        "label": "Purchasing 1", "powers": ["POWER_SPEND"],
        "daily": [{"currency": "CNY", "amount": "50000"}]})";
    return {.sample = {"add_team_key", kPlatform, "", kExample}};
}

OperationEntry change_team_key() {
    constexpr auto kExample = R"({
        "key_id": "KEY-ID", "label": "Purchasing 1", "powers": ["POWER_SPEND"],
        "daily": [{"currency": "CNY", "amount": "80000"}]})";
    return {.sample = {"change_team_key", kPlatform, "", kExample}};
}

OperationEntry publish_service() {
    constexpr auto kExample = R"({
        "address": "files.example.org:8443",
        "tls_key": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {.sample = {"publish_service", kExchange, "", kExample},
            .command = "publish-service",
            .about =
                "Tell buyers where to download the sender's files; without options, withdraw the "
                "address",
            .about_zh = "公布买方下载发送方文件的地址；不带选项则撤回该地址",
            .fields = {kServerAddress, kServerKey}};
}

OperationEntry revoke_key() {
    constexpr auto kExample = R"({
        "key_id": "KEY-ID", "reason": "replaced by a new key"})";
    return {.sample = {"revoke_key", kExchange, "", kExample},
            .command = "revoke-key",
            .about = "Revoke a signing key or a delivery key",
            .about_zh = "吊销签名密钥或交付专用密钥",
            .fields = {{"key", "key_id", K::kText, kMust, "Key id, 32 hexadecimal digits",
                        "密钥编号，32 位十六进制"},
                       {"organisation", "organisation", K::kOrganisation, kMay,
                        "Owner of the key, if not the sender (authority only)",
                        "他方密钥（仅限主管部门）"},
                       kReason}};
}

OperationEntry set_threshold() {
    constexpr auto kExample = R"({"threshold": 1})";
    return {.sample = {"set_threshold", kExchange, "", kExample},
            .command = "set-threshold",
            .about = "Set how many keys of the sender must sign from now on",
            .about_zh = "设定发送方此后所需的签名密钥数",
            .fields = {{"threshold", "threshold", K::kText, kMust, "1 to the number of valid keys",
                        "1 至有效密钥数"}}};
}

OperationEntry grant_role() {
    constexpr auto kExample = R"({
        "organisation": "X-INFORMATISATION-AUTHORITY", "role": "DATA_USER"})";
    return {.sample = {"grant_role", kExchange, "", kExample},
            .command = "grant-role",
            .about = "Give an organisation a role",
            .about_zh = "授予机构角色",
            .fields = {{"organisation", "organisation", K::kOrganisation, kMust,
                        "Receiving organisation", "获得方"},
                       {"role", "role", K::kText, kMust, "Role", "角色"},
                       {"sector", "sector", K::kSector, kMay, "For SECTOR_AUTHORITY",
                        "行业（角色为 SECTOR_AUTHORITY 时）"},
                       {"provider-kind", "provider_kind", K::kText, kMay, "For SERVICE_PROVIDER",
                        "服务类别（角色为 SERVICE_PROVIDER 时）"},
                       {"lead", "lead", K::kFlag, kMay,
                        "Make it the lead authority of a shared sector", "共管行业的牵头部门"},
                       {"until", "valid_until_ms", K::kTime, kMay,
                        "End time (default: until revoked)", "失效时间（默认至撤销）"}}};
}

OperationEntry revoke_role() {
    constexpr auto kExample = R"({
        "organisation": "X-INFORMATISATION-AUTHORITY", "role": "DATA_USER",
        "reason": "no longer buys"})";
    return {.sample = {"revoke_role", kExchange, "", kExample},
            .command = "revoke-role",
            .about = "Revoke an organisation's role",
            .about_zh = "撤销机构角色",
            .fields = {{"organisation", "organisation", K::kOrganisation, kMust,
                        "Organisation that loses the role", "被撤销方"},
                       {"role", "role", K::kText, kMust, "Role", "角色"},
                       {"sector", "sector", K::kSector, kMay, "For SECTOR_AUTHORITY",
                        "行业（角色为 SECTOR_AUTHORITY 时）"},
                       {"provider-kind", "provider_kind", K::kText, kMay, "For SERVICE_PROVIDER",
                        "服务类别（角色为 SERVICE_PROVIDER 时）"},
                       kReason}};
}

OperationEntry issue_money() {
    constexpr auto kExample = R"({
        "to": "X-INFORMATISATION-AUTHORITY",
        "money": {"currency": "CNY", "amount": "50000"}, "reference": "booking-1"})";
    return {.sample = {"issue_money", kBank, "", kExample},
            .command = "issue-money",
            .about = "Settlement bank: credit a balance",
            .about_zh = "结算银行：记入余额",
            .fields = {{"to", "to", K::kOrganisation, kMust, "Account holder", "入账方"},
                       {"money", "money", K::kMoney, kMust, "Amount", "金额"},
                       {"reference", "reference", K::kText, kMust,
                        "The bank's unique booking reference", "银行记账编号，唯一"}}};
}

OperationEntry redeem_money() {
    constexpr auto kExample = R"({
        "from": "X-INFORMATISATION-AUTHORITY",
        "money": {"currency": "CNY", "amount": "12500"}, "reference": "booking-2"})";
    return {.sample = {"redeem_money", kBank, "X-INFORMATISATION-AUTHORITY", kExample},
            .command = "redeem-money",
            .about = "Settlement bank: debit a balance (its owner signs too)",
            .about_zh = "结算银行：扣减余额（须余额所有方共同签名）",
            .fields = {{"from", "from", K::kOrganisation, kMust, "Account holder", "扣款方"},
                       {"money", "money", K::kMoney, kMust, "Amount", "金额"},
                       {"reference", "reference", K::kText, kMust,
                        "The bank's unique booking reference", "银行记账编号，唯一"}}};
}

OperationEntry settle_debt() {
    constexpr auto kExample = R"({"member": "X-PLATFORM-COMPANY", "currency": "CNY"})";
    return {
        .sample = {"settle_debt", kPlatform, "", kExample},
        .command = "settle-debt",
        .about = "Member or bank: repay a corrected credit from the member's free balance",
        .about_zh = "会员或结算银行：以会员的可用余额清偿入金更正后的欠款",
        .fields = {
            {"member", "member", K::kOrganisation, kMust, "Who owes the money", "欠款方"},
            {"currency", "currency", K::kText, kMust, "Currency, such as CNY", "币种，如 CNY"}}};
}

OperationEntry grant_mandate() {
    constexpr auto kExample = R"({
        "reference": "mandate-1", "broker": "X-DATA-EXCHANGE", "may_buy": true,
        "price_max": {"currency": "CNY", "amount": "50000"},
        "total": {"currency": "CNY", "amount": "50000"},
        "assets": ["530000S0100000001S"], "valid_until_ms": "+30d"})";
    return {
        .sample = {"grant_mandate", kPlatform, "", kExample},
        .command = "grant-mandate",
        .about = "Let an exchange trade on your behalf: --may-buy, --may-sell or both",
        .about_zh = "委托交易中心以本方名义买卖：--may-buy、--may-sell 或两者",
        .fields = {
            kReference,
            {"broker", "broker", K::kOrganisation, kMust, "The exchange", "受托交易中心"},
            {"may-buy", "may_buy", K::kFlag, kMay, "Allow buying", "可买入"},
            {"may-sell", "may_sell", K::kFlag, kMay, "Allow selling", "可卖出"},
            {"price-max", "price_max", K::kMoney, kMust, "Maximum price per operation",
             "单笔价格上限"},
            {"total", "total", K::kMoney, kMay,
             "Maximum of all purchases together (default: no limit)", "买入总额上限（默认不限）"},
            {"price-min", "price_min", K::kMoney, kMay,
             "Minimum price per sale (default: any price above 0)",
             "单笔卖出价格下限（默认大于零即可）"},
            {"asset", "assets", K::kTexts, kMay, "Only these assets (default: all)",
             "仅限这些资产（默认全部）"},
            {"until", "valid_until_ms", K::kTime, kMust, "End, such as +30d",
             "截止时间，如 +30d"}}};
}

OperationEntry revoke_mandate() {
    constexpr auto kExample = R"({"mandate": "MANDATE"})";
    return {.sample = {"revoke_mandate", kPlatform, "", kExample},
            .command = "revoke-mandate",
            .about = "Revoke a mandate",
            .about_zh = "终止委托",
            .fields = {{"mandate", "mandate", K::kText, kMust, "Mandate id", "委托编号"}}};
}

}  // namespace

OperationGroup org() {
    return {"org",
            "Organisations, roles, money and mandates",
            "机构、角色、资金与委托",
            {register_organisation(), claim_organisation(), confirm_organisation(),
             rename_organisation(), add_key(), add_delivery_key(), add_team_key(),
             change_team_key(), keep_commitments(), publish_service(), revoke_key(),
             set_threshold(), grant_role(), revoke_role(), issue_money(), redeem_money(),
             settle_debt(), grant_mandate(), revoke_mandate()}};
}

}  // namespace sanquan::cli::groups
