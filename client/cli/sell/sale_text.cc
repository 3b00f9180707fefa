#include "client/cli/sell/sale_text.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "client/cli/queries/call_price.h"
#include "client/cli/queries/steps_text.h"
#include "client/cli/sell/api_sale.h"
#include "client/cli/sell/moves.h"
#include "client/cli/sell/publicity.h"
#include "client/cli/sell/sealed_offer.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

using PreviewLines = std::vector<std::pair<std::string, std::string>>;

constexpr std::size_t kPreviewLabelWidth = 14;

std::string percent_text(std::uint32_t basis_points) {
    return decimal_text(std::to_string(basis_points), 2) + '%';
}

std::string price_text(const Context& context, const wire::Money& price) {
    if (price.currency().empty()) {
        return context.say("no charge", "免费");
    }
    return context.directory().money(member_text(to_json(price), "amount"), price.currency());
}

std::string both_languages(const wire::Text& text) {
    return visible(text.en() + (text.en().empty() || text.zh().empty() ? "" : " / ") + text.zh());
}

void add_declarations(const Context& context, const Sale& sale, PreviewLines& lines) {
    const wire::RegisterAsset& asset = sale.registration;
    Directory& directory = context.directory();
    const auto unless_chosen = [&](const char* option, const char* others) {
        return sale.choices.contains(option)
                   ? std::string()
                   : paint(context, 'y',
                           context.say("  (assumed; otherwise --{0} {1})",
                                       "  （默认值；否则请加 --{0} {1}）", option, others));
    };
    const char* source = context.say("the company's own data, without personal information",
                                     "企业数据，不含个人信息");
    if (asset.source_class() == wire::PUBLIC_DATA) {
        source = context.say("public data, which is not listed until it has been processed",
                             "公共数据，经处理加工后方可挂牌");
    } else if (asset.source_class() == wire::PERSONAL_DATA) {
        source = context.say("personal data; its fingerprint is salted", "个人数据；指纹已加盐");
    }
    lines.emplace_back(context.say("title", "名称"), both_languages(asset.dataset().title()));
    lines.emplace_back(context.say("description", "描述"),
                       both_languages(asset.details().description()));
    lines.emplace_back(context.say("sector", "行业"),
                       directory.sector(asset.sector()) + ", " + directory.region(asset.region()));
    lines.emplace_back(context.say("kind of data", "数据类别"),
                       source + unless_chosen("source", "personal|public"));
    lines.emplace_back(
        context.say("level", "级别"),
        word_text(context, wire::Level_Name(asset.level())) + unless_chosen("level", "important"));
    lines.emplace_back(context.say("visible to", "公开范围"),
                       (asset.dataset().access() == wire::PUBLIC
                            ? context.say("anybody sees the description, never the file",
                                          "任何人可见描述，不含文件")
                            : context.say("members see the description", "成员机构可见描述")) +
                           unless_chosen("access", "members"));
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
                context.say("; to sell that one, add --asset", "；如需出售该资产，请加 --asset"));
    }
}

std::string licence_text(const Context& context, const Sale& sale,
                         const wire::CreateListing& listing) {
    std::string text =
        context.say("{0} for {1}", "{0}，期限 {1}", price_text(context, listing.price()),
                    duration_text(listing.licence_term_ms(), context.chinese));
    if (sale.terms.uses > 0) {
        text += context.say(", at most {0} uses", "，至多使用 {0} 次", sale.terms.uses);
    }
    for (int place = 0; place < listing.purposes_size(); ++place) {
        text += (place == 0 ? context.say(", only for ", "，用途限于 ") : ", ") +
                visible(listing.purposes(place));
    }
    return text;
}

