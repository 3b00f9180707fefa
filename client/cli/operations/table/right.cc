// The operations of `sanquan right`, each with its flags, help and example.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

OperationEntry grant_right() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "holder": "X-PLATFORM-COMPANY",
        "right": "OPERATION_MANAGEMENT",
        "actions": ["AGGREGATE", "PROCESS", "LIST", "PRICE", "SUBLICENSE"],
        "valid_from_ms": "+0s", "valid_until_ms": "+365d"})";
    return {
        .sample = {"grant_right", kSector, "", kExample},
        .command = "grant",
        .about = "Grant an operation-management or usage right",
        .about_zh = "授予经营管理权或使用权",
        .fields = {
            kAsset,
            {"holder", "holder", K::kOrganisation, kMust, "Receiving organisation", "获得方"},
            {"right", "right", K::kText, kMust, "OPERATION_MANAGEMENT or USAGE",
             "权利：OPERATION_MANAGEMENT（经营管理权）或 USAGE（使用权）"},
            {"action", "actions", K::kTexts, kMust, "What the holder may do, in this order",
             "允许的行为，按此顺序"},
            {"exclusive", "exclusive", K::kFlag, kMay, "Make the grant exclusive", "独家"},
            {"from", "valid_from_ms", K::kTime, kMay, "Start time (default: now)",
             "生效时间（默认现在）", "+0s"},
            {"until", "valid_until_ms", K::kTime, kMust, "End, such as +365d",
             "截止时间，如 +365d"},
            {"constraint", "constraints", K::kConstraints, kMay,
             "ODRL constraint as OPERAND:OPERATOR:VALUE, such as count:lteq:5, "
             "purpose:isAnyOf:research,health, dateTime:lteq:2027-12-31, "
             "payAmount:lteq:5.00:CNY; also recipient and spatial",
             "限制条件（ODRL）：操作数:运算符:值，如 "
             "count:lteq:5、purpose:isAnyOf:research,health、dateTime:lteq:2027-12-"
             "31、payAmount:lteq:5.00:CNY；另有 recipient、spatial"},
            {"owners-share", "owners_basis_points", K::kText, kMay,
             "The owners' share of every price, in basis points (default: the network's least "
             "share)",
             "所有权人在每笔价款中的分成，万分比（默认为全网最低分成）"},
            {"price-min", "price_min", K::kMoney, kMay,
             "Minimum price of a licence or product; without it, the "
             "holder sets any price",
             "许可或衍生产品的最低价；不填则由获得方任意定价"},
            {"call-price-min", "call_price_min", K::kMoney, kMay,
             "Minimum price of --per-calls calls, in packages too",
             "每 --per-calls 次调用的最低价，对套餐同样适用"},
            {"per-calls", "per_calls", K::kText, kMay,
             "The calls that this price buys (default: 1)", "该价格对应的调用次数（默认 1）"},
            {"lowers-terms", "lowers_terms", K::kFlag, kMay,
             "Accept a lower share or minimum price than a running grant to this holder gives you",
             "接受低于该获得方现有授权的分成或最低价"},
            {"parent", "parent", K::kText, kMay, "Parent grant, when delegating",
             "转授权所依据的上级授权"},
            {"depth", "delegation_depth", K::kText, kMay,
             "Number of further delegation levels allowed", "可再转授的层数"}}};
}

OperationEntry revoke_right() {
    constexpr auto kExample = R"({"grant": "GRANT", "reason": "the agreement ended"})";
    return {.sample = {"revoke_right", kSector, "", kExample},
            .command = "revoke",
            .about = "Revoke a grant and all grants derived from it",
            .about_zh = "撤销授权及其下级授权",
            .fields = {{"grant", "grant", K::kText, kMust, "Grant id", "授权编号"},
                       kReason,
                       {"evidence", "evidence", K::kText, kMay,
                        "Digest of an authority's evidence, hexadecimal; a network may require it",
                        "主管部门所附证据的哈希值，十六进制；网络可规定必须提供"}}};
}

