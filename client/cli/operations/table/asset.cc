// The operations of `sanquan asset`, each with its flags, help and example.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

OperationEntry register_asset() {
    constexpr auto kExample = R"({
        "dataset": {"identifier": "air-2024", "catalogue": "city-open-data",
                    "title": {"en": "Air quality 2024"}, "publisher": "City environment bureau",
                    "real_time": true, "media_type": "text/csv", "access": "PUBLIC"},
        "owners": [{"organisation": "X-SECTOR-AUTHORITY", "basis_points": 10000}],
        "sector": "S01", "region": "530000", "level": "GENERAL", "source_class": "PUBLIC_DATA",
        "content": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "responsible_officer": "X-SECTOR-AUTHORITY"})";
    return {.sample = {"register_asset", kSector, "", kExample},
            .command = "register",
            .about = "Register a data asset",
            .about_zh = "登记数据资产",
            .fields = {
                {"identifier", "dataset.identifier", K::kText, kMust,
                 "Dataset identifier, unique in its catalogue", "目录内唯一编号"},
                {"catalogue", "dataset.catalogue", K::kText, kMust, "Name of the catalogue",
                 "目录名称"},
                {"title-zh", "dataset.title.zh", K::kText, kMay,
                 "Title in Chinese (required without --title-en)",
                 "中文标题；与 --title-en 至少填写一项"},
                {"title-en", "dataset.title.en", K::kText, kMay, "Title in English", "英文标题"},
                {"publisher", "dataset.publisher", K::kText, kMust, "Who publishes it", "发布方"},
                {"media-type", "dataset.media_type", K::kText, kMust, "IANA media type",
                 "媒体类型（IANA）"},
                {"access", "dataset.access", K::kText, kMust, "Who may see it", "开放程度"},
                {"owner", "owners", K::kShares, kMust, "ORG:BASIS_POINTS, summing to 10000",
                 "机构:万分比，合计 10000"},
                {"sector", "sector", K::kSector, kMust, "Code or name, such as S01 or Tourism",
                 "行业代码或名称，如 S01 或 旅游"},
                {"region", "region", K::kRegion, kMust,
                 "GB/T 2260 code or name, such as 530000 or 云南省",
                 "行政区划代码（GB/T 2260）或名称，如 530000 或 云南省"},
                {"level", "level", K::kText, kMust, "Protection level (GB/T 43697-2024)",
                 "保护级别（GB/T 43697-2024）"},
                {"source-class", "source_class", K::kText, kMust, "Where the data comes from",
                 "数据来源类别"},
                {"keyword", "dataset.keywords", K::kTexts, kMay,
                 "Keywords; label:CODE, class:CODE and schema:CODE come from code lists",
                 "关键词；label:代码、class:代码、schema:代码 取自代码表"},
                {"real-time", "dataset.real_time", K::kFlag, kMay,
                 "Live data, delivered in batches (see `trade collect`)",
                 "实时数据，分批交付（见 `trade collect`）"},
                {"content", "content", K::kContent, kMay,
                 "Fingerprint that deliveries must match, hexadecimal",
                 "数据指纹，交付内容须与之一致，十六进制"},
                {"officer", "responsible_officer", K::kOrganisation, kMay,
                 "Party responsible for security; required before trading",
                 "安全责任方；交易前必须指定"}}};
}

OperationEntry object_to_asset() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "reason": "holds data of ours",
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {.sample = {"object_to_asset", kPlatform, "", kExample},
            .command = "object",
            .about = "Object during the notice period",
            .about_zh = "公示期内提出异议",
            .fields = {kAsset, kReason, kEvidence}};
}

