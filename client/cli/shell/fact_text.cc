#include "client/cli/shell/fact_text.h"

#include <algorithm>
#include <array>
#include <sstream>

#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/error_text.h"
#include "client/support/visible.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/fact_money.h"
#include "ledger/model/fact_names.h"
#include "ledger/model/form_words.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct Reviewer {
    std::string_view kind;
    const char* english;
    const char* chinese;
};

constexpr auto kReviewers = std::to_array<Reviewer>({
    {"SECRECY", "The secrecy authority reviews secrecy", "保密审查由保密主管部门办理"},
    {"SECURITY_REVIEW", "The cyber-security authority reviews security",
     "安全审查由信息安全主管部门办理"},
    {"ETHICS", "The sector's authority or the informatisation authority reviews ethics",
     "伦理审查由行业主管部门或信息化主管部门办理"},
    {"SECTOR_REVIEW", "The authority of the source's sector reviews its use in another sector",
     "行业审查由来源数据所属行业的主管部门办理"},
});

std::string fact_named(const json::object& result, std::string_view list, std::string_view name) {
    for (const auto& fact : member_objects(result, list)) {
        if (member_text(fact, "name") == name) {
            return member_text(fact, "value");
        }
    }
    return {};
}

std::string fact_value(const Context& context, const std::string& name, const std::string& value,
                       const std::string& currency) {
    if (is_verbatim_fact(name)) {
        return visible(value);
    }
    if (const auto money = money_of_fact(name, value, currency)) {
        return context.directory().money(money->amount, money->currency);
    }
    if (name == "constraint" && std::ranges::count(value, ' ') >= 2) {  // OPERAND OPERATOR VALUE
        const auto first = value.find(' ');
        const auto second = value.find(' ', first + 1);
        const std::string operand = value.substr(0, first);
        return field_label(context, operand) + ' ' +
               field_label(context, value.substr(first + 1, second - first - 1)) + ' ' +
               fact_value(context, operand == name ? "" : operand, value.substr(second + 1),
                          currency);
    }
    if (const auto time = local_time_text(value, context.zone)) {
        return *time;
    }
    if (name == "evidence" && value == "new") {
        return context.say("different from the last freeze's", "与上次冻结的证据不同");
    }
    if (const auto version = value.find(" (version ");
        context.chinese && version != std::string::npos) {
        return visible(value.substr(0, version) + " (版本" + value.substr(value.rfind(' ')));
    }
    if (!chinese_word(value).empty()) {
        return word_text(context, value);
    }
    // A receipt's prose is hashed, so it is English for ever.
    const std::string prose = translated(context, value);
    return prose == value ? value_text(context, name, json::string(value)) : visible(prose);
}

std::string fact_label(const Context& context, const std::string& name) {
    // A share of a payment: "payee X-OWNER", "TAX X-TREASURY".
    if (const auto gap = name.find(' ');
        gap != std::string::npos && check_organisation_id(name.substr(gap + 1))) {
        return word_text(context, name.substr(0, gap)) + ' ' +
               context.directory().organisation(name.substr(gap + 1));
    }
    if (name == "now_at_earliest") {
        return context.say("wait until", "须等到");
    }
    if (name.ends_with("_ms") && name.find('.') == std::string::npos) {
        return field_label(context, name);
    }
    return visible(context.chinese ? chinese_fact_name(name) : name);
}

std::string review_advice(const Context& context, const json::object& result) {
    const std::string kind = fact_named(result, "facts", "review");
    const std::string asset = fact_named(result, "facts", "asset");
    const std::string sector = fact_named(result, "facts", "sector");
    std::string text;
    for (const Reviewer& reviewer : kReviewers) {
        if (kind.empty() || kind == reviewer.kind) {
            text +=
                context.say("      {0}.\n", "      {1}。\n", reviewer.english, reviewer.chinese);
        }
    }
    return text + fmt::format(
                      "      sanquan asset review --asset {0} --kind {1}{2} --passed --evidence "
                      "DIGEST --until DATE --as AUTHORITY\n",
                      asset.empty() ? "ASSET" : visible(asset),
                      kind.empty() ? "KIND" : visible(kind),
                      sector.empty() ? "" : " --sector " + visible(sector));
}

// A one-off file is its asset's only content, so it is reviewed and taken off sale as a whole.
std::string edition_advice(const Context& context, const json::object& result) {
    const std::string instead = fact_named(result, "would_pass", "operation");
    if (instead == "record_review") {
        return context.say(
            "      This edition is the asset's whole content, so review the asset: sanquan asset "
            "review --help\n",
            "      该版次即资产的全部内容，请对资产作出审查结论：sanquan asset review --help\n");
    }
    if (instead == "change_listing") {
        return context.say(
            "      This edition is the asset's whole content, so delist it: sanquan market change "
            "--listing LISTING --change DELIST --reason REASON\n",
            "      该版次即资产的全部内容，请将其下架：sanquan market change --listing 挂牌编号 "
            "--change DELIST --reason 理由\n");
    }
    return {};
}

