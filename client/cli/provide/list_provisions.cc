// `sanquan provide --list`: the ledger's applications and holders, beside the downloads that the service or host reports.
#include <algorithm>
#include <boost/json/array.hpp>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/api/requests.h"
#include "client/cli/provide/commands.h"
#include "client/cli/queries/provision_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/open_data.h"
#include "client/trade/sell/listing/tariff.h"
#include "client/trade/sell/sale_records.h"

namespace sanquan::cli {
namespace {

struct ProvidedDataset {
    api::Provision provision;
    std::vector<api::DataApplication> applications = {};
    std::vector<api::DataHolder> holders = {};
    std::optional<trade::ReportedDownloads> downloads = {};
    std::string address = {};
};

bool awaits_provider(const api::DataApplication& application) {
    return application.status_text() == "OPEN" || application.status_text() == "OVERDUE";
}

// An empty `asset` stands for all.
Result<std::map<std::string, ProvidedDataset>> load_provided(Context& context,
                                                             trade::Ledger& ledger,
                                                             const std::string& asset) {
    Progress progress(context, context.say("asking the ledger", "正在查询账本"));
    SANQUAN_TRY_ASSIGN(const auto provisions,
                       trade::load_list(ledger, api::ListProvisions().side("provider").limit(100),
                                        &api::ProvisionPage::provisions, trade::kEveryPage));
    auto reported = trade::load_reported_downloads(ledger, *trade::make_seller_link());
    if (!reported && !provisions.empty()) {
        context.warn(context.say("No service or host has reported downloads: {0}",
                                 "未能从交付服务或代存方取得下载次数：{0}",
                                 text(reported.error().code)));
    }
    std::map<std::string, ProvidedDataset> datasets;
    for (const auto& provision : provisions) {
        const std::string code = provision.asset();
        if (!asset.empty() && code != asset) {
            continue;
        }
        progress.update(visible(code));
        ProvidedDataset& one = datasets[code];
        one.provision = provision;
        SANQUAN_TRY_ASSIGN(one.holders,
                           trade::load_list(ledger, api::ListDataHolders(code).limit(200),
                                            &api::DataHolderPage::holders, trade::kEveryPage));
        if (!provision.path().empty()) {
            SANQUAN_TRY_ASSIGN(one.address, trade::load_open_address(context, ledger, code));
        }
        if (reported) {
            one.downloads = (*reported)[code];
        }
    }
    SANQUAN_TRY_ASSIGN(
        const auto applications,
        trade::load_list(ledger, api::ListDataApplications().side("provider").limit(100),
                         &api::DataApplicationPage::applications, trade::kEveryPage));
    for (const auto& application : applications) {
        if (const auto found = datasets.find(application.asset()); found != datasets.end()) {
            found->second.applications.push_back(application);
        }
    }
    return datasets;
}

std::string holders_state(const Context& context, const api::DataHolder& holder) {
    if (holder.has_blocked_by()) {
        return context.say("barred: {0}", "不可用：{0}", visible(holder.blocked_by()));
    }
    return holder.running() ? context.say("running", "有效") : context.say("ended", "已终止");
}

std::string holders_downloads(const ProvidedDataset& one, const api::DataHolder& holder) {
    if (!one.downloads || holder.role_text() == "host") {
        return {};
    }
    const auto found = one.downloads->by_holder.find(holder.holder());
    return std::to_string(found == one.downloads->by_holder.end() ? 0 : found->second);
}

boost::json::object provided_json(const ProvidedDataset& one) {
    boost::json::object shown = one.provision.json();
    boost::json::array applications;
    for (const auto& application : one.applications) {
        applications.emplace_back(application.json());
    }
    boost::json::array holders;
    for (const auto& holder : one.holders) {
        holders.emplace_back(holder.json()).as_object()["downloads"] =
            holders_downloads(one, holder);
    }
    shown["applications"] = std::move(applications);
    shown["holders"] = std::move(holders);
    if (one.downloads) {
        shown["downloads"] = std::to_string(one.downloads->total);
    }
    if (!one.address.empty()) {
        shown["address"] = one.address;
    }
    return shown;
}

std::vector<std::string> provided_row(const Context& context, const ProvidedDataset& one) {
    const api::Provision& provision = one.provision;
    const api::Text title = provision.title();
    std::string restricted = provision.way_text() == "shared"
                                 ? context.say("shared", "共享")
                                 : context.say("on application", "有条件开放");
    std::string state =
        provision.obtainable() ? context.say("obtainable", "可获取") : visible(provision.state());
    if (const auto terms = provision.entrusting(); !terms.empty()) {
        restricted =
            context.say("{0}, for {1}", "{0}，分成 {1}",
                        value_text(context, "name", terms.platform_name().json()),
                        trade::share_text(static_cast<std::uint32_t>(terms.basis_points())));
        state = entrusting_state_text(context, terms) +
                (terms.has_grant() && !provision.obtainable() ? " (" + state + ')' : "");
    }
    const auto is_recipient = [](const api::DataHolder& holder) {
        return holder.running() && holder.role_text() != "host";
    };
    return {visible(provision.asset()),
            visible((context.chinese && !title.zh().empty()) || title.en().empty() ? title.zh()
                                                                                   : title.en()),
            provision.way_text() == "open" ? context.say("open", "无条件开放") : restricted,
            state,
            std::to_string(std::ranges::count_if(one.applications, awaits_provider)),
            std::to_string(std::ranges::count_if(one.holders, is_recipient)),
            one.downloads ? std::to_string(one.downloads->total) : "?"};
}

std::string provided_details(const Context& context, const ProvidedDataset& one) {
    std::vector<std::vector<std::string>> applications{
        {context.say("applicant", "申请方"), context.say("purpose", "用途"),
         context.say("status", "状态"), context.say("answer due", "答复期限")}};
    for (const auto& application : one.applications) {
        applications.push_back({context.directory().organisation(application.applicant()),
                                visible(application.purpose()),
                                word_text(context, application.status_text()),
                                date_text({application.due_ms()}, context.zone)});
    }
    std::vector<std::vector<std::string>> holders{
        {context.say("holder", "持有方"), context.say("as", "身份"),
         context.say("since", "起始日期"), context.say("access", "访问权"),
         context.say("downloads", "下载次数")}};
    for (const auto& holder : one.holders) {
        holders.push_back({context.directory().organisation(holder.holder()),
                           holder.role_text() == "host" ? context.say("host", "代存方")
                                                        : context.say("recipient", "接收方"),
                           date_text({holder.since_ms()}, context.zone),
                           holders_state(context, holder), holders_downloads(one, holder)});
    }
    return (one.address.empty() ? "" : '\n' + visible(one.address) + '\n') +
           (one.applications.empty() ? "" : '\n' + table(context, applications)) +
           (one.holders.empty() ? "" : '\n' + table(context, holders));
}

Status list_received(Context& context, trade::Ledger& ledger, const std::string& as) {
    SANQUAN_TRY_ASSIGN(const auto provisions,
                       trade::load_list(ledger, api::ListProvisions().side("recipient").limit(100),
                                        &api::ProvisionPage::provisions, trade::kEveryPage));
    boost::json::array all;
    for (const auto& provision : provisions) {
        all.emplace_back(provision.json());
    }
    show(context, {{"datasets", std::move(all)}},
         provisions.empty()
             ? context.say("Nobody provides or entrusts data to you.\n",
                           "目前没有机构向贵方提供数据或授权运营。\n")
             : provisions_table(context, provisions) +
                   context.say("To download one: sanquan fetch TITLE{0}\n",
                               "下载：sanquan fetch 名称{0}\n", flag_with("as", as)));
    return {};
}

}  // namespace

Status list_provisions(Context& context, trade::Ledger& ledger, const ProvideFlags& flags) {
    if (flags.lists_received) {
        return list_received(context, ledger, flags.as);
    }
    const std::string asset = typed_options(flags.values).asset.text;
    SANQUAN_TRY_ASSIGN(const auto datasets, load_provided(context, ledger, asset));
    std::vector<std::vector<std::string>> rows{
        {context.say("asset", "资产"), context.say("title", "名称"), context.say("way", "提供方式"),
         context.say("state", "状态"), context.say("to answer", "待答复申请"),
         context.say("holders", "持有方"), context.say("downloads", "下载次数")}};
    boost::json::array all;
    bool has_tasks = false;
    for (const auto& [code, one] : datasets) {
        all.emplace_back(provided_json(one));
        rows.push_back(provided_row(context, one));
        has_tasks = has_tasks || std::ranges::any_of(one.applications, awaits_provider);
    }
    const std::string as = flag_with("as", flags.as);
    std::string said =
        asset.empty()
            ? context.say("You provide nothing; see `sanquan provide --help`.\n",
                          "贵方尚未提供数据；见 `sanquan provide --help`。\n")
            : context.say(
                  "You do not provide it now. Its earlier holders: sanquan asset holders {0}{1}\n",
                  "贵方目前未提供该数据集。查看以往的持有方：sanquan asset holders {0}{1}\n",
                  visible(asset), as);
    if (!datasets.empty()) {
        said =
            table(context, rows) +
            (datasets.size() == 1
                 ? provided_details(context, datasets.begin()->second)
                 : context.say(
                       "For one dataset's address, applications and holders, add --asset TITLE.\n",
                       "加 --asset 名称，可查看单个数据集的地址、申请和持有方。\n"));
    }
    show(context, {{"datasets", std::move(all)}},
         said + (has_tasks ? context.say("To answer the applications: sanquan approve{0}\n",
                                         "答复申请：sanquan approve{0}\n", as)
                           : ""));
    return {};
}

}  // namespace sanquan::cli