OperationEntry resolve_objection() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "objector": "X-PLATFORM-COMPANY",
        "reason": "the bureau owns the data"})";
    return {.sample = {"resolve_objection", kInformatisation, "", kExample},
            .command = "resolve-objection",
            .about = "Authority: decide an objection, or an appeal against such a decision",
            .about_zh = "主管部门：裁定异议，或裁定对该裁定的申诉",
            .fields = {kAsset,
                       {"objector", "objector", K::kOrganisation, kMust, "Who objected", "异议方"},
                       {"upheld", "upheld", K::kFlag, kMay,
                        "Uphold the objection (default: dismiss it)", "异议成立；省略则为驳回"},
                       kReason}};
}

OperationEntry appeal_objection() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "objector": "X-PLATFORM-COMPANY",
        "reason": "the contract shows that the data is ours",
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {.sample = {"appeal_objection", kPlatform, "", kExample},
            .command = "appeal-objection",
            .about =
                "Appeal a decision once: as an owner if the objection was upheld, otherwise as the "
                "objector",
            .about_zh = "提出申诉（限一次）：异议成立的由所有权人提出，被驳回的由异议方提出",
            .fields = {kAsset,
                       {"objector", "objector", K::kOrganisation, kMust, "Who objected", "异议方"},
                       {"product", "product", K::kText, kMay,
                        "Your product of this asset, if you appeal as its owner",
                        "以衍生产品所有权人身份申诉时，该产品的资产编码"},
                       kReason,
                       kEvidence}};
}

OperationEntry certify_asset() {
    constexpr auto kExample = R"({"asset": "530000S0100000001S"})";
    return {.sample = {"certify_asset", kInformatisation, "", kExample},
            .command = "certify",
            .about = "Certify after the notice period",
            .about_zh = "公示期满后确权",
            .fields = {kAsset}};
}

OperationEntry review_grading() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "level": "GENERAL",
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"})";
    return {.sample = {"review_grading", kInformatisation, "", kExample},
            .command = "grade",
            .about = "Review the level of an asset",
            .about_zh = "评审资产级别",
            .fields = {kAsset,
                       {"level", "level", K::kText, kMust, "The reviewed level", "评审后的级别"},
                       {"evidence", "evidence", K::kText, kMust,
                        "SHA-256 (SM suite: SM3) of the evidence, hexadecimal",
                        "评审材料的 SHA-256（国密套件为 SM3），十六进制"},
                       {"reason", "reason", K::kText, kMay,
                        "Reason; required when lowering the level", "降级时必须给出原因"}}};
}

OperationEntry record_review() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "kind": "SECRECY", "passed": true,
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "valid_until_ms": "+365d"})";
    return {.sample = {"record_review", kSecrecy, "", kExample},
            .command = "review",
            .about = "Record a review: give --passed, or --reason if the asset failed",
            .about_zh = "记录审查结果：--passed 通过；未通过须指定 --reason",
            .fields = {kAsset,
                       {"kind", "kind", K::kText, kMust, "Kind of review", "审查种类"},
                       {"passed", "passed", K::kFlag, kMay, "The asset passed (default: failed)",
                        "通过；省略则为未通过"},
                       {"evidence", "evidence", K::kText, kMust,
                        "SHA-256 (SM suite: SM3) of the report, hexadecimal",
                        "审查报告的 SHA-256（国密套件为 SM3），十六进制"},
                       {"until", "valid_until_ms", K::kTime, kMust, "When the review expires",
                        "有效期截止"},
                       {"sector", "sector", K::kSector, kMay,
                        "For SECTOR_REVIEW: the sector that the reviewer represents",
                        "行业审查（SECTOR_REVIEW）：代表的行业"},
                       {"reason", "reason", K::kText, kMay, "Reason; required if the asset failed",
                        "未通过时必须给出原因"}}};
}

OperationEntry amend_asset() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "responsible_officer": "X-SECTOR-AUTHORITY"})";
    return {.sample = {"amend_asset", kSector, "", kExample},
            .command = "amend",
            .about = "Owners: add the officer or content that the registration left out",
            .about_zh = "所有权人：补充登记时未填的安全责任方或数据指纹",
            .fields = {kAsset,
                       {"officer", "responsible_officer", K::kOrganisation, kMay,
                        "Party responsible for security; must cosign", "安全责任方，须共同签名"},
                       {"content", "content", K::kContent, kMay,
                        "Fingerprint that deliveries must match, hexadecimal; can be set only once",
                        "数据指纹，交付内容须与之一致，十六进制；仅可补充一次"}}};
}