void add_offer_lines(const Context& context, const SellingParty& party, const Sale& sale,
                     PreviewLines& lines) {
    Directory& directory = context.directory();
    const auto listing = planned_listing(context, sale).value_or(wire::CreateListing());
    if (sale.choices.contains("call-price") &&
        (sale.terms.seller != party.id || owners_of(sale).size() > 1)) {
        lines.emplace_back(
            context.say("least price", "最低价"),
            paint(context, 'y',
                  context.say("none for a call, so the seller may lower it alone; to bind the "
                              "price, sell a package with --price and --uses",
                              "单次调用不设最低价，卖方可自行降价；如需约束价格，请用 --price 与 "
                              "--uses 按套餐出售")));
    }
    if (sale.terms.seller != party.id) {
        lines.emplace_back(
            context.say("operator", "经营方"),
            sale.terms.price.currency().empty()
                ? context.say("{0} sets the price; the owners get {1} (--owners-share)",
                              "由 {0} 定价出售；所有权人分得 {1}（--owners-share）",
                              directory.organisation(sale.terms.seller),
                              percent_text(sale.terms.owners_share))
                : context.say("{0} sells it for at least {1}; the owners get {2} (--owners-share)",
                              "由 {0} 以不低于 {1} 的价格出售；所有权人分得 {2}（--owners-share）",
                              directory.organisation(sale.terms.seller),
                              price_text(context, sale.terms.price),
                              percent_text(sale.terms.owners_share)));
        return;
    }
    if (sale.listed) {
        lines.emplace_back(context.say("listed now", "现有挂牌"),
                           context.say("{0} at {1}; other terms need a new approval",
                                       "{0}，价格 {1}；变更条件须重新审核",
                                       visible(member_text(sale.way, "listing")),
                                       sale.listed->calls().has_price()
                                           ? per_call_words(context, sale.listed->calls())
                                           : price_text(context, sale.listed->price())));
    }
    lines.emplace_back(context.say("licence", "许可"), licence_text(context, sale, listing));
    std::ranges::move(api_preview(context, sale, listing.calls()), std::back_inserter(lines));
    std::string split;
    for (const wire::SplitShare& share : listing.split()) {
        split += (split.empty() ? "" : ", ") +
                 (share.organisation().empty() ? context.say("the exchange", "交易中心")
                                               : directory.organisation(share.organisation())) +
                 ' ' + percent_text(share.basis_points());
    }
    lines.emplace_back(context.say("paid to", "收益分配"), split);
    const std::string stage = member_text(member_object(sale.way, "asset"), "stage");
    if (stage != "PROCESSED" && stage != "TRADED" && stage != "APPLIED" &&
        sale.choice("source") != "PERSONAL_DATA") {
        lines.emplace_back(context.say("processing", "处理加工"),
                           context.say("none: the data is sold as it is", "无：数据按原样出售"));
    }
}

void add_publicity_lines(const Context& context, const Sale& sale, PreviewLines& lines) {
    if (!sale.sample.empty()) {
        lines.emplace_back(context.say("sample", "样例"),
                           context.say("anybody may read {0}", "任何人均可查看 {0}",
                                       visible(sale.choice("sample"))));
    }
    if (sale.choices.contains("public") && (!sale.listed || sale.stated.contains("public"))) {
        lines.emplace_back(context.say("shop", "商城"),
                           context.say("visitors see the offer, without its split or customers",
                                       "访客可见挂牌，不含收益分配和客户"));
    }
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

// The node's commands for the seller know neither the file nor the terms.
json::object with_own_commands(const SellingParty& party, const Sale& sale) {
    json::object way = sale.way;
    json::array steps;
    for (json::object step : open_steps(way)) {
        if (member_text(step, "command").starts_with("sanquan sell ")) {
            const bool is_own =
                sale.terms.seller == party.id || member_text(step, "role") == "owner";
            step["command"] = is_own ? sale.command() : operators_command(sale);
        }
        steps.push_back(std::move(step));
    }
    way["steps"] = std::move(steps);
    return way;
}

std::string failure_text(const Context& context, const Sale& sale, const Error& failure) {
    if (!sale.refusal.empty()) {
        return step_refusal_text(context, sale.refusal);
    }
    const CodeInfo& code = info(failure.code);
    std::string detail = failure.context;
    std::ranges::replace(detail, '\n', ' ');
    return "    " + paint(context, 'r', std::string(code.text)) + ": " +
           std::string(context.chinese ? code.chinese : code.english) + "\n    " + visible(detail) +
           '\n';
}

std::string sale_heading(const Context& context, const Sale& sale) {
    std::string text = paint(context, 'b', visible(sale.name));
    if (!sale.file.asset.empty()) {
        text += context.say(": asset {0}", "：资产 {0}", visible(sale.file.asset));
    }
    if (const std::string listing = visible(member_text(sale.way, "listing")); !listing.empty()) {
        text += context.say(", listing {0}", "，挂牌 {0}", listing);
    }
    if (!is_stuck(sale) && is_on_sale(sale)) {
        text += paint(context, 'g', context.say(", on sale", "，在售"));
    }
    return text + '\n';
}

std::string what_follows(Context& context, const SellingParty& party, const Sale& sale,
                         bool is_one_of_many) {
    if (sale.failure) {
        return failure_text(context, sale, *sale.failure);
    }
    if (!sale.draft.empty()) {
        return context.say(
            "  Next, the other owners sign draft {0}, which `sanquan waiting` shows them.\n",
            "  下一步由其他所有权人签署待签文件 {0}，对方可用 `sanquan waiting` 查看。\n",
            visible(sale.draft));
    }
    Sale shown = sale;
    if (is_one_of_many) {
        shown.name = "FILE";
    }
    std::string text = steps_text(context, with_own_commands(party, shown));
    const bool needs_server = !party.server.empty() && sale.listed && sale.terms.seller == party.id;
    if (needs_server && sale.is_api()) {
        text +=
            context.say("  Nobody can call it until your server {0} has a copy of {1}.\n",
                        "  须先将 {1} 复制到服务器 {0}，买方才能调用。\n", visible(party.server),
                        visible((party.folder / seller::kApisFolder).string()));
    } else if (needs_server) {
        text += context.say(
            "  Nobody can buy it until your server {0} has the file, and its entry from {1}.\n",
            "  须先将该文件及其在 {1} 中的条目复制到服务器 {0}，买方才能购买。\n",
            visible(party.server), visible((party.folder / seller::kFileListName).string()));
    }
    return text;
}

}  // namespace

