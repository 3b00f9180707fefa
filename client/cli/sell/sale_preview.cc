// What `sanquan sell` shows before it signs. Every term that a run changes has a line here.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "client/cli/queries/call_price.h"
#include "client/cli/queries/steps_text.h"
#include "client/cli/queries/vat_text.h"
#include "client/cli/sell/inside_text.h"
#include "client/cli/sell/plan_text.h"
#include "client/cli/sell/sale_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"
#include "client/trade/sell/api/route_review.h"
#include "client/trade/sell/listing/listing_plan.h"
#include "client/trade/sell/listing/listing_vat.h"
#include "client/trade/sell/listing/tariff.h"
#include "client/trade/sell/provision_plan.h"
#include "client/trade/sell/sale_quotas.h"
#include "ledger/base/amount.h"
#include "ledger/model/provision.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kPreviewLabelWidth = 14;

std::string percent_text(std::uint32_t basis_points) {
    return decimal_text(std::to_string(basis_points), 2) + '%';
}

std::string price_text(const Context& context, const wire::Money& price) {
    if (price.currency().empty()) {
        return context.say("no charge", "免费");
    }
    return context.directory().money(Amount::decode(price.amount()).value_or(Amount()).to_string(),
                                     price.currency());
}

std::string both_languages(const wire::Text& text) {
    return visible(text.en() + (text.en().empty() || text.zh().empty() ? "" : " / ") + text.zh());
}

void add_declarations(const Context& context, const trade::Sale& sale, PreviewLines& lines) {
    const wire::RegisterAsset& asset = sale.registration;
    Directory& directory = context.directory();
    const auto unless_chosen = [&](const trade::SaleOption& option, const char* others) {
        return option.is_set
                   ? std::string()
                   : paint(context, 'y',
                           context.say("  (assumed; otherwise --{0} {1})",
                                       "  （默认值；否则请加 --{0} {1}）", option.name, others));
    };
    const char* source = context.say("the company's own data, without personal information",
                                     "企业数据，不含个人信息");
    if (asset.source_class() == wire::PUBLIC_DATA && !sale.sources.empty()) {
        source = context.say("a product of public data", "公共数据产品");
    } else if (asset.source_class() == wire::PUBLIC_DATA && sale.is_provided) {
        source = context.say("public data, without personal information", "公共数据，不含个人信息");
    } else if (asset.source_class() == wire::PUBLIC_DATA) {
        source =
            context.say("public data, whose raw file is never sold", "公共数据，原始文件不得出售");
    } else if (asset.source_class() == wire::PERSONAL_DATA) {
        source = context.say("personal data; its fingerprint is salted", "个人数据；指纹已加盐");
    } else if (!sale.sources.empty()) {
        source =
            context.say("enterprise data, without personal information", "企业数据，不含个人信息");
    }
    lines.emplace_back(context.say("title", "名称"), both_languages(asset.dataset().title()));
    lines.emplace_back(context.say("description", "描述"),
                       both_languages(asset.details().description()));
    lines.emplace_back(context.say("sector", "行业"),
                       directory.sector(asset.sector()) + ", " + directory.region(asset.region()));
    lines.emplace_back(context.say("kind of data", "数据类别"),
                       source + unless_chosen(sale.options.source, "personal|public"));
    lines.emplace_back(context.say("level", "级别"),
                       word_text(context, wire::Level_Name(asset.level())) +
                           unless_chosen(sale.options.level, "important"));
    if (!sale.is_provided) {
        lines.emplace_back(context.say("visible to", "公开范围"),
                           (asset.dataset().access() == wire::PUBLIC
                                ? context.say("anybody sees the description, never the file",
                                              "任何人可见描述，不含文件")
                                : context.say("members see the description", "成员机构可见描述")) +
                               unless_chosen(sale.options.access, "members"));
    }
    std::string owners;
    for (const wire::OwnershipShare& owner : asset.owners()) {
        owners += (owners.empty() ? "" : ", ") + directory.organisation(owner.organisation()) +
                  ' ' + percent_text(owner.basis_points());
    }
    lines.emplace_back(context.say("owners", "所有权人"), owners);
    lines.emplace_back(context.say("security by", "安全责任单位"),
                       directory.organisation(asset.responsible_officer()));
    if (!sale.same_content_as.empty()) {
        lines.emplace_back(
            context.say("same data as", "内容相同的资产"),
            paint(context, 'y', directory.asset(sale.same_content_as)) +
                context.say("; to use that one, add --asset", "；如需沿用该资产，请加 --asset"));
    }
}

