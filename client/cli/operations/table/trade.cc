// The operations of `sanquan trade`, each with its flags, help and example.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

constexpr FieldFlag kOrder = {"order", "order", K::kText, kMust, "Order id", "订单编号"};

OperationEntry place_order() {
    constexpr auto kExample = R"({
        "client_reference": "order-1", "listing": "LISTING",
        "price": {"currency": "CNY", "amount": "9900"}, "delivery_deadline_ms": "+1d",
        "acceptance_deadline_ms": "+2d", "purpose": "research"})";
    return {
        .sample = {"place_order", kInformatisation, "", kExample},
        .command = "order",
        .about = "Order at the listed or negotiated price; the money goes into escrow",
        .about_zh = "按挂牌价或协商价下单；资金进入托管",
        .fields = {
            {"reference", "client_reference", K::kText, kMust,
             "Your own reference, unique for the lifetime of the order", "订单存续期内唯一编号"},
            {"listing", "listing", K::kText, kMust, "Listing id", "挂牌编号"},
            {"negotiation", "negotiation", K::kText, kMay, "Id of a finalized negotiation",
             "已达成的协商编号"},
            {"renews", "renews", K::kText, kMay,
             "Your settled order whose licence this one continues", "本订单所续订的已结算订单"},
            {"price", "price", K::kMoney, kMay, "Price; none in AUTHORISE_MODE",
             "价格；AUTHORISE_MODE 下省略"},
            {"deliver-by", "delivery_deadline_ms", K::kTime, kMust,
             "Delivery deadline, such as +1d", "交付期限，如 +1d"},
            {"accept-by", "acceptance_deadline_ms", K::kTime, kMust,
             "Acceptance deadline, such as +2d", "验收期限，如 +2d"},
            {"purpose", "purpose", K::kText, kMust, "Intended use of the data", "用途"},
            {"sealed-content", "sealed_content", K::kText, kMay,
             "Fingerprint to deliver sealed. An undecided complaint then pays the seller",
             "要求密封交付的内容指纹；此时投诉逾期未裁定的，价款归卖方"}}};
}

OperationEntry record_collection() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S",
        "content": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752"})";
    return {.sample = {"record_collection", kSector, "", kExample},
            .command = "collect",
            .about = "Owners: record a batch of live data for delivery",
            .about_zh = "所有权人：记录一批可供交付的实时数据",
            .fields = {kAsset,
                       {"content", "content", K::kContent, kMust,
                        "SHA-256 (SM suite: SM3) of the batch, hexadecimal; or use --file",
                        "该批数据的 SHA-256（国密套件为 SM3），十六进制；也可改用 --file"}}};
}

OperationEntry deliver() {
    constexpr auto kExample = R"({
        "order": "ORDER",
        "delivered": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752"})";
    return {.sample = {"deliver", kPlatform, "", kExample},
            .command = "deliver",
            .about = "Seller: record delivery of the data",
            .about_zh = "卖方：数据已交付",
            .fields = {kOrder,
                       {"delivered", "delivered", K::kContent, kMust,
                        "SHA-256 (SM suite: SM3) of the data, hexadecimal; or use --file",
                        "交付内容的 SHA-256（国密套件为 SM3），十六进制；也可改用 --file"}}};
}

constexpr FieldFlag kSealedOrder = {
    "order", "order", K::kText, kMust, "Id of a sealed order", "密封交付订单的编号"};
constexpr FieldFlag kCopyRoot = {"root",
                                 "root",
                                 K::kText,
                                 kMust,
                                 "Root of the sealed copy, hexadecimal",
                                 "加密副本的默克尔根，十六进制"};
constexpr FieldFlag kCopyLength = {
    "length", "length", K::kText, kMust, "Bytes of the salt and the file", "盐值与文件的总字节数"};

OperationEntry confirm_copy() {
    constexpr auto kExample = R"({
        "order": "ORDER", "length": "4",
        "root": "c12eab030bb58b6817f55830dabade67d665f2db01e3f21d68c99934a4030ed1"})";
    return {.sample = {"confirm_copy", kInformatisation, "", kExample},
            .command = "confirm-copy",
            .about = "Buyer: confirm a sealed copy, as `sanquan buy` does",
            .about_zh = "买方：确认加密副本（`sanquan buy` 会自动完成）",
            .fields = {kSealedOrder, kCopyRoot, kCopyLength}};
}