OperationEntry change_asset_status() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "change": "SUSPEND", "reason": "the source is corrected"})";
    return {
        .sample = {"change_asset_status", kInformatisation, "", kExample},
        .command = "change-status",
        .about = "Suspend, resume, cancel or refuse an asset",
        .about_zh = "暂停、恢复、注销资产或拒绝登记",
        .fields = {
            kAsset,
            {"change", "change", K::kText, kMust, "Change to make", "变更"},
            kReason,
            {"evidence", "evidence", K::kText, kMay,
             "SHA-256 (SM suite: SM3) of the grounds, in hex; a network may require it to cancel",
             "依据材料的 SHA-256（国密套件为 SM3）（十六进制）；网络可要求注销时必须提供"}}};
}

OperationEntry license_asset() {
    constexpr auto kExample = R"({"asset": "530000S0100000001S", "grant": "GRANT"})";
    return {.sample = {"license_asset", kPlatform, "", kExample},
            .command = "license",
            .about = "Stage 1: record that every owner has licensed the asset",
            .about_zh = "第一阶段：取得全部所有权人的销售授权",
            .fields = {kAsset,
                       {"grant", "grant", K::kText, kMust, "Operation-management grant",
                        "经营管理权授权编号"}}};
}

OperationEntry declare_stage_not_needed() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "stage": "AGGREGATED", "reason": "one source only"})";
    return {.sample = {"declare_stage_not_needed", kPlatform, "", kExample},
            .command = "skip-stage",
            .about = "Declare that aggregation or processing is not needed",
            .about_zh = "声明无需数据合并或数据处理",
            .fields = {kAsset,
                       {"stage", "stage", K::kText, kMust, "AGGREGATED or PROCESSED",
                        "阶段：AGGREGATED 或 PROCESSED"},
                       kReason}};
}

OperationEntry aggregate_assets() {
    constexpr auto kExample = R"({
        "output": {
            "dataset": {"identifier": "air-and-water-2024", "catalogue": "platform",
                        "title": {"en": "Air and water quality 2024"},
                        "publisher": "Industry platform company", "media_type": "text/csv",
                        "access": "PUBLIC"},
            "owners": [{"organisation": "X-SECTOR-AUTHORITY", "basis_points": 10000}],
            "sector": "S01", "region": "530000", "level": "GENERAL",
            "source_class": "PUBLIC_DATA",
            "content": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
            "responsible_officer": "X-SECTOR-AUTHORITY"},
        "inputs": [{"asset": "530000S0100000001S", "grant": "GRANT"},
                   {"asset": "530000S0100000002Q", "grant": "SECOND-GRANT"}]})";
    return {.sample = {"aggregate_assets", kPlatform, "X-SECTOR-AUTHORITY", kExample}};
}

OperationEntry process_asset() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "grant": "GRANT",
        "steps": [{
            "kind": "STEP_TRANSFORMATION", "tool": "pandas", "tool_version": "1.5.3",
            "input": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
            "output": "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752",
            "operator": "X-PLATFORM-COMPANY", "standard": "GBT-36344-2018"}]})";
    return {.sample = {"process_asset", kPlatform, "", kExample}};
}

