// A case in the words of the office that decides it. The texts have no colours, because they are also kept as evidence.

#include <algorithm>
#include <cctype>
#include <functional>
#include <map>
#include <span>
#include <sstream>
#include <string_view>

#include "client/cli/approve/office_case.h"
#include "client/cli/policy/form_text.h"
#include "client/cli/queries/call_price.h"
#include "client/cli/queries/edition_text.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/visible.h"
#include "client/trade/sell/listing/tariff.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/asset_code.h"

namespace sanquan::cli {
namespace {

// A dataset names its fields among its keywords.
constexpr std::string_view kFieldKeyword = "field:";
constexpr std::size_t kOverviewTitlesMax = 3;

// IMPORTANT is "important" or 重要数据.
std::string plain_word(const Context& context, const std::string& word) {
    std::string text = word_text(context, word);
    std::ranges::transform(text, text.begin(), [](unsigned char letter) {
        return letter == '_' ? ' ' : static_cast<char>(std::tolower(letter));
    });
    return text;
}

template <typename Items, typename Words>
std::string listed(const Items& items, const Words& words) {
    std::string text;
    for (const auto& item : items) {
        text.append(text.empty() ? "" : ", ").append(words(item));
    }
    return text;
}

// Both languages are shown, because buyers read either one and the office answers for both.
void add_both_texts(LabelledLines& lines, const char* english, const char* chinese,
                    const wire::Text& text) {
    std::istringstream all(text.en() + '\n' + (text.zh() == text.en() ? "" : text.zh()));
    for (std::string line; std::getline(all, line);) {
        if (line.ends_with('\r')) {
            line.pop_back();
        }
        lines.add(english, chinese, line);
        if (!line.empty()) {
            english = chinese = "";
        }
    }
}

void add_keyword_lines(const wire::Dataset& dataset, LabelledLines& lines) {
    std::vector<std::string> topics;
    std::vector<std::string> fields;
    for (const std::string& keyword : dataset.keywords()) {
        if (keyword.starts_with(kFieldKeyword)) {
            fields.push_back(keyword.substr(kFieldKeyword.size()));
        } else {
            topics.push_back(keyword);
        }
    }
    lines.add("keywords", "关键词", listed(topics, std::identity()));
    lines.add("fields", "字段", listed(fields, std::identity()));
}

void add_asset_lines(const Context& context, const OfficeCase& one, LabelledLines& lines) {
    Directory& directory = context.directory();
    const wire::AssetRecord& asset = one.asset;
    const wire::Dataset& dataset = one.dataset;
    if (!dataset.title().en().empty() && !dataset.title().zh().empty()) {
        add_both_texts(lines, "title", "名称", dataset.title());
    }
    lines.add("asset", "资产编码", one.is_listing() ? one.code : "");
    lines.add(
        "owner", "所有权人", listed(asset.owners(), [&](const wire::OwnershipShare& share) {
            return directory.organisation(share.organisation()) +
                   (asset.owners_size() == 1 ? "" : ' ' + trade::share_text(share.basis_points()));
        }));
    const std::string& officer = asset.responsible_officer();
    if (!officer.empty() &&
        (asset.owners_size() != 1 || asset.owners(0).organisation() != officer)) {
        lines.add("officer", "安全责任方", directory.organisation(officer));
    }
    add_both_texts(lines, "description", "说明", one.description);
    add_keyword_lines(dataset, lines);
    lines.add("sector", "行业", directory.sector(std::string(sector_of(one.code))));
    lines.add("level", "级别",
              plain_word(context, wire::Level_Name(asset.level())) +
                  (asset.level_reviewed() ? "" : context.say(", as the owner says", "（自评）")));
    lines.add("source", "数据来源",
              plain_word(context, wire::SourceClass_Name(asset.source_class())) +
                  (asset.desensitised() ? context.say(", desensitised", "，已脱敏") : "") +
                  (asset.derived() ? context.say(", made from other assets", "，由其他资产汇集而成")
                                   : ""));
    lines.add("access", "开放程度", plain_word(context, wire::AccessLevel_Name(asset.access())));
    lines.add("dataset", "数据集", dataset.identifier() + ", " + dataset.media_type());
    if (dataset.real_time()) {
        lines.add("series", "连续更新", frequency_text(context, dataset.accrual_periodicity()));
    }
    if (!one.is_edition()) {
        lines.add("fingerprint", "内容指纹",
                  asset.content().empty() ? context.say("none yet", "尚未登记")
                                          : to_hex(asset.content()));
    }
}

void add_edition_lines(const Context& context, const OfficeCase& one, LabelledLines& lines) {
    const wire::EditionRecord& edition = one.edition;
    const std::string number = std::to_string(edition.number());
    lines.add("edition", "版次",
              edition.replaces() == 0
                  ? number
                  : context.say("{0}, which corrects edition {1}", "第 {0} 版，更正第 {1} 版",
                                number, edition.replaces()));
    lines.add("date", "数据日期", edition.date());
    lines.add("file", "文件名", edition.name());
    lines.add("bytes", "字节数", edition.size() == 0 ? "" : std::to_string(edition.size()));
    lines.add("note", "版次说明", edition.note());
    lines.add("publisher", "发布方", context.directory().organisation(edition.publisher()));
    lines.add("fingerprint", "内容指纹", one.is_edition() ? to_hex(edition.content()) : "");
    if (one.is_appeal()) {
        lines.add("stopped by", "叫停方", context.directory().organisation(edition.stop().by()));
        lines.add("its reason", "叫停理由", edition.stop().reason());
        lines.add("appeal", "申诉理由", edition.stop().appeal());
        lines.add("if you refuse", "拒绝即表示",
                  context.say("uphold the stop for good", "维持叫停，且为最终裁定"));
    }
}

void add_stated_route_lines(const Context& context, const OfficeCase& one, LabelledLines& lines) {
    if (one.lacks_routes) {
        lines.add(
            "warning", "注意",
            context.say("these routes answer from public data, and no office has reviewed them",
                        "这些路由基于公共数据应答，但未经主管部门审查"));
    }
    for (const api::StatedRoute& route : one.routes) {
        lines.add("route", "路由",
                  route.reviewed()
                      ? context.say("{0} {1}, reviewed", "{0} {1}（已审查）", route.method(),
                                    route.name())
                      : context.say("{0} {1}, new or changed", "{0} {1}（新增或有变更）",
                                    route.method(), route.name()));
        lines.add("", "", route.about());
        lines.add("parameters", "参数", route.parameters());
        lines.add("example answer", "应答示例",
                  route.answer().empty() ? context.say("the seller has given none", "卖方未提供")
                                         : route.answer());
    }
}

void add_inspection_lines(const Context& context, const OfficeCase& one, LabelledLines& lines) {
    if (one.asset.content().empty() || one.listing.terms().has_calls() ||
        (!one.routes.empty() && !one.inspections.seller)) {
        return;
    }
    wire::Text counted;
    counted.set_en(trade::inspections_text(context, one.inspections));
    add_both_texts(lines, "inspection", "数据检查", counted);
    if (!one.inspections.office && !one.work) {
        lines.add("to check it", "自行核验",
                  one.is_edition() ? fmt::format("sanquan inspect {0} --edition {1}", one.code,
                                                 one.edition.number())
                                   : "sanquan inspect " + one.subject);
    }
}

std::string replaced_listing_text(const Context& context, const OfficeCase& one) {
    if (one.replaced.id().empty()) {
        return one.plan.replaces();
    }
    const wire::CreateListing& terms = one.replaced.terms();
    return context.say("{0}, {1} for {2}", "{0}，价格 {1}，期限 {2}", one.replaced.id(),
                       terms.has_price() ? value_text(context, "price", to_json(terms.price()))
                                         : context.say("free", "免费"),
                       duration_text(terms.licence_term_ms(), context.chinese));
}

void add_split_lines(const Context& context, const wire::CreateListing& terms,
                     LabelledLines& lines) {
    std::vector<std::uint32_t> shares;
    for (const wire::SplitShare& share : terms.split()) {
        shares.push_back(share.basis_points());
    }
    const Amount price = Amount::decode(terms.price().amount()).value_or(Amount());
    const auto parts = split_by_basis_points(price, shares);
    std::size_t i = 0;
    for (const wire::SplitShare& share : terms.split()) {
        std::string part = trade::share_text(share.basis_points());
        if (parts && terms.has_price()) {
            // The settlement decides who gets a minor unit that cannot be divided.
            const bool is_exact =
                price.share_rounded_up(share.basis_points())
                    .plus(price.share_rounded_up(kBasisPointsWhole - share.basis_points())) ==
                price;
            part = fmt::format(
                "{0}{1} ({2})", is_exact ? "" : context.say("about ", "约 "),
                context.directory().money(parts->at(i).to_string(), terms.price().currency()),
                part);
        }
        lines.add(i == 0 ? "split" : "", i == 0 ? "分成" : "",
                  context.say("{0} to {1}, {2}", "{0} 付给{1}，{2}", part,
                              context.directory().organisation(share.organisation()),
                              plain_word(context, wire::SplitPart_Name(share.part()))));
        ++i;
    }
}

void add_listing_lines(const Context& context, const wire::ListingRecord& listing,
                       LabelledLines& lines) {
    const wire::CreateListing& terms = listing.terms();
    const auto shown = to_json(terms);
    const std::string actions = listed(terms.actions(), [&](int action) {
        return plain_word(context, wire::Action_Name(action));
    });
    lines.add("seller", "卖方", context.directory().organisation(listing.seller()));
    lines.add("mode", "方式",
              terms.mode() == wire::TRADE_MODE
                  ? ""
                  : plain_word(context, wire::AgreementMode_Name(terms.mode())));
    lines.add("licence", "许可",
              context.say("{0} for {1}, {2}", "{0}，期限 {1}，{2}", actions,
                          duration_text(terms.licence_term_ms(), context.chinese),
                          terms.exclusive() ? context.say("EXCLUSIVE", "独占")
                                            : context.say("not exclusive", "非独占")));
    lines.add("purposes", "用途", value_text(context, "purposes", shown.at("purposes")));
    lines.add("limits", "限制条件", value_text(context, "constraints", shown.at("constraints")));
    lines.add("price", "价格",
              terms.has_price() ? value_text(context, "price", shown.at("price"))
                                : context.say("none", "无"));
    add_split_lines(context, terms, lines);
    if (terms.calls().per_calls() > 0) {
        lines.add("calls", "调用价格", per_call_words(context, terms.calls()));
    }
    lines.add("routes", "接口", listed(terms.calls().routes(), [](const auto& route) {
                  return visible(route.method() + ' ' + route.name());
              }));
    lines.add("delivery", "交付方式",
              terms.sealed_only() ? context.say("sealed only", "仅限密封交付") : "");
    if (terms.acceptance_ms_max() != 0) {
        lines.add("accept within", "最长验收时间",
                  duration_text(terms.acceptance_ms_max(), context.chinese));
    }
    lines.add("offered until", "挂牌截止", time_text({terms.valid_until_ms()}, context.zone));
}

std::string review_text(const Context& context, const wire::RecordReview& review, TimeMs until) {
    const std::string kind = plain_word(context, wire::ReviewKind_Name(review.kind()));
    return context.say(
        "pass the {0}{1}{2}, valid until {3}", "通过{0}{2}，有效期至 {3}{1}", kind,
        context.chinese || kind.ends_with("review") ? "" : " review",
        review.sector().empty() ? "" : " [" + context.directory().sector(review.sector()) + ']',
        date_text(until, context.zone));
}

std::string approval_text(const Context& context, const OfficeCase& one, TimeMs until) {
    std::vector<std::string> acts;
    if (one.needs_grading) {
        acts.emplace_back(context.say("confirm the level", "确认级别"));
    }
    if (one.needs_certificate) {
        acts.emplace_back(one.asset.certificate().empty()
                              ? context.say("issue the certificate", "颁发证书")
                              : context.say("renew the certificate", "续发证书"));
    }
    for (const wire::RecordReview& review : one.reviews) {
        acts.push_back(review_text(context, review, until));
        for (const wire::ReviewMark& last : one.asset.reviews()) {
            if (last.passed() && last.kind() == review.kind() && last.sector() == review.sector()) {
                acts.back() += context.say(" (last review: until {0})", "（上次审查有效期至 {0}）",
                                           date_text({last.valid_until_ms()}, context.zone));
            }
        }
    }
    if (one.is_providers()) {
        acts.emplace_back(context.say("confirm that you desensitised this product in this way",
                                      "确认本机构已按上述方式对该产品脱敏"));
    }
    if (one.needs_channel) {
        acts.emplace_back(
            context.say("let the data be provided in this way", "同意按该方式提供数据"));
    }
    if (one.application) {
        acts.push_back(
            context.say("let the applicant fetch and use the data free of charge until {0}",
                        "同意申请方免费获取并使用该数据，有效期至 {0}",
                        date_text(applicant_access_end(*one.application, until), context.zone)));
    }
    if (one.is_listing()) {
        acts.emplace_back(context.say("open the listing for orders", "准予挂牌，买方即可下单"));
    }
    if (!one.plan.replaces().empty()) {
        acts.emplace_back(context.say("delist the one that it replaces", "被取代的挂牌同时下架"));
    }
    if (one.edition.number() != 0) {
        acts.emplace_back(one.is_appeal() ? context.say("lift the stop", "解除叫停")
                                          : context.say("agree that licensees get this edition",
                                                        "同意向被许可方提供该版次"));
    }
    return listed(acts, [](const std::string& act) { return act; });
}

void add_stated_provision_lines(const Context& context, const StatedProvision& provision,
                                LabelledLines& lines) {
    lines.add("provision", "提供方式", provision_way_text(context, provision));
    for (const std::string& condition : provision.conditions) {
        lines.add("conditions", "开放条件", condition);
    }
    lines.add("terms of use", "使用条款", provision.terms);
    lines.add("file", "文件名", provision.file);
}

// Routes, objections, explained identifiers and an office's own count are reasons to read a case.
bool is_routine(const OfficeCase& one) {
    const auto& seller = one.inspections.seller;
    return one.subject == one.code && one.routes.empty() && one.edition.number() == 0 &&
           one.asset.open_objections() == 0 && !one.inspections.office &&
           (!seller || seller->explanations.empty());
}

std::string common_case_lines(const Context& context, const OfficeCase& one, TimeMs until) {
    LabelledLines lines(context);
    lines.add("owner", "所有权人", listed(one.asset.owners(), [&](const auto& share) {
                  return context.directory().organisation(share.organisation());
              }));
    lines.add("level, source", "级别与来源",
              plain_word(context, wire::Level_Name(one.asset.level())) + ", " +
                  plain_word(context, wire::SourceClass_Name(one.asset.source_class())));
    lines.add("provision", "提供方式",
              one.provision ? provision_way_text(context, *one.provision) : "");
    lines.add("if you approve", "批准即表示", approval_text(context, one, until));
    return lines.text();
}

}  // namespace

std::string cases_overview(const Context& context, const std::vector<const OfficeCase*>& cases,
                           TimeMs until) {
    std::string text;
    std::map<std::string, std::vector<std::string>> groups;
    for (const OfficeCase* one : cases) {
        if (is_routine(*one)) {
            groups[common_case_lines(context, *one, until)].push_back(
                value_text(context, "title", to_json(one->dataset.title())));
        } else {
            text += case_heading(context, *one) + '\n' + case_lines(context, *one, until);
        }
    }
    for (const auto& [lines, titles] : groups) {
        const auto named = std::span(titles).first(std::min(titles.size(), kOverviewTitlesMax));
        const std::string names = listed(named, std::identity());
        text += named.size() == titles.size() ? names
                                              : context.say("{0} and {1} more", "{0}及另外 {1} 项",
                                                            names, titles.size() - named.size());
        text += '\n' + lines;
    }
    return text;
}

std::string case_heading(const Context& context, const OfficeCase& one) {
    return context.say("{0} ({1})", "{0}（{1}）",
                       one.extension ? extension_title(context, *one.extension)
                                     : value_text(context, "title", to_json(one.dataset.title())),
                       one.subject);
}

std::string case_lines(const Context& context, const OfficeCase& one, TimeMs until) {
    if (one.extension) {
        return extension_lines(context, *one.extension, until);
    }
    LabelledLines lines(context);
    if (one.application) {
        lines.add("asset", "资产编码", one.code);
        add_data_application_lines(context, *one.application, lines);
    } else {
        add_asset_lines(context, one, lines);
    }
    if (one.provision) {
        add_stated_provision_lines(context, *one.provision, lines);
    }
    if (one.is_listing()) {
        add_listing_lines(context, one.listing, lines);
        lines.add("plan", "套餐", plan_text(context, one.plan));
        lines.add("replaces", "取代", replaced_listing_text(context, one));
    }
    if (one.work) {
        add_providers_work_lines(context, *one.work, lines);
    }
    if (one.checks) {
        add_check_lines(context, *one.checks, lines);
    }
    if (one.edition.number() != 0) {
        add_edition_lines(context, one, lines);
    }
    add_stated_route_lines(context, one, lines);
    add_inspection_lines(context, one, lines);
    if (one.asset.open_objections() > 0) {
        lines.add("objections", "异议",
                  context.say("{0} open; see sanquan waiting", "{0} 项未处理；见 sanquan waiting",
                              one.asset.open_objections()));
    }
    lines.add("if you approve", "批准即表示", approval_text(context, one, until));
    const auto is_secrecy = [](const auto& review) { return review.kind() == wire::SECRECY; };
    if (one.dataset.real_time() &&
        (one.needs_grading || std::ranges::any_of(one.reviews, is_secrecy))) {
        lines.add(
            "later editions", "后续版次",
            context.say(
                "this covers them too. To be sure to see each: sanquan edition review-each {0}",
                "本次批准同样适用于后续版次。如需逐期审查：sanquan edition review-each {0}",
                one.code));
    }
    return lines.text();
}

}  // namespace sanquan::cli