OperationEntry release_key() {
    constexpr auto kExample = R"({
        "order": "ORDER", "length": "4",
        "root": "c12eab030bb58b6817f55830dabade67d665f2db01e3f21d68c99934a4030ed1",
        "key": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752"})";
    return {.sample = {"release_key", kPlatform, "", kExample},
            .command = "release-key",
            .about = "Seller: release a sealed copy's key, as `sanquan serve` does",
            .about_zh = "卖方：公布加密副本的密钥（`sanquan serve` 会自动完成）",
            .fields = {kSealedOrder,
                       kCopyRoot,
                       kCopyLength,
                       {"copy-key", "key", K::kText, kMust,
                        "The copy's key, hexadecimal. The node sees it even if it refuses",
                        "副本的密钥，十六进制；即使被拒绝，节点也能看到"}}};
}

OperationEntry prove_bad_chunk() {
    constexpr auto kExample = R"({"order": "ORDER", "index": "0", "piece": "74657374"})";
    return {
        .sample = {"prove_bad_chunk", kInformatisation, "", kExample},
        .command = "prove-bad-chunk",
        .about = "Buyer: prove that a sealed copy is wrong, as `sanquan buy` does",
        .about_zh = "买方：举证加密副本内容不符（`sanquan buy` 会自动完成）",
        .fields = {kSealedOrder,
                   {"index", "index", K::kText, kMust, "Number of the chunk, from 0",
                    "数据块的序号，从 0 起"},
                   {"piece", "piece", K::kText, kMay, "The sealed chunk and its state, hexadecimal",
                    "加密的数据块及其哈希状态，十六进制"},
                   {"path", "path", K::kTexts, kMay, "Hashes from its leaf to the root",
                    "从该叶节点到根的哈希"},
                   {"previous-leaf", "previous_leaf", K::kText, kMay,
                    "The leaf before it, hexadecimal", "前一叶节点，十六进制"},
                   {"previous-path", "previous_path", K::kTexts, kMay,
                    "Hashes from that leaf to the root", "从前一叶节点到根的哈希"}}};
}

OperationEntry accept_delivery() {
    constexpr auto kExample = R"({
        "order": "ORDER",
        "received": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752"})";
    return {.sample = {"accept_delivery", kInformatisation, "", kExample},
            .command = "accept",
            .about = "Buyer: confirm that the data arrived intact",
            .about_zh = "买方：验收，确认数据完整无误",
            .fields = {kOrder,
                       {"received", "received", K::kContent, kMust,
                        "SHA-256 (SM suite: SM3) of the data, hexadecimal; or use --file",
                        "收到内容的 SHA-256（国密套件为 SM3），十六进制；也可改用 --file"}}};
}

OperationEntry complain() {
    constexpr auto kExample = R"({
        "order": "ORDER", "reason": "half of the rows are missing",
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {
        .sample = {"complain", kInformatisation, "", kExample},
        .command = "complain",
        .about = "Buyer: complain about a delivery, or about the rest of a deposit",
        .about_zh = "买方：就交付或预付款余额提出投诉",
        .fields = {kOrder,
                   {"reason", "reason", K::kText, kMust, "Reason for the complaint", "投诉内容"},
                   kEvidence}};
}

OperationEntry resolve_complaint() {
    constexpr auto kExample = R"({
        "order": "ORDER", "refund": true, "reason": "the buyer is right"})";
    return {.sample = {"resolve_complaint", kExchange, "", kExample},
            .command = "resolve-complaint",
            .about = "Exchange or stand-in: decide a complaint. Seller: agree with it",
            .about_zh = "交易中心或代行的监管方：裁定投诉；卖方：认可投诉",
            .fields = {kOrder,
                       {"refund", "refund", K::kFlag, kMay,
                        "Refund the buyer (default: the order continues)", "退款；省略则订单继续"},
                       kReason}};
}

OperationEntry withdraw_complaint() {
    constexpr auto kExample = R"({"order": "ORDER"})";
    return {.sample = {"withdraw_complaint", kInformatisation, "", kExample},
            .command = "withdraw-complaint",
            .about = "Buyer: withdraw a complaint; this accepts a delivery, or lets calls go on",
            .about_zh = "买方：撤回投诉；交付视为已验收，调用则恢复",
            .fields = {kOrder}};
}