// Refusals that come from a form or a requirement name it, whatever their code.
std::string policy_advice(const Context& context, const json::object& result) {
    std::string text;
    const auto add = [&](const char* start, const std::string& value) {
        if (!value.empty()) {
            text.append("      ").append(start).append(visible(value)) += '\n';
        }
    };
    const std::string wanted = fact_named(result, "would_pass", "form");
    const std::string form = wanted.empty() ? fact_named(result, "facts", "form") : wanted;
    google::protobuf::RepeatedPtrField<std::string> signers;
    std::istringstream words(form.empty() ? "" : fact_named(result, "would_pass", "signers"));
    for (std::string word; std::getline(words >> std::ws, word, ',');) {
        *signers.Add() = word;
    }
    add(context.say("Who may sign: ", "签署方："), actors_text(signers, context.chinese));
    for (const auto& fact : member_objects(result, "would_pass")) {
        add("", member_text(fact, "name") == "command" ? member_text(fact, "value") : "");
    }
    add("sanquan statements show ", fact_named(result, "facts", "statement"));
    add("sanquan forms show ", form.find(' ') == std::string::npos ? form : "");
    add("sanquan requirements show ", fact_named(result, "facts", "requirement"));
    return text;
}

// The receipt then offers the company's own region, which would be refused too.
bool is_registrant_abroad(const json::object& result) {
    const std::string own = fact_named(result, "would_pass", "region");
    return find_code(member_text(result, "code")) == Code::kRegionMismatch && !own.empty() &&
           !is_region_shape(own);
}

}  // namespace

std::string fact_lines(const Context& context, const json::object& result, std::string_view list,
                       std::size_t indent) {
    if (list == "would_pass" && is_registrant_abroad(result)) {
        return {};
    }
    std::string currency = fact_named(result, list, "currency");
    if (currency.empty()) {
        currency = fact_named(result, "facts", "currency");
    }
    std::string text;
    for (const auto& fact : member_objects(result, list)) {
        const std::string name = member_text(fact, "name");
        if (name == "command") {
            continue;  // refusal_advice shows it
        }
        const bool remains = name == "tls_key" &&
                             member_text(result, "rule") == "node.revoke_key" &&
                             member_text(result, "code") == "OK";
        text.append(indent, ' ')
            .append(remains ? context.say("remaining TLS key", "仍有效的 TLS 密钥")
                            : fact_label(context, name))
            .append(" = ");
        text.append(fact_value(context, name, member_text(fact, "value"), currency)).append("\n");
    }
    return text;
}

std::string refusal_sentence(const Context& context, const json::object& result,
                             const std::string& usual) {
    return is_registrant_abroad(result)
               ? context.say(
                     "A company abroad cannot register an asset, because an asset's code needs a "
                     "Chinese region. Ask a member in China to register it and to name you as an "
                     "owner.",
                     "资产编码须含中国行政区划代码，因此境外机构不能登记资产。请由境内会员登记，并"
                     "将贵方列为所有权人。")
               : usual;
}

std::string refusal_advice(const Context& context, Code code, const json::object& result) {
    if (member_text(result, "rule") == "edition.change") {
        return edition_advice(context, result);
    }
    if (code == Code::kReviewMissing || code == Code::kReviewExpired ||
        code == Code::kNotReviewAuthority) {
        return review_advice(context, result);
    }
    if (code == Code::kStageOrder) {
        return context.say(
            "      `sanquan asset show CODE` lists the steps that are left, and `sanquan sell` "
            "signs them.\n"
            "      To leave out a stage: sanquan asset skip-stage --asset CODE --stage STAGE "
            "--reason REASON\n",
            "      `sanquan asset show 资产编码` 列出尚待办理的步骤，`sanquan sell` 可一并签署。\n"
            "      声明某步骤无须办理：sanquan asset skip-stage --asset 资产编码 --stage 步骤 "
            "--reason 理由\n");
    }
    if (code == Code::kFreezeRenewed) {
        return context.say(
            "      Another freeze needs both new evidence and a pause as long as the ratification "
            "period.\n",
            "      再次冻结须同时满足两个条件：有新证据，且距上次冻结结束已满一个追认期。\n");
    }
    if (code == Code::kConstraintMalformed || code == Code::kConstraintUnsupported) {
        return std::string(context.say("      Write constraints like these:\n",
                                       "      限制条件的写法如下：\n")) +
               "      dateTime:lteq:2026-12-31T23:59:59+08:00  count:lteq:5  "
               "payAmount:eq:5.00:CNY\n"
               "      purpose:isAnyOf:research,health  spatial:isPartOf:530000  "
               "recipient:eq:X-BUYER\n";
    }
    return code == Code::kFormUnknown ? "      sanquan forms list\n"
                                      : policy_advice(context, result);
}

}  // namespace sanquan::cli