std::string source_share_text(const Context& context, const trade::ProductSource& source) {
    if (!source.terms) {
        return source.through.empty()
                   ? context.say("your grant states no share", "授权未约定分成")
                   : context.say("its share is hidden or was not stated", "其分成不可见或未约定");
    }
    std::string owners;
    for (const auto& owner : source.record.owners()) {
        owners +=
            (owners.empty() ? "" : ", ") + context.directory().organisation(owner.organisation());
    }
    std::string text = context.say("at least {0} to {1}", "至少 {0} 归 {1}",
                                   percent_text(source.terms->owners_basis_points()), owners);
    if (!source.terms->stated()) {
        text += context.say(" (the network's default, once for each owner)",
                            "（网络默认值，每个所有权人只计一次）");
    }
    if (source.terms->has_price_min()) {
        text += context.say("; minimum price {0}", "；最低价 {0}",
                            price_text(context, source.terms->price_min()));
    }
    return text;
}

void add_source_lines(const Context& context, const trade::Sale& sale, PreviewLines& lines) {
    for (const trade::ProductSource& source : sale.sources) {
        lines.emplace_back(
            source.through.empty() ? context.say("made from", "来源")
                                   : context.say("  contains", "  其中含有"),
            context.say("{0}: {1}", "{0}：{1}", context.directory().asset(source.asset),
                        source_share_text(context, source)));
    }
}

// The papers that a new product lacks, and whatever would stop its sale.
void add_missing_papers(const Context& context, const trade::Sale& sale, PreviewLines& lines) {
    const auto words = [&](const api::Text& text) {
        return visible((context.chinese && !text.zh().empty()) || text.en().empty() ? text.zh()
                                                                                    : text.en());
    };
    for (const api::SaleStep& step : sale.preview.steps()) {
        const bool lacks_contract =
            step.step() == "contract" && !sale.options.contract_digest.is_set;
        if (stops_sale(step)) {
            std::string refusal = step_refusal_text(context, step.refusal().json());
            refusal.pop_back();
            lines.emplace_back(context.say("blocked", "受阻"),
                               words(step.title()) + '\n' + refusal);
        } else if (step.step() == "statement" || lacks_contract) {
            lines.emplace_back(context.say("not met", "尚未满足"),
                               paint(context, 'y', words(step.sentence())));
            lines.emplace_back(
                "", lacks_contract ? context.say("  add --contract FILE", "  请加 --contract 文件")
                                   : context.say("  {0}: {1}", "  {0}：{1}", words(step.who()),
                                                 visible(step.command())));
        }
    }
}

void add_product_lines(const Context& context, const trade::Sale& sale, PreviewLines& lines) {
    const trade::SaleOptions& options = sale.options;
    if (options.provider.is_set && !sale.way.asset.desensitised()) {
        lines.emplace_back(
            context.say("desensitised", "脱敏"),
            context.say("with {1} {2} by {0}, which must confirm that",
                        "由 {0} 使用 {1} {2} 完成，须经其确认",
                        context.directory().organisation(options.provider.text),
                        visible(options.tool.text), visible(options.tool_version.text)));
        lines.emplace_back(context.say("contract", "外包合同"),
                           options.contract_digest.is_set ? visible(options.contract.text) : "");
    }
    if (sale.way.is_ready("renew-source")) {
        lines.emplace_back(
            context.say("sources", "来源数据"),
            context.say("take their owners' new terms; a higher share needs a new offer",
                        "改用所有权人的新授权条件；分成提高的，须重新挂牌"));
    }
    if (sale.file.asset.empty()) {
        add_missing_papers(context, sale, lines);
    }
}