OperationEntry refer_complaint() {
    constexpr auto kExample = R"({"order": "ORDER", "reason": "the exchange does not answer"})";
    return {
        .sample = {"refer_complaint", kPlatform, "", kExample},
        .command = "refer-complaint",
        .about = "Take an undecided complaint to a stand-in; no deadline then decides against you",
        .about_zh = "将未决投诉提请监管方处理；此后本方不因逾期无人裁定而承担不利结果",
        .fields = {kOrder, kReason}};
}

OperationEntry settle_deposit() {
    constexpr auto kExample = R"({"order": "ORDER"})";
    return {
        .sample = {"settle_deposit", kPlatform, "", kExample},
        .command = "settle-deposit",
        .about = "Pay out or refund the rest of a package or entry fee, after its term or a ruling",
        .about_zh = "期满或裁定后，支付或退还套餐、开通费的预付款余额",
        .fields = {kOrder}};
}

OperationEntry settle_order() {
    constexpr auto kExample = R"({"order": "ORDER"})";
    return {.sample = {"settle_order", kExchange, "", kExample},
            .command = "settle",
            .about = "Split and pay out the escrow",
            .about_zh = "按比例分配并支付托管资金",
            .fields = {kOrder}};
}

OperationEntry cancel_order() {
    constexpr auto kExample = R"({"order": "ORDER", "reason": "ordered twice"})";
    return {.sample = {"cancel_order", kInformatisation, "", kExample},
            .command = "cancel",
            .about = "Cancel an order and refund the escrow",
            .about_zh = "取消订单并退回托管资金",
            .fields = {kOrder, {"reason", "reason", K::kText, kMay, "Reason", "原因"}}};
}

OperationEntry record_application() {
    constexpr auto kExample = R"({
        "order": "ORDER", "title": {"en": "Clean air report"}, "purpose": "research",
        "output": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752",
        "published": true})";
    return {.sample = {"record_application", kInformatisation, "", kExample},
            .command = "application",
            .about = "Buyer: record what was built with the data",
            .about_zh = "买方：记录数据的应用",
            .fields = {kOrder,
                       {"title-zh", "title.zh", K::kText, kMay,
                        "Title in Chinese (required without --title-en)",
                        "中文标题；与 --title-en 至少填写一项"},
                       {"title-en", "title.en", K::kText, kMay, "Title in English", "英文标题"},
                       {"purpose", "purpose", K::kText, kMust, "The order's purpose", "订单的用途"},
                       {"output", "output", K::kText, kMust,
                        "SHA-256 (SM suite: SM3) of what was built, hexadecimal",
                        "成果的 SHA-256（国密套件为 SM3），十六进制"},
                       {"published", "published", K::kFlag, kMay, "The result was published",
                        "已公开发布"}}};
}

OperationEntry issue_voucher() {
    constexpr auto kExample = R"({"order": "ORDER"})";
    return {.sample = {"issue_voucher", kExchange, "", kExample},
            .command = "voucher",
            .about = "Exchange: issue the voucher of a settled order",
            .about_zh = "交易中心：为已结算的订单签发凭证",
            .fields = {kOrder}};
}

constexpr FieldFlag kSeenContent = {
    "content",
    "content",
    K::kText,
    kMay,
    "Content that the buyer saw in `asset sale` (default: as it is now)",
    "买方在 `asset sale` 中所见的内容指纹（默认以当前为准）"};
constexpr FieldFlag kSeenGrants = {
    "grants",
    "grants",
    K::kText,
    kMay,
    "Digest of the grants that the buyer saw there (default: as they are now)",
    "买方所见的授权状况指纹（默认以当前为准）"};

