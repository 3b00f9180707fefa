#include "client/cli/queries/provision_text.h"

#include <algorithm>

#include "client/cli/queries/content_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/site_address.h"
#include "client/support/visible.h"
#include "client/trade/sell/listing/tariff.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {
namespace {

std::string provided_way_text(const Context& context, const api::Provision& dataset) {
    switch (dataset.way()) {
        case api::ProvisionWay::kOpen:
            return context.say("open to everybody", "无条件开放");
        case api::ProvisionWay::kApplication:
            return context.say("on application", "有条件开放");
        case api::ProvisionWay::kShared:
            return context.say("shared between offices", "部门间共享");
        case api::ProvisionWay::kEntrusted:
            return entrusting_state_text(context, dataset.entrusting());
        case api::ProvisionWay::kUnknown:
            break;
    }
    return visible(dataset.way_text());
}

// Without a portal on the ledger, the node names the service, whose certificate no browser knows.
std::string shown_open_address(const Context& context, const api::Provision& dataset) {
    const bool is_at_service = dataset.address().ends_with("/v1" + dataset.path());
    const std::string site = is_at_service ? load_site_address(context) : "";
    return site.empty() ? dataset.address() : site + dataset.path();
}

std::string own_application_line(const Context& context, const api::DataApplication& application) {
    const std::string due = time_text({application.due_ms()}, context.zone);
    switch (application.status()) {
        case api::DataApplicationStatus::kOpen:
            return context.say("Your application must be answered by {0}.\n",
                               "贵方的申请应于 {0} 前得到答复。\n", due);
        case api::DataApplicationStatus::kOverdue:
            return context.say("The answer to your application has been overdue since {0}.\n",
                               "贵方的申请已于 {0} 到期，至今未获答复。\n", due);
        case api::DataApplicationStatus::kApproved:
            return context.say("Your application is approved.\n", "贵方的申请已获批准。\n");
        case api::DataApplicationStatus::kRefused:
            return context.say("Your application was refused: {0}\n", "贵方的申请被驳回：{0}\n",
                               visible(application.answer_reason()));
        case api::DataApplicationStatus::kWithdrawn:
        case api::DataApplicationStatus::kEnded:
            return context.say("Your application, or the access that it gave you, has ended.\n",
                               "贵方的申请或据此取得的使用权已终止。\n");
        case api::DataApplicationStatus::kUnknown:
            break;
    }
    return {};
}

}  // namespace

std::string entrusting_state_text(const Context& context, const api::Entrusting& entrusting) {
    if (entrusting.status() == api::EntrustingStatus::kEntrusted) {
        return context.say("entrusted until {0}", "已授权运营，至 {0}",
                           date_text({entrusting.until_ms()}, context.zone));
    }
    return entrusting.status() == api::EntrustingStatus::kLapsed
               ? context.say("no longer entrusted", "授权运营已终止")
               : context.say("not entrusted yet", "授权运营办理中");
}

std::string obtain_line(const Context& context, const api::Provision& dataset,
                        const std::string& as) {
    if (dataset.has_entrusting() && !dataset.entrusting().has_grant()) {
        return {};
    }
    if (!dataset.obtainable()) {
        return context.say(
            "Nobody can get the file now. For the reason, run: sanquan explain {0}\n",
            "该文件目前无法获取。查看原因：sanquan explain {0}\n", shell_word(dataset.state()));
    }
    const std::string asset = shell_word(dataset.asset());
    if (dataset.held() || dataset.way() == api::ProvisionWay::kOpen) {
        return context.say("To download: sanquan fetch {0}{1}\n", "下载：sanquan fetch {0}{1}\n",
                           asset, flag_with("as", as));
    }
    const auto status = dataset.application().status();
    if (dataset.way() != api::ProvisionWay::kApplication || dataset.has_withdrawal() ||
        status == api::DataApplicationStatus::kOpen ||
        status == api::DataApplicationStatus::kOverdue) {
        return {};
    }
    return context.say("To apply: sanquan apply {0} --purpose PURPOSE --reason REASON{1}\n",
                       "申请：sanquan apply {0} --purpose 用途 --reason 理由{1}\n", asset,
                       flag_with("as", as.empty() ? "ORG" : as));
}

std::string provision_page(const Context& context, const api::Provision& dataset,
                           const std::string& as) {
    std::string page =
        paint(context, 'b', value_text(context, "title", dataset.title().json())) + '\n';
    const auto add = [&](const char* label, const std::string& value) {
        if (!value.empty()) {
            page += context.say("  {0}: {1}\n", "  {0}：{1}\n", label, value);
        }
    };
    std::string conditions = dataset.conditions();
    std::ranges::replace(conditions, '\n', ' ');
    add(context.say("provided", "开放属性"), provided_way_text(context, dataset));
    add(context.say("provider", "提供单位"),
        value_text(context, "name", dataset.provider_name().json()));
    if (const auto terms = dataset.entrusting(); !terms.empty()) {
        add(context.say("platform", "平台公司"),
            context.directory().organisation(terms.platform()));
        add(context.say("owners' share", "分成比例"),
            trade::share_text(static_cast<std::uint32_t>(terms.basis_points())));
        add(context.say("minimum price", "最低价格"),
            terms.has_price_min() ? value_text(context, "money", terms.price_min().json()) : "");
    }
    for (const std::string& office : dataset.offices()) {
        add(context.say("shared with", "共享对象"),
            value_text(context, "organisation", boost::json::string(office)));
    }
    add(context.say("conditions", "开放条件"), visible(conditions));
    add(context.say("terms of use", "使用条款"), visible(dataset.terms()));
    add(context.say("file", "文件"), visible(dataset.file_name()));
    add(context.say("data of", "数据日期"), visible(dataset.date()));
    add(context.say("updated", "更新时间"), time_text({dataset.modified_ms()}, context.zone));
    add(context.say("address", "下载地址"), visible(shown_open_address(context, dataset)));
    page += product_content_text(context, dataset.json());
    if (dataset.has_application()) {
        page += own_application_line(context, dataset.application());
    }
    return page + obtain_line(context, dataset, as);
}

std::string provisions_table(const Context& context, const std::vector<api::Provision>& datasets) {
    std::vector<std::vector<std::string>> rows{
        {context.say("asset", "资产编码"), context.say("title", "名称"),
         context.say("provider", "提供单位"), context.say("provided", "开放属性"),
         context.say("updated", "更新日期")}};
    for (const api::Provision& dataset : datasets) {
        rows.push_back({visible(dataset.asset()),
                        value_text(context, "title", dataset.title().json()),
                        value_text(context, "name", dataset.provider_name().json()),
                        provided_way_text(context, dataset),
                        date_text({dataset.modified_ms()}, context.zone)});
    }
    return table(context, rows);
}

}  // namespace sanquan::cli