std::string split_preview(const Context& context, const trade::Sale& sale,
                          const wire::CreateListing& listing) {
    // Only the node knows the exact dues.
    const bool lacks_dues =
        sale.file.asset.empty() && !sale.sources.empty() && sale.preview.empty();
    std::string split =
        lacks_dues ? context.say("the sources' owners as above", "各来源的所有权人（见上）") : "";
    // Calls without a fee have no written split, but pay the sources all the same.
    if (listing.split().empty() && listing.calls().has_price() && sale.options.from.is_set) {
        for (const auto& [owner, due] : sale.way.dues) {
            split += (split.empty() ? "" : ", ") + context.directory().organisation(owner) + ' ' +
                     percent_text(static_cast<std::uint32_t>(due));
        }
    }
    for (const wire::SplitShare& share : listing.split()) {
        const bool is_rest = lacks_dues && share.organisation() == sale.terms.seller;
        split +=
            (split.empty() ? "" : ", ") +
            (share.organisation().empty()
                 ? context.say("the exchange", "交易中心")
                 : context.directory().organisation(share.organisation())) +
            ' ' +
            (is_rest ? context.say("the rest", "其余部分") : percent_text(share.basis_points()));
    }
    return split;
}

std::string licence_text(const Context& context, const wire::CreateListing& listing) {
    std::string text =
        context.say("{0} for {1}", "{0}，期限 {1}", price_text(context, listing.price()),
                    duration_text(listing.licence_term_ms(), context.chinese));
    for (const wire::Constraint& limit : listing.constraints()) {
        if (limit.left_operand() == "count" && limit.operator_() == "lteq" &&
            limit.right_operand_size() == 1) {
            text += context.say(", at most {0} uses", "，至多使用 {0} 次",
                                visible(limit.right_operand(0)));
        }
    }
    for (int place = 0; place < listing.purposes_size(); ++place) {
        text += (place == 0 ? context.say(", only for ", "，用途限于 ") : ", ") +
                visible(listing.purposes(place));
    }
    return text;
}

void add_route_review_lines(const Context& context, const trade::SellingParty& party,
                            const trade::Sale& sale, PreviewLines& lines) {
    const auto routes = trade::routes_for_review(party, sale);
    if (routes.empty()) {
        return;
    }
    lines.emplace_back(
        context.say("for review", "送审内容"),
        context.say("these example answers go onto the ledger, where offices and members read them",
                    "以下应答示例将记入账本，主管部门和各成员机构可见"));
    for (const trade::RouteForReview& route : routes) {
        lines.emplace_back(
            "", route.answer.empty()
                    ? context.say("  {0}: none; give one with --example-answer {0}=FILE",
                                  "  {0}：暂无；可用 --example-answer {0}=文件 提供",
                                  route.offered.name())
                    : context.say("  {0}: {1}", "  {0}：{1}", route.offered.name(), route.answer));
    }
    if (sale.listed) {
        lines.emplace_back(
            context.say("pause", "暂停"),
            context.say("orders and priced calls stop until the offices have reviewed the change",
                        "主管部门完成本次变更的审查之前，暂停下单和按次计费的调用"));
    }
}