OperationEntry trade_ownership() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "seller": "X-SECTOR-AUTHORITY",
        "buyer": "X-INFORMATISATION-AUTHORITY",
        "price": {"currency": "CNY", "amount": "9900"}, "client_reference": "sale-1"})";
    return {.sample = {"trade_ownership", kSector, "X-INFORMATISATION-AUTHORITY", kExample},
            .command = "ownership",
            .about = "Sell the ownership of an asset at once, without its data",
            .about_zh = "即时出售资产所有权，不含数据交付",
            .fields = {
                kAsset,
                {"seller", "seller", K::kOrganisation, kMust,
                 "Current owner (signs, or has granted a mandate)", "现所有权人（签名或已委托）"},
                {"buyer", "buyer", K::kOrganisation, kMust,
                 "New owner (signs, or has granted a mandate)", "新所有权人（签名或已委托）"},
                kSeenContent,
                kSeenGrants,
                {"price", "price", K::kMoney, kMust, "Price", "价格"},
                {"reference", "client_reference", K::kText, kMust,
                 "Your own reference, unique per sender", "业务编号，同一发送方不得重复"}}};
}

OperationEntry order_ownership() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "seller": "X-SECTOR-AUTHORITY",
        "buyer": "X-INFORMATISATION-AUTHORITY", "exchange": "X-DATA-EXCHANGE",
        "price": {"currency": "CNY", "amount": "9900"}, "client_reference": "sale-2"})";
    return {
        .sample = {"order_ownership", kSector, "X-INFORMATISATION-AUTHORITY", kExample},
        .command = "order-ownership",
        .about = "Sell an asset with its data, through the escrow; `sanquan buy ORDER` finishes it",
        .about_zh = "连同数据出售资产，价款经托管；买方用 `sanquan buy 订单编号` 完成",
        .fields = {
            kAsset,
            {"seller", "seller", K::kOrganisation, kMust, "Current owner, who delivers (signs)",
             "现所有权人，负责交付（须签名）"},
            {"buyer", "buyer", K::kOrganisation, kMust, "New owner (signs)",
             "新所有权人（须签名）"},
            kSeenContent,
            kSeenGrants,
            {"price", "price", K::kMoney, kMust, "Price", "价格"},
            {"exchange", "exchange", K::kOrganisation, kMust, "The exchange that hears a complaint",
             "受理投诉的交易中心"},
            {"deliver-within", "delivery_ms", K::kDuration, kMay,
             "Time for the delivery, from the last signature (default: 7d)",
             "交付期限，自最后一方签名起算（默认 7d）"},
            {"accept-within", "acceptance_ms", K::kDuration, kMay,
             "Further time to accept or complain (default: 7d)", "此后的验收或投诉期限（默认 7d）"},
            {"split", "fees", K::kShares, kMay,
             "TAX:ORG:BASIS_POINTS, then EXCHANGE_FEE:ORG:BASIS_POINTS; the owners get the rest",
             "依次为 TAX:机构:万分比、EXCHANGE_FEE:机构:万分比；其余归所有权人"},
            {"sealed", "sealed", K::kFlag, kMay,
             "Deliver sealed; a proof discloses 16 KiB of the file",
             "密封交付；举证会披露文件中的 16 KiB 内容"},
            {"reference", "client_reference", K::kText, kMust,
             "Your own reference, unique per sender", "业务编号，同一发送方不得重复"}}};
}