OperationEntry record_use() {
    constexpr auto kExample = R"({
        "grant": "GRANT", "action": "USE", "purpose": "research", "count": "1"})";
    return {.sample = {"record_use", kInformatisation, "", kExample},
            .command = "use",
            .about = "Record a use of a usage right",
            .about_zh = "记录一次使用",
            .fields = {
                {"grant", "grant", K::kText, kMust, "Grant id", "授权编号"},
                {"action", "action", K::kText, kMust, "What was done", "行为"},
                {"purpose", "purpose", K::kText, kMay, "ODRL purpose", "用途（ODRL purpose）"},
                {"recipient", "recipient", K::kText, kMay, "ODRL recipient",
                 "接收方（ODRL recipient）"},
                {"spatial", "spatial", K::kPlace, kMay, "ODRL spatial", "地域（ODRL spatial）"},
                {"count", "count", K::kText, kMust, "How many uses", "使用次数"},
                {"paid", "paid", K::kMoney, kMay, "Total for all grantors", "付给各授权方的总额"},
                {"reference", "reference", K::kText, kMay,
                 "Your own reference, so that a repeat cannot pay twice (rules version 3; default "
                 "for a paid use: random)",
                 "本方业务编号，重复提交不会重复付款（需规则版本 3；付费使用默认随机生成）"}}};
}

constexpr FieldFlag kMeter = {"meter", "meter", K::kText, kMust, "Meter id", "计量账户编号"};

OperationEntry open_meter() {
    constexpr auto kExample = R"({
        "reference": "meter-1", "order": "ORDER", "calls": "1000",
        "deposit": {"currency": "CNY", "amount": "200"},
        "key": {"algorithm": "ED25519", "key": "PUBLIC-KEY"}, "until_ms": "+1d"})";
    return {.sample = {"open_meter", kInformatisation, "", kExample},
            .command = "open-meter",
            .about = "Set a deposit aside for calls; `sanquan call` does this by itself",
            .about_zh = "为按次调用预存款项；`sanquan call` 会自动完成",
            .fields = {
                kReference,
                {"order", "order", K::kText, kMust, "Settled order of the calls",
                 "按次调用的已结算订单"},
                {"calls", "calls", K::kText, kMust, "Most calls on this meter", "最多调用次数"},
                {"deposit", "deposit", K::kMoney, kMay,
                 "Price of these calls, rounded up; none for a package",
                 "这些调用的价款，向上取整；套餐不填"},
                {"algorithm", "key.algorithm", K::kText, kMust, "Algorithm of the meter key",
                 "计量密钥的算法"},
                {"public-key", "key.key", K::kText, kMust,
                 "Public key that signs the totals, hexadecimal", "签署累计数的公钥，十六进制"},
                {"until", "until_ms", K::kTime, kMust, "End, such as +1d", "截止时间，如 +1d"},
                {"purpose", "purpose", K::kText, kMay, "ODRL purpose (default: the order's)",
                 "用途（默认同订单）"},
                {"recipient", "recipient", K::kText, kMay, "ODRL recipient",
                 "接收方（ODRL recipient）"},
                {"spatial", "spatial", K::kPlace, kMay, "ODRL spatial", "地域（ODRL spatial）"}}};
}

OperationEntry claim_meter() {
    constexpr auto kExample = R"({
        "meter": "METER", "calls": "480", "total": "500", "signature": "SIGNATURE"})";
    return {.sample = {"claim_meter", kPlatform, "", kExample},
            .command = "claim-meter",
            .about = "Be paid for answered calls; `sanquan serve` does this by itself",
            .about_zh = "结算已应答的调用；`sanquan serve` 会自动完成",
            .fields = {kMeter,
                       {"calls", "calls", K::kText, kMust,
                        "Calls answered since the meter was opened", "自开立以来已应答的调用次数"},
                       {"total", "total", K::kText, kMust, "Total that the buyer signed",
                        "买方签署的累计数"},
                       {"signature", "signature", K::kText, kMust,
                        "The meter key's signature of that total, hexadecimal",
                        "计量密钥对该累计数的签名，十六进制"}}};
}

OperationEntry close_meter() {
    return {
        .sample = {"close_meter", kInformatisation, "", R"({"meter": "METER"})"},
        .command = "close-meter",
        .about = "End a meter; after the seller's time to claim, take the rest of the deposit back",
        .about_zh = "终止计量账户；卖方结算期届满后取回剩余预存款",
        .fields = {kMeter,
                   {"all-claimed", "all_claimed", K::kFlag, kMay,
                    "As the seller: close now, and give up calls that are not claimed",
                    "由卖方立即关闭，并放弃尚未结算的调用"}}};
}

}  // namespace

OperationGroup right() {
    return {
        "right",
        "Grants of operation-management and usage rights",
        "经营管理权与使用权的授予",
        {grant_right(), revoke_right(), record_use(), open_meter(), claim_meter(), close_meter()}};
}

}  // namespace sanquan::cli::groups
