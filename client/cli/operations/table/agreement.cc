// The operations of `sanquan agreement`, each with its flags, help and example.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

constexpr FieldFlag kAgreement = {"agreement", "agreement",    K::kText,
                                  kMust,       "Agreement id", "协议编号"};

OperationEntry propose_agreement() {
    constexpr auto kExample = R"({
        "reference": "agreement-1", "to": "X-INFORMATISATION-AUTHORITY",
        "legs": [{"kind": "LICENCE_LEG", "listing": "LISTING"},
                 {"kind": "REVENUE_LEG", "listing": "LISTING", "basis_points": 2000}],
        "purpose": "research", "expires_ms": "+7d", "notice_ms": "604800000"})";
    return {
        .sample = {"propose_agreement", kPlatform, "", kExample},
        .command = "propose",
        .about = "Offer legs that settle together when the other party signs",
        .about_zh = "发出要约；对方签署后，各项给付一并结算",
        .fields = {
            kReference,
            {"to", "to", K::kOrganisation, kMust, "The other party", "对方机构"},
            {"leg", "legs", K::kLegs, kMust,
             "licence:LISTING[:DIGEST], money:LISTING:99.00:CNY or revenue:LISTING:BASIS_POINTS",
             "给付：licence:挂牌编号[:内容指纹]、money:挂牌编号:99.00:CNY 或 "
             "revenue:挂牌编号:万分比"},
            {"purpose", "purpose", K::kText, kMust, "Intended use of the data", "用途"},
            {"expires", "expires_ms", K::kTime, kMay, "End of the offer", "要约截止时间", "+7d"},
            {"notice", "notice_ms", K::kDuration, kMay,
             "Lets either party end the agreement with this notice, such as 30d",
             "任一方提前此期限通知即可解除协议，如 30d"}}};
}

OperationEntry sign_agreement() {
    return {.sample = {"sign_agreement", kInformatisation, "", R"({"agreement": "AGREEMENT-ID"})"},
            .command = "sign",
            .about = "Accept an offer and its data; all legs settle at once, or none does",
            .about_zh = "签署协议并确认验收；各项给付同时结算，否则均不生效",
            .fields = {kAgreement}};
}

OperationEntry change_agreement() {
    constexpr auto kExample = R"({
        "agreement": "AGREEMENT-ID", "change": "GIVE_NOTICE", "reason": "the project has ended"})";
    return {.sample = {"change_agreement", kPlatform, "", kExample},
            .command = "change",
            .about = "Withdraw, suspend, resume or end an agreement, or deal with a breach",
            .about_zh = "撤回、中止、恢复或终止协议，或处理违约",
            .fields = {kAgreement,
                       {"change", "change", K::kText, kMust,
                        "Change to make; both parties sign to suspend, complete or retire",
                        "变更；中止、确认履行完毕和协商解除须双方签署"},
                       kReason,
                       {"evidence", "evidence", K::kText, kMay,
                        "SHA-256 (SM suite: SM3) of the evidence, to claim a breach or to revoke",
                        "证据的 SHA-256（国密套件为 SM3）；主张违约或撤销时必填"},
                       {"accused", "accused", K::kOrganisation, kMay,
                        "The party whose breach is upheld or dismissed",
                        "被指违约的一方；裁定违约时必填"}}};
}

OperationEntry share_revenue() {
    constexpr auto kExample = R"({
        "agreement": "AGREEMENT-ID", "reference": "quarter-1",
        "revenue": {"currency": "CNY", "amount": "5000"},
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {
        .sample = {"share_revenue", kInformatisation, "", kExample},
        .command = "share-revenue",
        .about = "Declare the revenue of a cooperation and pay the agreed share",
        .about_zh = "申报合作收益，并按约定比例支付分成",
        .fields = {kAgreement,
                   kReference,
                   {"revenue", "revenue", K::kMoney, kMust,
                    "All that you earned since your last declaration", "上次申报以来的全部收益"},
                   kEvidence}};
}

OperationEntry make_counter_entry() {
    constexpr auto kExample = R"({
        "agreement": "AGREEMENT-ID", "reference": "return-1", "to": "X-INFORMATISATION-AUTHORITY",
        "money": {"currency": "CNY", "amount": "100"}, "reason": "revenue was counted twice"})";
    return {.sample = {"make_counter_entry", kPlatform, "", kExample},
            .command = "counter-entry",
            .about = "Return money that you received under an agreement",
            .about_zh = "冲正：退回依协议收取的款项",
            .fields = {kAgreement,
                       kReference,
                       {"to", "to", K::kOrganisation, kMust, "The party that paid", "原付款方"},
                       {"money", "money", K::kMoney, kMust, "Amount to return", "退回金额"},
                       kReason}};
}

}  // namespace

OperationGroup agreement() {
    return {"agreement",
            "Data for data, cooperation and other agreements",
            "数据交换、合作及其他协议",
            {propose_agreement(), sign_agreement(), change_agreement(), share_revenue(),
             make_counter_entry()}};
}

}  // namespace sanquan::cli::groups