OperationEntry transfer_shares() {
    constexpr auto kExample = R"({
        "company": "X-PLATFORM-COMPANY", "seller": "X-PLATFORM-COMPANY",
        "buyer": "X-INFORMATISATION-AUTHORITY", "basis_points": 2500,
        "price": {"currency": "CNY", "amount": "9900"}, "client_reference": "shares-1"})";
    return {
        .sample = {"transfer_shares", kPlatform, "X-INFORMATISATION-AUTHORITY", kExample},
        .command = "shares",
        .about = "Transfer a share of an asset or a company",
        .about_zh = "转让资产份额或公司股权",
        .fields = {
            {"asset", "asset", K::kText, kMay, "Asset code; the majority of its owners signs too",
             "资产编码；须由多数份额的所有权人会签"},
            {"company", "company", K::kOrganisation, kMay,
             "Company, instead of --asset; it signs too",
             "公司（与 --asset 二选一）；须由该公司会签"},
            {"seller", "seller", K::kOrganisation, kMust,
             "Present holder (signs); a company begins with all of its shares",
             "转让方（须签名）；公司最初持有自身全部股权"},
            {"buyer", "buyer", K::kOrganisation, kMust, "New holder (signs)", "受让方（须签名）"},
            {"basis-points", "basis_points", K::kText, kMust,
             "Part of the whole: 2500 is a quarter", "占整体的万分比：2500 即四分之一"},
            {"price", "price", K::kMoney, kMay, "Money that the buyer pays", "受让方支付的价款"},
            {"licence", "licence.asset", K::kText, kMay,
             "Asset of the buyer that the seller may use in return",
             "受让方许可转让方使用、作为对价的资产"},
            {"licence-until", "licence.valid_until_ms", K::kTime, kMay,
             "End of that licence, such as +365d", "该许可的截止时间，如 +365d"},
            {"constraint", "licence.constraints", K::kConstraints, kMay,
             "Constraint of that licence, as in `right grant`",
             "该许可的限制条件，写法同 `right grant`"},
            {"valuation", "valuation", K::kText, kMay,
             "Id of the statement that values a contribution in kind",
             "作价入股所依据的评估声明编号"},
            {"grants", "grants", K::kText, kMay,
             "Digest of the grants that the buyer saw in `asset sale` (default: as they are now)",
             "受让方在 `asset sale` 中所见的授权状况指纹（默认以当前为准）"},
            {"reference", "client_reference", K::kText, kMust,
             "Your own reference, unique per sender", "业务编号，同一发送方不得重复"}}};
}

// `sanquan refund` signs it.
OperationEntry refund_order() {
    constexpr auto kExample = R"({
        "reference": "refund-1", "order": "ORDER", "money": {"currency": "CNY", "amount": "2000"},
        "reason": "a day was missing"})";
    return {.sample = {"refund_order", kPlatform, "", kExample}};
}

OperationEntry offer_hosting() {
    constexpr auto kExample = R"({
        "address": "hosting.example.org:8443",
        "tls_key": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {.sample = {"offer_hosting", kExchange, "", kExample},
            .command = "offer-hosting",
            .about =
                "Offer to deliver files for sellers that have no server; without options, withdraw "
                "the offer",
            .about_zh = "为没有服务器的卖方开通代存交付；不带选项则停止提供",
            .fields = {
                kServerAddress,
                kServerKey,
                {"sector", "sector", K::kSector, kMay,
                 "For a platform company: the sector of its franchise", "平台公司的特许经营行业"},
                {"portal", "portal", K::kText, kMay, "The https address of your portal",
                 "门户的 https 地址"}}};
}

OperationEntry host_asset() {
    constexpr auto kExample = R"({"asset": "530000S0100000001S", "host": "X-DATA-EXCHANGE"})";
    return {
        .sample = {"host_asset", kPlatform, "", kExample},
        .command = "host-asset",
        .about = "Let an exchange or platform company deliver an asset; it can read the files",
        .about_zh = "委托交易中心或平台公司交付资产（代存方可读取文件）",
        .fields = {kAsset, {"host", "host", K::kOrganisation, kMust, "Who delivers it", "代存方"}}};
}

OperationEntry end_hosting() {
    constexpr auto kExample = R"({"asset": "530000S0100000001S"})";
    return {.sample = {"end_hosting", kPlatform, "", kExample},
            .command = "end-hosting",
            .about = "End the hosting of one asset or of all",
            .about_zh = "结束一项或全部资产的代存",
            .fields = {{"asset", "asset", K::kText, kMay, "Asset code (default: all)",
                        "资产编码（默认全部）"},
                       {"seller", "seller", K::kOrganisation, kMay,
                        "For a host: whose hosting ends", "由代存方填写：结束哪个卖方的代存"}}};
}

}  // namespace

OperationGroup trade() {
    return {"trade",
            "Orders, delivery, settlement, ownership sales",
            "订单、交付、结算、所有权买卖",
            {place_order(),        record_collection(), deliver(),           confirm_copy(),
             release_key(),        prove_bad_chunk(),   accept_delivery(),   complain(),
             withdraw_complaint(), refer_complaint(),   resolve_complaint(), settle_order(),
             settle_deposit(),     cancel_order(),      refund_order(),      record_application(),
             issue_voucher(),      trade_ownership(),   order_ownership(),   transfer_shares(),
             offer_hosting(),      host_asset(),        end_hosting()}};
}

}  // namespace sanquan::cli::groups