PreviewLines api_preview(const Context& context, const trade::Sale& sale,
                         const wire::CallOffer& offer) {
    PreviewLines lines;
    for (const wire::CallRoute& route : offer.routes()) {
        const auto served = sale.api.routes.find(route.name());
        lines.emplace_back(
            context.say("route", "路由"),
            visible(route.name() + " = " +
                    (served == sale.api.routes.end() ? route.method() : served->second) +
                    (route.about().empty() ? "" : "  " + route.about())));
        if (const std::string mark = sale.api.success_of(route.name()); !mark.empty()) {
            lines.emplace_back("", visible(context.say("  only answers with {0} are charged",
                                                       "  仅对 {0} 的应答计费", mark)));
        }
        if (const auto guide = sale.guides.find(route.name());
            guide != sale.guides.end() && !guide->second.parameters.empty()) {
            lines.emplace_back(
                "", visible(context.say("  buyers see its parameters, and the example {0}",
                                        "  买方可见其参数及示例 {0}",
                                        guide->second.example_call(route.name()))));
        }
    }
    if (!sale.api.answer_headers.empty()) {
        lines.emplace_back(
            context.say("headers", "响应头"),
            visible(context.say("buyers also get {0}", "买方还会收到 {0}",
                                fmt::to_string(fmt::join(sale.api.answer_headers, ", ")))));
    }
    if (sale.api.allow_cut_answers.value_or(true)) {
        lines.emplace_back(
            context.say("cut answers", "不完整应答"),
            context.say("an answer without a length is charged; --withhold-cut-answers ends that",
                        "未标明长度的应答照常计费；可用 --withhold-cut-answers 取消"));
    }
    if (!sale.api.url.empty()) {
        lines.emplace_back(context.say("your service", "本方服务"),
                           context.say("{0}; its address and paths stay on this machine",
                                       "{0}；地址和路径只保存在本机", visible(sale.api.url)));
    }
    if (offer.has_price()) {
        lines.emplace_back(context.say("calls", "调用"), per_call_words(context, offer));
    }
    if (offer.window() > 0) {
        lines.emplace_back(context.say("window", "预付窗口"),
                           context.say("a buyer signs for at most {0} calls ahead",
                                       "买方至多预签 {0} 次调用", offer.window()));
    }
    return lines;
}

std::string sealed_preview(const Context& context, const trade::Sale& sale) {
    if (!sale.options.sealed.is_set) {
        return {};
    }
    return context.say(
        "buyers may order it encrypted. A buyer's proof, even a false one, puts up to 16 KiB of "
        "the file on the ledger for ever",
        "买方可选择密封交付。买方一旦举证（即使举证不成立），文件中至多 16 KiB "
        "的内容将永久留在账本上");
}

void add_meanwhile(const Context& context, const trade::SellingParty& party,
                   const trade::Sale& sale, PreviewLines& lines) {
    if (!trade::will_replace_listing(context, sale) || !sale.way.unsellable.empty()) {
        return;
    }
    if (sale.chosen.is_waiting) {
        lines.emplace_back(
            context.say("withdrawn", "撤回"),
            context.say("{0}, which still waits for the exchange",
                        "{0}，该挂牌尚在等待交易中心审核", visible(sale.way.listing)));
    }
    if ((sale.chosen.old_terms_sell || sale.way.on_sale) &&
        trade::routes_for_review(party, sale).empty()) {
        lines.emplace_back(
            context.say("meanwhile", "审核期间"),
            party.has_rules_4
                ? context.say("the old terms stay on sale until the exchange approves",
                              "交易中心审核通过前，按原条件继续在售")
                : context.say("nobody can buy it until the exchange approves",
                              "交易中心审核通过前，暂停出售"));
    }
}

void add_present_listing(const Context& context, const trade::Sale& sale, PreviewLines& lines) {
    if (sale.listed && sale.way.unsellable.empty()) {
        lines.emplace_back(
            context.say("listed now", "现有挂牌"),
            context.say("{0} at {1}; other terms need a new approval",
                        "{0}，价格 {1}；变更条件须重新审核", visible(sale.way.listing),
                        sale.listed->calls().has_price()
                            ? per_call_words(context, sale.listed->calls())
                            : price_text(context, sale.listed->price())));
    }
    if (sale.way.is_ready("unpause") && trade::will_replace_listing(context, sale)) {
        lines.emplace_back(context.say("paused", "已暂停"),
                           context.say("the new terms go on sale once they are approved",
                                       "新条件经审核后即恢复出售"));
    }
    if (!sale.way.unsellable.empty()) {
        lines.emplace_back(context.say("replaces", "替换挂牌"),
                           context.say("{0}, which nobody can buy", "{0}，该挂牌已无法购买",
                                       visible(sale.way.unsellable)));
    }
    if (!sale.chosen.other.empty()) {
        lines.emplace_back(context.say("other plans", "其他挂牌"),
                           context.say("keep their terms; to change one, name it: --listing {0}",
                                       "条件不变；如需变更，请指明挂牌：--listing {0}",
                                       visible(sale.chosen.other)));
    }
}

