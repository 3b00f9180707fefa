#include "client/cli/sell/sale_text.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <map>

#include "client/cli/queries/steps_text.h"
#include "client/cli/sell/inside_text.h"
#include "client/cli/sell/plan_text.h"
#include "client/cli/shell/command.h"
#include "client/support/directory.h"
#include "client/support/error_text.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/sell/files/sealed_offer.h"
#include "client/trade/sell/listing/publicity.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli {
namespace {

std::string host_advice(const Context& context, const trade::SellingParty& party,
                        const trade::Sale& sale) {
    if (sale.is_api()) {
        return context.say(
            "  A host answers no calls, so you need a server of your own; see `sanquan serve "
            "--help`.\n",
            "  代存方不提供接口调用，贵方须自行运行交付服务；见 `sanquan serve --help`。\n");
    }
    return context.say("  If your host does not have the file yet:\n",
                       "  如代存方尚未收到该文件，请执行：\n") +
           fmt::format(
               "    sanquan trade host-asset --asset {0} --host {1} --as {2}\n    sanquan serve "
               "upload {0} --as {2}\n",
               visible(sale.file.asset), visible(party.host), party.id);
}

namespace json = boost::json;

std::string sample_advice(const Context& context, const trade::SellingParty& party,
                          const trade::Sale& sale) {
    if (sale.sample.empty()) {
        return {};
    }
    if (sale.file.asset.empty()) {
        return context.say("  Give --sample again once the file is registered.\n",
                           "  文件登记后，请再次指定 --sample。\n");
    }
    std::string owners;
    for (const auto& owner : trade::owners_of(sale)) {
        if (!sale.consenting.contains(owner.first) && owner.first != party.id) {
            owners += (owners.empty() ? "" : ", ") + context.directory().organisation(owner.first);
        }
    }
    if (owners.empty()) {
        return {};
    }
    return context.say(
        "  The sample is shown only with the consent of {0}. Send them the file:\n    {1}\n",
        "  样例须经 {0} 同意方可展示。请将样例文件发给对方，由其执行：\n    {1}\n", owners,
        fmt::format("sanquan attest {} --of {}{} --as OWNER", trade::kSampleConsentForm,
                    visible(sale.file.asset), flag_with("file", sale.options.sample.text)));
}

std::string sealed_offer_advice(const Context& context, const trade::Sale& sale) {
    if (!sale.options.sealed.is_set) {
        return {};
    }
    if (sale.file.asset.empty()) {
        return context.say("  Give --sealed again once the file is registered.\n",
                           "  文件登记后，请再次指定 --sealed。\n");
    }
    std::string owners;
    for (const auto& owner : trade::owners_of(sale)) {
        if (!sale.sealed.consenting.contains(owner.first)) {
            owners += (owners.empty() ? "" : ", ") + context.directory().organisation(owner.first);
        }
    }
    if (owners.empty() && sale.sealed.state != text(Code::kSealedConsentMissing)) {
        return {};
    }
    return context.say(
        "  Sealed delivery needs the consent of {0}, because a proof discloses 16 KiB:\n    "
        "sanquan "
        "attest {1} --of {2} --as OWNER\n",
        "  举证会披露 16 KiB 内容，因此密封交付须经 {0} 同意：\n    sanquan attest {1} --of {2} "
        "--as "
        "OWNER\n",
        owners.empty() ? context.say("the owners of each source", "各来源资产的所有权人") : owners,
        trade::kSealedConsentForm, owners.empty() ? "SOURCE" : visible(sale.file.asset));
}

// The node's commands for the seller know neither the file nor the terms.
api::AssetSteps with_own_commands(const trade::SellingParty& party, const trade::Sale& sale) {
    json::array steps;
    for (const auto& step : open_steps(sale.way.answer)) {
        json::object shown = step.json();
        if (step.step() == "contract") {
            shown["command"] = sale_command(sale, {{"contract", "CONTRACT"}});
        } else if (step.command().starts_with(sale.is_provided ? "sanquan provide "
                                                               : "sanquan sell FILE")) {
            const bool is_own = sale.terms.seller == party.id || step.role() == "owner";
            shown["command"] = is_own ? sale_command(sale) : operators_command(sale);
        }
        steps.push_back(std::move(shown));
    }
    return trade::with_steps(sale.way.answer, std::move(steps));
}

std::string failure_text(const Context& context, const trade::Sale& sale, const Error& failure) {
    if (!sale.refusal.empty()) {
        return step_refusal_text(context, sale.refusal);
    }
    const CodeInfo& code = info(failure.code);
    std::string detail = translated(context, failure.context);
    std::ranges::replace(detail, '\n', ' ');
    return "    " + paint(context, 'r', std::string(code.text)) + ": " +
           std::string(context.chinese ? code.chinese : code.english) + "\n    " + visible(detail) +
           '\n';
}

std::string sale_heading(const Context& context, const trade::Sale& sale) {
    std::string text = paint(context, 'b', visible(sale.name));
    if (!sale.file.asset.empty() && sale.name != sale.file.asset) {
        text += context.say(": asset {0}", "：资产 {0}", visible(sale.file.asset));
    }
    if (const std::string plan = sale.listed ? sale.listed->plan().name() : sale.options.plan.text;
        !plan.empty()) {
        text += context.say(", plan {0}", "，套餐 {0}", visible(plan));
    }
    if (const std::string listing = visible(sale.way.listing); !listing.empty()) {
        text += context.say(", listing {0}", "，挂牌 {0}", listing);
    }
    if (!sale.is_stuck() && sale.way.on_sale) {
        text += paint(context, 'g', context.say(", on sale", "，在售"));
    }
    return text + '\n';
}

// Several sales may be plans of one file.
bool has_many_files(const std::vector<trade::Sale>& sales) {
    return std::ranges::any_of(
        sales, [&](const trade::Sale& sale) { return sale.name != sales.front().name; });
}

}  // namespace

