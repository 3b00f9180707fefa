// The operations of `sanquan tender`, each with its flags, help and example.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

constexpr FieldFlag kTenderFlag = {"tender",    "tender",   K::kText, kMust,
                                   "Tender id", "招标编号", "",       /*positional=*/true};

OperationEntry open_tender() {
    constexpr auto kExample = R"({
        "reference": "tender-1", "sector": "S02", "title": {"en": "Operation of sector S02"},
        "bids_open_ms": "+30d", "bids_close_ms": "+45d", "reveal_ends_ms": "+60d",
        "franchise_term_ms": "94608000000", "exclusive": true})";
    return {
        .sample = {"open_tender", kSector, "", kExample},
        .command = "open",
        .about = "Sector authority: open a tender for the franchise of a sector",
        .about_zh = "行业主管部门：发布行业特许经营招标",
        .fields = {kReference,
                   {"sector", "sector", K::kSector, kMust, "Code or name, such as S01 or Tourism",
                    "行业代码或名称，如 S01 或 旅游"},
                   {"title-zh", "title.zh", K::kText, kMay,
                    "Title in Chinese (required without --title-en)",
                    "中文标题；与 --title-en 至少填写一项"},
                   {"title-en", "title.en", K::kText, kMay, "Title in English", "英文标题"},
                   {"source", "source", K::kText, kMay, "Where it was published", "公告来源"},
                   {"bids-open", "bids_open_ms", K::kTime, kMust,
                    "When bidding opens, after the notice period, such as +30d",
                    "公示后开始投标，如 +30d"},
                   {"bids-close", "bids_close_ms", K::kTime, kMust,
                    "When bidding closes, such as +45d", "截止投标，如 +45d"},
                   {"reveal-ends", "reveal_ends_ms", K::kTime, kMust,
                    "Deadline to reveal bids, such as +60d", "开标截止，如 +60d"},
                   {"term", "franchise_term_ms", K::kDuration, kMust,
                    "Term of the franchise, such as 3y or 30d, or milliseconds",
                    "特许经营期限，如 3y、30d，或毫秒数", "", /*positional=*/false, "franchise-ms"},
                   {"exclusive", "exclusive", K::kFlag, kMay, "Make the franchise exclusive",
                    "独家经营"}}};
}

OperationEntry submit_bid() {
    constexpr auto kExample = R"({
        "tender": "TENDER",
        "commitment": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {.sample = {"submit_bid", kPlatform, "", kExample},
            .about = "Submit a sealed bid",
            .about_zh = "提交密封投标"};
}

OperationEntry reveal_bid() {
    constexpr auto kExample = R"({
        "tender": "TENDER", "price": {"currency": "CNY", "amount": "990000"},
        "proposal": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "salt": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752"})";
    return {.sample = {"reveal_bid", kPlatform, "", kExample},
            .about = "Reveal your sealed bid",
            .about_zh = "公开报价（开标）"};
}

OperationEntry award_tender() {
    constexpr auto kExample = R"({
        "tender": "TENDER", "winner": "X-PLATFORM-COMPANY", "reason": "the lowest price"})";
    return {
        .sample = {"award_tender", kSector, "", kExample},
        .command = "award",
        .about = "Award the tender and its franchise",
        .about_zh = "定标并授予特许经营权",
        .fields = {kTenderFlag,
                   {"winner", "winner", K::kOrganisation, kMust,
                    "Winning bidder; its bid must have been revealed", "中标方（须已公开报价）"},
                   kReason}};
}

OperationEntry cancel_tender() {
    constexpr auto kExample = R"({"tender": "TENDER", "reason": "the terms change"})";
    return {.sample = {"cancel_tender", kSector, "", kExample},
            .command = "cancel",
            .about = "End a tender without an award",
            .about_zh = "取消招标",
            .fields = {kTenderFlag, kReason}};
}

}  // namespace

OperationGroup tender() {
    return {"tender",
            "Tenders, sealed bids, awards, the end of a franchise",
            "招标、密封投标、定标、终止特许经营",
            {open_tender(), submit_bid(), reveal_bid(), award_tender(), cancel_tender()}};
}

}  // namespace sanquan::cli::groups