void add_end_and_exchange(const Context& context, const trade::Sale& sale,
                          const wire::CreateListing& listing, PreviewLines& lines) {
    if (trade::is_chosen(sale, sale.options.until) || trade::will_replace_listing(context, sale)) {
        lines.emplace_back(context.say("offered until", "挂牌截止"),
                           time_text({trade::planned_offer_end_ms(sale, listing.licence_term_ms())},
                                     context.zone));
    }
    if (trade::is_chosen(sale, sale.options.exchange) && !sale.options.exchange.is_inherited) {
        lines.emplace_back(context.say("exchange", "交易中心"),
                           context.directory().organisation(sale.terms.exchange));
    }
}

std::string minimum_call_price_text(const Context& context, const trade::SellingParty& party,
                                    const trade::Sale& sale) {
    if (!trade::owners_of(sale).contains(party.id)) {
        return {};
    }
    if (party.has_rules_4 && (sale.way.grant.empty() || trade::needs_co_owners_again(sale))) {
        return per_call_words(context, sale.terms.calls);
    }
    return sale.minimum_call_price
               ? per_call_words(context, *sale.minimum_call_price)
               : paint(context, 'y',
                       context.say(
                           "none for a call, so the seller may lower it alone; to bind the "
                           "price, sell a package with --price and --uses",
                           "单次调用不设最低价，卖方可自行降价；如需约束价格，请用 --price 与 "
                           "--uses 按套餐出售"));
}

void add_operator_line(const Context& context, const trade::Sale& sale, PreviewLines& lines) {
    Directory& directory = context.directory();
    const bool is_kept = sale.granted && trade::needs_longer_grant(sale);
    const wire::Money& least = is_kept ? sale.granted->price_min() : sale.terms.price;
    const auto share = is_kept ? sale.granted->owners_basis_points() : sale.terms.owners_share;
    lines.emplace_back(
        context.say("operator", "经营方"),
        least.currency().empty()
            ? context.say("{0} sets the price; the owners get {1} (--owners-share)",
                          "由 {0} 定价出售；所有权人分得 {1}（--owners-share）",
                          directory.organisation(sale.terms.seller), percent_text(share))
            : context.say("{0} sells it for at least {1}; the owners get {2} (--owners-share)",
                          "由 {0} 以不低于 {1} 的价格出售；所有权人分得 {2}（--owners-share）",
                          directory.organisation(sale.terms.seller), price_text(context, least),
                          percent_text(share)));
}

std::string tariff_preview(const Context& context, const trade::Sale& sale,
                           const wire::CreateListing& listing) {
    if (!sale.terms.tariff) {
        return {};
    }
    const std::uint32_t tariff = *sale.terms.tariff;
    const std::uint32_t fee = trade::fee_of(listing);
    const std::string asked = percent_text(tariff);
    if (fee != tariff && sale.listed && !trade::will_replace_listing(context, sale)) {
        return context.say("{0} for new listings; this one keeps its fee",
                           "新挂牌为 {0}；本挂牌的费率不变", asked);
    }
    if (fee < tariff) {
        return paint(
            context, 'y',
            context.say("the exchange asks {0}, and may refuse less; to pay that, add --fee {1}",
                        "交易中心收取 {0}，低于该标准可能被驳回；如按标准支付，请加 --fee {1}",
                        asked, tariff));
    }
    return context.say("the exchange asks {0} of each payment", "交易中心收取每笔收入的 {0}",
                       asked);
}