std::string what_follows(Context& context, const trade::SellingParty& party,
                         const trade::Sale& sale, bool is_one_of_many) {
    if (sale.failure) {
        return failure_text(context, sale, *sale.failure);
    }
    if (!sale.draft.empty() && !sale.series.is_live && !sale.series.authority.empty()) {
        return context.say(
            "  A series needs new reviews, which interrupt running licences, so {1} must sign "
            "too.\n"
            "  `sanquan waiting` shows draft {0} to all who must sign. Then run this again.\n",
            "  改为系列须重新审查，其间现有许可暂停使用，因此须经 {1} 会签。\n"
            "  各签署方可用 `sanquan waiting` 查看待签文件 {0}。签署后请重新执行本命令。\n",
            visible(sale.draft), context.directory().organisation(sale.series.authority));
    }
    if (!sale.draft.empty()) {
        return context.say(
            "  Next, the other owners sign draft {0}, which `sanquan waiting` shows them.\n",
            "  下一步由其他所有权人签署待签文件 {0}，对方可用 `sanquan waiting` 查看。\n",
            visible(sale.draft));
    }
    trade::Sale shown = sale;
    if (is_one_of_many) {
        shown.name = "FILE";
    }
    std::string text = steps_text(context, with_own_commands(party, shown));
    const bool needs_server = !party.server.empty() && sale.listed && sale.terms.seller == party.id;
    if (needs_server && !party.host.empty()) {
        text += host_advice(context, party, sale);
    } else if (needs_server && sale.is_api()) {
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
    return sale.is_provided ? text : text + plan_advice(context, party, shown);
}

std::string sales_report(Context& context, const trade::SellingParty& party,
                         const std::vector<trade::Sale>& sales) {
    std::vector<std::pair<std::string, std::string>> groups;  // what follows, and for which files
    std::map<std::string, std::size_t> places;
    const bool are_many = has_many_files(sales);
    for (const trade::Sale& sale : sales) {
        const std::string next = what_follows(context, party, sale, are_many) +
                                 (sale.failure ? ""
                                               : sample_advice(context, party, sale) +
                                                     sealed_offer_advice(context, sale));
        const auto [place, is_new] = places.emplace(next, groups.size());
        if (is_new) {
            groups.emplace_back(next, "");
        }
        groups[place->second].second += sale_heading(context, sale);
    }
    std::string text;
    for (const auto& [next, headings] : groups) {
        text.append(text.empty() ? "" : "\n").append(headings).append(next);
    }
    return text;
}

void warn_of_moved_file(const Context& context, const trade::Sale& sale) {
    context.warn(context.say("{0} was {1} before.", "{0} 即原来的 {1}。", visible(sale.name),
                             visible(sale.moved_from.string())));
}

void warn_of_kept_level(const Context& context, const trade::Sale& sale) {
    context.warn(context.say("{0}: its level stays {1}; only an authority can lower it",
                             "{0}：级别仍为 {1}，只有主管部门可以调低", visible(sale.name),
                             visible(sale.way.asset.level_text())));
}

json::object sales_json(const std::vector<trade::Sale>& sales) {
    json::array all;
    for (const trade::Sale& sale : sales) {
        json::array steps;
        for (const auto& step : open_steps(sale.way.answer)) {
            steps.push_back(step.json());
        }
        json::object shown{
            {"file", sale.name},
            {"on_sale", !sale.failure && sale.way.on_sale},
            {"signed", json::array(sale.signed_steps.begin(), sale.signed_steps.end())},
            {"steps", std::move(steps)}};
        for (const auto& [name, id] :
             {std::pair{"asset", sale.file.asset}, std::pair{"draft", sale.draft},
              std::pair{"sealed", sale.options.sealed.is_set ? sale.sealed.state : ""},
              std::pair{"plan", sale.listed ? sale.listed->plan().name() : sale.options.plan.text},
              std::pair{"replaces", sale.chosen.replaces},
              std::pair{"listing", sale.way.listing}}) {
            if (!id.empty()) {
                shown[name] = id;
            }
        }
        if (sale.customers.is_known) {
            shown["customers"] = {{"asset", sale.customers.asset},
                                  {"count", sale.customers.count},
                                  {"agreed_prices", sale.chosen.agreed_prices}};
        }
        json::array findings;
        for (const trade::RouteFinding& finding : sale.findings) {
            findings.push_back(json::object{{"route", finding.route},
                                            {"kind", finding.kind},
                                            {"detail", visible(finding.sentence)}});
        }
        if (!findings.empty()) {
            shown["findings"] = std::move(findings);
        }
        add_inside_json(sale, shown);
        if (!sale.preview.empty()) {
            shown["preview"] = sale.preview.json();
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
    json::object answer =
        all.empty() || has_many_files(sales) ? json::object() : all.front().as_object();
    answer["sales"] = std::move(all);
    return answer;
}

}  // namespace sanquan::cli
