// The operations of `sanquan market`, each with its flags, help and example.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

OperationEntry create_listing() {
    constexpr auto kExample = R"({
        "reference": "listing-1", "asset": "530000S0100000001S", "grant": "GRANT",
        "mode": "TRADE_MODE", "price": {"currency": "CNY", "amount": "9900"},
        "split": [
            {"part": "EXCHANGE_FEE", "organisation": "X-DATA-EXCHANGE", "basis_points": 300},
            {"part": "OPERATOR", "organisation": "X-PLATFORM-COMPANY", "basis_points": 4700},
            {"part": "OWNER", "organisation": "X-SECTOR-AUTHORITY", "basis_points": 5000}],
        "actions": ["USE"],
        "constraints": [{"left_operand": "count", "operator": "lteq", "right_operand": ["1000"]}],
        "licence_term_ms": "2592000000", "valid_until_ms": "+30d",
        "exchange": "X-DATA-EXCHANGE"})";
    return {
        .sample = {"create_listing", kPlatform, "", kExample},
        .command = "offer",
        .about = "Offer an asset on an exchange; TRADE_MODE needs --price and --split",
        .about_zh = "在交易中心挂牌；TRADE_MODE 须指定 --price 与 --split",
        .fields = {
            kReference,
            kAsset,
            {"grant", "grant", K::kText, kMust,
             "Grant with LIST, PRICE and SUBLICENSE that outlasts the licence",
             "含 LIST、PRICE 与 SUBLICENSE 且期限长于许可的授权编号"},
            {"mode", "mode", K::kText, kMust,
             "Kind of agreement; EXCHANGE_MODE and COOPERATION_MODE are taken with `sanquan "
             "agreement`",
             "交易方式；EXCHANGE_MODE 与 COOPERATION_MODE 须通过 `sanquan agreement` 成交"},
            {"price", "price", K::kMoney, kMay, "Price", "价格"},
            {"split", "split", K::kShares, kMay,
             "PART:ORG:BASIS_POINTS, parts in the order TAX EXCHANGE_FEE SERVICE_FEE OPERATOR "
             "OWNER",
             "部分:机构:万分比，依次为 TAX EXCHANGE_FEE SERVICE_FEE OPERATOR OWNER"},
            {"action", "actions", K::kTexts, kMust, "What the buyer may do", "允许买方实施的行为"},
            {"constraint", "constraints", K::kConstraints, kMay,
             "ODRL constraint on the licence, such as count:lteq:5 (see `right grant`)",
             "许可的限制条件（ODRL），如 count:lteq:5；写法同 `right grant`"},
            {"licence-ms", "licence_term_ms", K::kDuration, kMust,
             "Term of the buyer's right, such as 30d, or milliseconds",
             "买方权利期限，如 30d，或毫秒数"},
            {"acceptance-ms", "acceptance_ms_max", K::kDuration, kMay,
             "Longest time from delivery to acceptance, such as 30d, or milliseconds",
             "自交付起的最长验收时间，如 30d，或毫秒数"},
            {"until", "valid_until_ms", K::kTime, kMust, "End of the listing", "挂牌截止时间"},
            {"exclusive", "exclusive", K::kFlag, kMay, "Exclusive to one buyer",
             "独家许可给一个买方"},
            {"sealed-only", "sealed_only", K::kFlag, kMay,
             "Take only sealed orders; the owners must consent to sealing",
             "仅接受密封交付的订单；须经所有权人同意密封交付"},
            {"exchange", "exchange", K::kOrganisation, kMust, "Where it is listed",
             "挂牌的交易中心"},
            {"purpose", "purposes", K::kTexts, kMay, "Allowed purposes", "允许的用途"},
            {"plan", "plan.name", K::kText, kMay, "Name of the plan, such as month",
             "套餐名称，如 month"},
            {"subscription", "plan.subscription", K::kFlag, kMay,
             "Include the editions that are dated in the term", "包含数据日期在许可期内的版次"},
            {"history", "plan.history_ms", K::kDuration, kMay,
             "Also include the editions of this time before the order, such as 90d",
             "另含下单前该时段内的版次，如 90d"},
            {"trial", "plan.trial", K::kFlag, kMay, "Each buyer gets it once",
             "每个买方限购一次（试用）"},
            {"replaces", "plan.replaces", K::kText, kMay,
             "Your listing that stays on sale until this one is approved",
             "被取代的本方挂牌；本挂牌获批前其继续在售"}}};
}

OperationEntry change_listing() {
    constexpr auto kExample = R"({"listing": "LISTING", "change": "APPROVE"})";
    return {.sample = {"change_listing", kExchange, "", kExample},
            .command = "change",
            .about = "Approve, pause, resume, delist or revoke a listing",
            .about_zh = "审核、暂停、恢复、下架或撤销挂牌",
            .fields = {{"listing", "listing", K::kText, kMust, "Listing id", "挂牌编号"},
                       {"change", "change", K::kText, kMust, "Change to make", "变更"},
                       {"reason", "reason", K::kText, kMay, "Reason", "原因"}}};
}

OperationEntry negotiate() {
    constexpr auto kExample = R"({
        "listing": "LISTING", "message": "REQUEST",
        "price": {"currency": "CNY", "amount": "9000"}, "reference": "negotiation-1"})";
    return {
        .sample = {"negotiate", kInformatisation, "", kExample},
        .command = "negotiate",
        .about = "Send a negotiation message; start with a REQUEST, --reference and --price",
        .about_zh = "发送协商消息；以带 --reference 与 --price 的 REQUEST 发起",
        .fields = {
            {"negotiation", "negotiation", K::kText, kMay,
             "Negotiation id, from the receipt of the REQUEST", "协商编号，见 REQUEST 的回执"},
            {"listing", "listing", K::kText, kMust, "Listing id", "挂牌编号"},
            {"message", "message", K::kText, kMust, "Kind of message", "消息"},
            {"price", "price", K::kMoney, kMay, "With REQUEST and OFFER",
             "随 REQUEST 与 OFFER 给出"},
            {"reason", "reason", K::kText, kMay, "With TERMINATE", "随 TERMINATE 给出"},
            {"reference", "reference", K::kText, kMay, "With the first REQUEST, unique per sender",
             "随首个 REQUEST 给出，发送方内唯一"}}};
}

// `sanquan offer` signs it.
OperationEntry make_private_offer() {
    constexpr auto kExample = R"({
        "reference": "offer-1", "listing": "LISTING", "buyer": "X-INFORMATISATION-AUTHORITY",
        "price": {"currency": "CNY", "amount": "9000"}, "valid_until_ms": "+14d"})";
    return {.sample = {"make_private_offer", kPlatform, "", kExample},
            .fields = {{"to", "buyer", K::kOrganisation}}};
}

}  // namespace

OperationGroup market() {
    return {"market",
            "Search what is for sale, manage listings and negotiate",
            "搜索在售数据、管理挂牌与协商",
            {create_listing(), change_listing(), negotiate(), make_private_offer()}};
}

}  // namespace sanquan::cli::groups