OperationEntry revise_dataset() {
    constexpr auto kExample = R"({"asset": "530000S0100000001S",
        "dataset": {"title": {"en": "Hourly air quality 2024"}}, "reason": "clearer title"})";
    return {
        .sample = {"revise_dataset", kSector, "", kExample},
        .command = "revise",
        .about = "Correct a catalogue entry; what you leave out stays as it is",
        .about_zh = "修订目录信息；未填写的项目保持不变",
        .fields = {
            kAsset,
            {"title-zh", "dataset.title.zh", K::kText, kMay, "Title in Chinese", "中文标题"},
            {"title-en", "dataset.title.en", K::kText, kMay, "Title in English", "英文标题"},
            {"description-zh", "details.description.zh", K::kText, kMay, "Description in Chinese",
             "中文简介"},
            {"description-en", "details.description.en", K::kText, kMay, "Description in English",
             "英文简介"},
            {"publisher", "dataset.publisher", K::kText, kMay, "Who publishes it", "发布方"},
            {"licence", "dataset.license", K::kText, kMay, "The licence, as published",
             "许可协议（按发布原文）"},
            {"media-type", "dataset.media_type", K::kText, kMay, "Media type, such as text/csv",
             "媒体类型，如 text/csv"},
            {"landing-page", "dataset.landing_page", K::kText, kMay,
             "Address of the dataset's web page", "数据集的网页地址"},
            {"issued", "dataset.issued", K::kText, kMay, "Date of publication, such as 2024-01-31",
             "发布日期，如 2024-01-31"},
            {"modified", "dataset.modified", K::kText, kMay, "Date of the last change to the data",
             "数据的最近更新日期"},
            {"keyword", "dataset.keywords", K::kTexts, kMay, "Keywords; name all of them each time",
             "关键词；每次须全部列出"},
            {"access", "dataset.access", K::kText, kMay,
             "Who may see it; wider access reopens the reviews", "开放程度；扩大开放后须重新审查"},
            {"source-class", "source_class", K::kText, kMay,
             "Where the data comes from; an authority may need to cosign",
             "数据来源类别；可能须主管部门共同签名"},
            {"gone", "gone", K::kFlag, kMay, "Its catalogue no longer lists it",
             "已从来源目录撤下"},
            {"restored", "restored", K::kFlag, kMay, "Its catalogue lists it again",
             "已重新列入来源目录"},
            kReason}};
}

OperationEntry separate_asset() {
    constexpr auto kExample = R"({"asset": "530000S0100000001S", "owner": "X-SECTOR-AUTHORITY",
        "evidence": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "reason": "filed under a namesake"})";
    return {
        .sample = {"separate_asset", kInformatisation, "", kExample},
        .command = "separate",
        .about = "Registering authority: move an imported asset to its real publisher",
        .about_zh = "登记部门：将导入时归错的资产更正到实际发布方名下",
        .fields = {kAsset,
                   {"owner", "owner", K::kOrganisation, kMust, "The real publisher", "实际发布方"},
                   kEvidence,
                   kReason}};
}

OperationEntry set_channel() {
    constexpr auto kExample = R"({"asset": "530000S0100000001S", "channel": "CHANNEL_OPEN"})";
    return {.sample = {"set_channel", kSector, "", kExample},
            .command = "channel",
            .about = "Owners and authority: trade, exchange, share or open an asset",
            .about_zh = "所有权人会同主管部门：确定资产用于交易、交换、共享或开放",
            .fields = {
                kAsset,
                {"channel", "channel", K::kText, kMust, "How the asset may circulate", "流通渠道"},
                {"body", "bodies", K::kSigners, kMay,
                 "Authorised body of CHANNEL_SHARE; name all of them each time",
                 "CHANNEL_SHARE 的共享单位；每次须列出全部单位"}}};
}

}  // namespace

OperationGroup asset() {
    return {"asset",
            "Register, review and inspect data assets",
            "数据资产：登记、审查、查询",
            {register_asset(), object_to_asset(), resolve_objection(), appeal_objection(),
             certify_asset(), review_grading(), record_review(), amend_asset(),
             change_asset_status(), license_asset(), declare_stage_not_needed(), aggregate_assets(),
             process_asset(), set_channel(), revise_dataset(), separate_asset()}};
}

}  // namespace sanquan::cli::groups