void add_offer_lines(const Context& context, const trade::SellingParty& party,
                     const trade::Sale& sale, PreviewLines& lines) {
    const auto listing = trade::planned_listing(context, sale).value_or(wire::CreateListing());
    if (sale.options.call_price.is_set &&
        (sale.terms.seller != party.id || trade::owners_of(sale).size() > 1)) {
        lines.emplace_back(context.say("minimum price", "最低价"),
                           minimum_call_price_text(context, party, sale));
    }
    if (sale.terms.seller != party.id) {
        add_operator_line(context, sale, lines);
        return;
    }
    if (sale.granted && trade::needs_co_owners_again(sale)) {
        lines.emplace_back(context.say("replaces", "原条件"),
                           context.say("the owners' share of {0}, and the minimum price: {1}",
                                       "所有权人分成 {0}，最低价：{1}",
                                       percent_text(sale.granted->owners_basis_points()),
                                       price_text(context, sale.granted->price_min())));
    }
    add_present_listing(context, sale, lines);
    add_meanwhile(context, party, sale, lines);
    lines.emplace_back(context.say("licence", "许可"), licence_text(context, listing));
    if (const auto vat = trade::planned_vat(sale)) {
        lines.emplace_back(context.say("VAT", "增值税"), vat_text(context, *vat));
    }
    add_plan_lines(context, sale, listing, lines);
    add_end_and_exchange(context, sale, listing, lines);
    std::ranges::move(api_preview(context, sale, listing.calls()), std::back_inserter(lines));
    add_route_review_lines(context, party, sale, lines);
    lines.emplace_back(context.say("paid to", "收益分配"), split_preview(context, sale, listing));
    lines.emplace_back(context.say("tariff", "收费标准"), tariff_preview(context, sale, listing));
    if (party.has_rules_4 && listing.has_calls() && listing.has_price()) {
        lines.emplace_back(
            context.say("paid when", "付款时间"),
            context.say(
                "as the buyer calls; the rest after the term, unless it complains or never called",
                "随买方调用逐步支付；余额期满后支付，买方投诉或从未调用的除外"));
    }
    if (listing.sealed_only() || trade::is_chosen(sale, sale.options.sealed_only)) {
        lines.emplace_back(context.say("plain orders", "非密封订单"),
                           listing.sealed_only() ? context.say("refused", "不接受")
                                                 : context.say("taken", "接受"));
    }
    const api::Stage stage = sale.way.asset.stage();
    if (sale.sources.empty() && !sale.way.asset.derived() && stage != api::Stage::kProcessed &&
        stage != api::Stage::kTraded && stage != api::Stage::kApplied &&
        sale.options.source.text != "PERSONAL_DATA") {
        lines.emplace_back(context.say("processing", "数据处理"),
                           context.say("none: the data is sold as it is", "无：数据按原样出售"));
    }
}

void add_provision_lines(const Context& context, const trade::SellingParty& party,
                         const trade::Sale& sale, PreviewLines& lines) {
    const trade::ProvisionTerms terms = trade::planned_provision(sale);
    lines.emplace_back(context.say("provided", "提供方式"), provided_way_text(context, terms));
    for (const std::string& condition : terms.conditions) {
        lines.emplace_back(context.say("conditions", "开放条件"), visible(condition));
    }
    lines.emplace_back(context.say("terms of use", "使用条款"),
                       terms.terms_of_use.empty()
                           ? context.say("none (--terms-of-use)", "无（--terms-of-use）")
                           : visible(terms.terms_of_use));
    if (const std::string host = trade::planned_host(party, sale); !host.empty()) {
        lines.emplace_back(
            context.say("host", "代存方"),
            context.say("{0} delivers the file, and can read it", "由 {0} 代为交付，该方可读取文件",
                        context.directory().organisation(host)));
    }
}

void add_publicity_lines(const Context& context, const trade::Sale& sale, PreviewLines& lines) {
    if (!sale.sample.empty()) {
        lines.emplace_back(context.say("sample", "样例"),
                           context.say("anybody may read {0}", "任何人均可查看 {0}",
                                       visible(sale.options.sample.text)));
    }
    if (trade::is_chosen(sale, sale.options.in_shop)) {
        lines.emplace_back(
            context.say("shop", "商城"),
            context.say("visitors see all your offers of it, without splits or customers",
                        "访客可见本方对该资产的全部挂牌，不含收益分配和客户"));
    }
}

bool lacks_line_of(const PreviewLines& above, const PreviewLines& lines) {
    return std::ranges::any_of(above, [&](const auto& earlier) {
        return !earlier.second.empty() && std::ranges::none_of(lines, [&](const auto& line) {
            return line.first == earlier.first && !line.second.empty();
        });
    });
}