std::string operators_command(const Sale& sale) {
    std::string command = sale.command();
    for (const std::string option : {"price", "term", "purpose", "uses", "fee", "tax", "exchange",
                                     "until", "salt", "call-price", "window"}) {
        command += flag_with(option, sale.choice(option));
    }
    // Only the operator knows where its own server reaches the service.
    command += sale.is_api() ? " --url URL --route 'GET /PATH'" : "";
    return command + flag_with("asset", sale.file.asset) +
           (sale.choices.contains("public") ? " --public" : "") +
           (sale.choices.contains("sealed") ? " --sealed" : "");
}

bool is_on_sale(const Sale& sale) {
    const json::value* on_sale = sale.way.if_contains("on_sale");
    return on_sale != nullptr && *on_sale == true;
}

bool is_stuck(const Sale& sale) { return sale.failure || is_blocked(sale); }

std::string sales_preview(Context& context, const SellingParty& party,
                          const std::vector<Sale>& sales) {
    std::string text;
    PreviewLines above;
    for (const Sale& sale : sales) {
        if (sale.failure) {
            continue;
        }
        PreviewLines lines;
        if (sale.file.asset.empty()) {
            add_declarations(context, sale, lines);
        } else {
            lines.emplace_back(context.say("asset", "资产"), visible(sale.file.asset));
        }
        add_offer_lines(context, party, sale, lines);
        add_publicity_lines(context, sale, lines);
        lines.emplace_back(context.say("sealed", "密封交付"), sealed_preview(context, sale));
        PreviewLines news = lines;
        std::erase_if(news, [&](const auto& line) { return std::ranges::count(above, line) > 0; });
        text += paint(context, 'b', visible(sale.name)) +
                (above.empty() ? "" : context.say("  (otherwise as above)", "  （其余同上）")) +
                '\n' + lines_text(news);
        above = std::move(lines);
    }
    return text;
}

std::string sales_report(Context& context, const SellingParty& party,
                         const std::vector<Sale>& sales) {
    std::vector<std::pair<std::string, std::string>> groups;  // what follows, and for which files
    for (const Sale& sale : sales) {
        const std::string next = what_follows(context, party, sale, sales.size() > 1) +
                                 (sale.failure ? ""
                                               : sample_advice(context, party, sale) +
                                                     sealed_offer_advice(context, sale));
        auto group =
            std::ranges::find_if(groups, [&](const auto& one) { return one.first == next; });
        if (group == groups.end()) {
            group = groups.insert(group, {next, {}});
        }
        group->second += sale_heading(context, sale);
    }
    std::string text;
    for (const auto& [next, headings] : groups) {
        text.append(text.empty() ? "" : "\n").append(headings).append(next);
    }
    return text;
}

json::object sales_json(const std::vector<Sale>& sales) {
    json::array all;
    for (const Sale& sale : sales) {
        const auto steps = open_steps(sale.way);
        json::object shown{
            {"file", sale.name},
            {"on_sale", !sale.failure && is_on_sale(sale)},
            {"signed", json::array(sale.signed_steps.begin(), sale.signed_steps.end())},
            {"steps", json::array(steps.begin(), steps.end())}};
        for (const auto& [name, id] :
             {std::pair{"asset", sale.file.asset}, std::pair{"draft", sale.draft},
              std::pair{"sealed", sale.choices.contains("sealed") ? sale.sealed.state : ""},
              std::pair{"listing", member_text(sale.way, "listing")}}) {
            if (!id.empty()) {
                shown[name] = id;
            }
        }
        if (sale.registration.has_dataset()) {
            shown["registration"] = to_json(sale.registration);
        }
        if (sale.failure) {
            shown["error"] = {{"code", info(sale.failure->code).text},
                              {"detail", sale.failure->context},
                              {"result", sale.refusal}};
        }
        all.push_back(std::move(shown));
    }
    json::object answer = all.size() == 1 ? all.front().as_object() : json::object();
    answer["sales"] = std::move(all);
    return answer;
}

}  // namespace sanquan::cli
