// `sanquan serve clean`: deletes the service's copies that are barred or that nobody can claim, and the host's barred ones.
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstdint>
#include <iostream>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/api/requests.h"
#include "client/cli/serve/commands.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/confirm.h"
#include "client/seller/storage/kept_editions.h"
#include "client/trade/publish/cleaning.h"
#include "client/trade/publish/seller_ledger.h"

namespace sanquan::cli {
namespace {

struct CleanFlags {
    std::string as;
    trade::CleaningScope scope;
    bool dry_run = false;
    bool yes = false;
};

// Its word for programs, and its phrase for people.
std::pair<const char*, std::string> spare_reason_words(const Context& context,
                                                       trade::SpareReason reason) {
    switch (reason) {
        case trade::SpareReason::kStopped:
            return {"stopped", context.say("stopped by an office", "已被主管部门叫停")};
        case trade::SpareReason::kConsentWithdrawn:
            return {"consent-withdrawn", context.say("consent was withdrawn", "同意已被撤回")};
        case trade::SpareReason::kUnclaimed:
            break;
    }
    return {"unclaimed", context.say("nobody can claim it", "已无人有权获取")};
}

std::string spare_copies_table(const Context& context, const trade::CleaningPlan& plan) {
    std::vector<std::vector<std::string>> rows{
        {context.say("asset", "资产"), context.say("edition", "版次"),
         context.say("bytes", "字节数"), context.say("why", "原因"), context.say("where", "位置")}};
    for (const trade::SpareCopy& one : plan.spare) {
        rows.push_back({one.asset, one.edition == 0 ? "-" : std::to_string(one.edition),
                        std::to_string(one.copy.size),
                        spare_reason_words(context, one.reason).second,
                        one.host.empty() ? context.say("here", "本机")
                                         : context.say("at the host", "代存方")});
    }
    return table(context, rows);
}

std::string cleaning_text(const Context& context, const trade::CleaningPlan& plan,
                          bool is_deleted) {
    if (plan.spare.empty()) {
        return context.say("There is nothing to delete. Copies kept: {0} ({1} bytes).\n",
                           "没有可删除的副本。现存副本 {0} 个（{1} 字节）。\n", plan.kept,
                           plan.kept_bytes);
    }
    if (!is_deleted) {
        return context.say("Nothing was deleted.\n", "未删除任何内容。\n");
    }
    return context.say(
        "Copies deleted: {0}. Copies kept: {1} ({2} bytes). Your own files were not touched.\n",
        "已删除副本 {0} 个，保留 {1} 个（{2} 字节）。贵方的原始文件未作改动。\n", plan.spare.size(),
        plan.kept, plan.kept_bytes);
}

Status add_hosts_copies(const Context& context, const trade::SellerLedger& seller,
                        const CleanFlags& flags, std::optional<trade::HostLink>& host,
                        trade::CleaningPlan& plan) {
    auto found = trade::HostLink::find(context, seller, "");
    // This seller has named neither a server nor a host.
    if (!found && found.error().code == Code::kNotFound) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(host, std::move(found));
    if (host) {
        SANQUAN_TRY_ASSIGN(const auto barred,
                           trade::plan_host_cleaning(seller, *host, flags.scope));
        plan.spare.insert(plan.spare.end(), barred.begin(), barred.end());
    }
    return {};
}

Status clean_copies(Context& context, const CleanFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto seller, trade::connect_seller_ledger(context, flags.as));
    if (!flags.scope.asset.empty()) {
        SANQUAN_TRY(api::ListEditions(flags.scope.asset).limit(1).get(*seller.ledger));
    }
    SANQUAN_TRY_ASSIGN(auto plan, trade::plan_cleaning(context, seller, flags.scope));
    // A host that is away must not keep the seller from deleting its own copies.
    std::optional<trade::HostLink> host;
    Status at_host =
        seller.is_server ? Status() : add_hosts_copies(context, seller, flags, host, plan);
    if (!context.json && !plan.spare.empty()) {
        std::cout << spare_copies_table(context, plan) << std::flush;
    }
    const bool deletes = !flags.dry_run && !plan.spare.empty() &&
                         (flags.yes || !can_ask(context) ||
                          ask_yes(context.say("Delete these copies?", "是否删除以上副本？")));
    boost::json::array copies;
    for (const trade::SpareCopy& one : plan.spare) {
        if (deletes) {
            SANQUAN_TRY(
                host && !one.host.empty()
                    ? host->remove(one.asset, one.copy.fingerprint)
                    : seller::remove_kept_edition(seller.folder, one.asset, one.copy.fingerprint));
        }
        copies.emplace_back(
            boost::json::object{{"asset", one.asset},
                                {"edition", one.edition},
                                {"content", one.copy.fingerprint},
                                {"size", std::to_string(one.copy.size)},
                                {"reason", spare_reason_words(context, one.reason).first}});
        if (!one.host.empty()) {
            copies.back().as_object()["host"] = one.host;
        }
    }
    show(context,
         {{"copies", std::move(copies)},
          {"deleted", deletes},
          {"kept", plan.kept},
          {"kept_bytes", std::to_string(plan.kept_bytes)}},
         cleaning_text(context, plan, deletes));
    if (!at_host) {
        std::cerr << context.say(
            "The host's copies were not checked, and remain. Run this command again later.\n",
            "未能核对代存方的副本，这些副本仍然保留。请稍后再次执行本命令。\n");
    }
    return at_host;
}

}  // namespace

void add_clean_command(Subcommand& serve, Context& context, bool& has_run) {
    const auto flags = std::make_shared<CleanFlags>();
    auto* command = serve.add_command(
        "clean", "Delete the service's copies that were stopped, or that nobody can claim",
        "删除交付服务中已被叫停或已无人有权获取的副本",
        "sanquan serve clean --dry-run --as lake-weather");
    command->add_options({
        {"--as", &flags->as, "The seller", "卖方", mandatory()},
        {"--asset", &flags->scope.asset, "Only the copies of this asset", "只处理该资产的副本"},
        {"--unlisted", &flags->scope.has_unlisted,
         "Also those of assets that have no open listing now, unless somebody has paid for them",
         "一并删除当前没有在售挂牌的资产的副本，买方已付费的除外"},
        {"--dry-run", &flags->dry_run, "List them, and delete nothing", "只列出，不删除"},
        {"--yes", &flags->yes, "Do not ask before deleting", "删除前不再确认"},
    });
    on_call(command, context, [&context, &has_run, flags] {
        has_run = true;
        return clean_copies(context, *flags);
    });
}

}  // namespace sanquan::cli