std::string lines_text(const PreviewLines& lines) {
    std::string text;
    for (const auto& [label, value] : lines) {
        if (!value.empty()) {
            const std::size_t used = std::min(display_width(label), kPreviewLabelWidth);
            text.append("  ").append(label).append(kPreviewLabelWidth + 1 - used, ' ');
            text.append(value) += '\n';
        }
    }
    return text;
}

}  // namespace

std::string provided_way_text(const Context& context, const trade::ProvisionTerms& terms) {
    if (terms.way == word_of(ProvisionWay::kOpen)) {
        return context.say("open to anybody, without an account",
                           "无条件开放，任何人无须账号即可下载");
    }
    if (terms.way == word_of(ProvisionWay::kApplication)) {
        return context.say("on application; anybody sees the description",
                           "有条件开放，任何人可见描述");
    }
    if (const trade::EntrustingTerms& deal = terms.entrusting;
        terms.way == word_of(ProvisionWay::kEntrusted)) {
        return context.say(
            "entrusted to {0} for {1}; your share is {2}; minimum price: {3}",
            "授权 {0} 运营 {1}；本方分成 {2}；最低价格：{3}",
            context.directory().organisation(deal.platform),
            duration_text(deal.term_ms, context.chinese), percent_text(deal.basis_points),
            deal.currency.empty() ? context.say("none", "无")
                                  : context.directory().money(deal.price_min, deal.currency));
    }
    std::string offices;
    for (const std::string& office : terms.offices) {
        offices += (offices.empty() ? "" : ", ") + context.directory().organisation(office);
    }
    return offices.empty()
               ? context.say("to nobody yet (--share-with)", "尚无共享对象（--share-with）")
               : context.say("shared with {0}", "共享给 {0}", offices);
}

std::string sales_preview(Context& context, const trade::SellingParty& party,
                          const std::vector<trade::Sale>& sales) {
    std::string text;
    PreviewLines above;
    for (const trade::Sale& sale : sales) {
        // A waiting run signs these too, once they fit.
        if (sale.failure && !trade::waits_for_quota(sale)) {
            continue;
        }
        PreviewLines lines;
        if (sale.file.asset.empty()) {
            add_declarations(context, sale, lines);
            add_source_lines(context, sale, lines);
        } else {
            lines.emplace_back(context.say("asset", "资产"),
                               sale.is_provided && !sale.has_file()
                                   ? context.directory().asset(sale.file.asset)
                                   : visible(sale.file.asset));
        }
        add_inside_lines(context, party, sale, lines);
        add_series_lines(context, sale, lines);
        if (sale.is_provided) {
            add_provision_lines(context, party, sale, lines);
        } else {
            add_offer_lines(context, party, sale, lines);
        }
        if (trade::needs_longer_grant(sale)) {
            lines.emplace_back(context.say("right until", "经营权截止"),
                               time_text({trade::planned_grant_end_ms(sale)}, context.zone));
        }
        add_customer_lines(context, party, sale, lines);
        add_publicity_lines(context, sale, lines);
        lines.emplace_back(context.say("sealed", "密封交付"), sealed_preview(context, sale));
        add_product_lines(context, sale, lines);
        PreviewLines news = lines;
        // Plans and provisions differ in what they lack, too.
        if (sale.chosen.is_side_plan || (sale.is_provided && lacks_line_of(above, lines))) {
            above.clear();
        }
        std::erase_if(news, [&](const auto& line) { return std::ranges::count(above, line) > 0; });
        text += paint(context, 'b', visible(sale.name)) +
                (above.empty() ? "" : context.say("  (otherwise as above)", "  （其余同上）")) +
                '\n' + lines_text(news);
        above = std::move(lines);
    }
    if (const auto held = std::ranges::count_if(sales, trade::waits_for_quota); held > 0) {
        text += context.say(
            "\nYour quota has no room for {0} of {1} files, so they are left for later.\n"
            "With --wait, they follow as soon as there is room.\n",
            "\n{1} 个文件中有 {0} 个超出贵方的配额，暂不提交。加 --wait 可在有名额时自动继续。\n",
            held, sales.size());
    }
    return text;
}

}  // namespace sanquan::cli
