#include "client/cli/buy/folder_dialogue.h"

#include <utility>

#include "client/cli/buy/description_text.h"
#include "client/cli/buy/holding_text.h"
#include "client/cli/buy/purchase_dialogue.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

std::string received_words(const Context& context, const wire::EditionRecord& edition,
                           const std::string& file) {
    const std::string line =
        edition.replaces() == 0
            ? context.say("Edition {0}: {1}", "第 {0} 版：{1}", edition.number(), file)
            : context.say("Edition {0}, which corrects edition {2}: {1}",
                          "第 {0} 版（更正第 {2} 版）：{1}", edition.number(), file,
                          edition.replaces());
    return edition.note().empty() ? line : line + "\n  " + visible(edition.note());
}

// The event's name for programs, and its sentence.
std::pair<const char*, std::string> edition_event_words(const Context& context,
                                                        trade::EditionEvent event,
                                                        const wire::EditionRecord& edition,
                                                        const std::string& file) {
    const auto number = edition.number();
    switch (event) {
        case trade::EditionEvent::kReceived:
            return {"received", received_words(context, edition, file)};
        case trade::EditionEvent::kReplaced:
            return {"replaced", context.say("Edition {0} was corrected, and has moved to {1}.",
                                            "第 {0} 版已被更正，移至 {1}。", number, file)};
        case trade::EditionEvent::kStopped:
            return {"stopped",
                    context.say("Edition {0} is stopped, so do not use it. It has moved to {1}.",
                                "第 {0} 版已被叫停，请勿使用，现已移至 {1}。", number, file)};
        case trade::EditionEvent::kRestored:
            return {"restored", context.say("Edition {0} is the one to use again: {1}",
                                            "第 {0} 版恢复使用：{1}", number, file)};
        case trade::EditionEvent::kWithdrawn:
            return {
                "withdrawn",
                context.say("The seller has withdrawn edition {0} from sale, and you keep it: {1}",
                            "卖方已撤回第 {0} 版，本方可继续持有。撤回理由：{1}", number,
                            visible(edition.withdrawal()))};
    }
    return {};
}

}  // namespace

void warn_of_package(const Context& context, const trade::PackageReport& package) {
    if (package.is_foreign) {
        context.warn(context.say(
            "{0} is your own file or is damaged, so it was not updated. Move it away to get the "
            "list of current files.",
            "{0} 是本方自有的文件或已损坏，因此未予更新。将其移走后即可生成当前文件的清单。",
            visible(package.file.string())));
    }
    for (const auto& [number, reason] : package.newly_left_out) {
        if (reason == "repeated") {
            context.warn(context.say(
                "datapackage.json leaves out edition {0}, because a later edition has the same "
                "date and name.",
                "此后另有日期和文件名均相同的版次，因此 datapackage.json 未列入第 {0} 版。",
                number));
        } else if (reason == "withdrawn") {
            context.warn(
                context.say("datapackage.json leaves out edition {0}, which was withdrawn.",
                            "第 {0} 版已撤回，未列入 datapackage.json。", number));
        }
    }
}

std::string tell_of_package(const Context& context, const trade::PackageReport& package,
                            boost::json::object& result) {
    if (package.is_foreign || package.file.empty()) {
        return {};
    }
    result["package"] = package.file.string();
    return context.say("Current files, as listed in {0}: {1}.\n",
                       "当前应使用的文件共 {1} 个，清单见 {0}。\n", visible(package.file.string()),
                       package.listed);
}

Status FolderDialogue::confirm_use(const wire::RecordUse& use) {
    tell(context_, context_.say("This download spends one use of licence {0} ({1}).",
                                "本次下载消耗许可 {0} 的一次使用次数（{1}）。",
                                visible(use.grant()), trade::price_words(context_, use.paid())));
    return confirm(context_, flags_, context_.say("Go on?", "是否继续？"));
}

void FolderDialogue::announce(boost::json::object event, const std::string& text) {
    if (follows_ || !context_.json) {
        show(context_, event, text);
    } else {
        events_.emplace_back(std::move(event));
    }
}

void FolderDialogue::on_edition(trade::EditionEvent event, const trade::Edition& edition,
                                const std::filesystem::path& file) {
    const wire::EditionRecord& record = edition.record;
    const auto [name, text] = edition_event_words(context_, event, record, visible(file.string()));
    warnings_.clear();
    boost::json::object told{{"event", name},
                             {"asset", record.asset()},
                             {"edition", record.number()},
                             {"replaces", record.replaces()},
                             {"date", record.date()},
                             {"note", record.note()},
                             {"content", to_hex(record.content())},
                             {"file", file.string()}};
    const std::string promise =
        event == trade::EditionEvent::kReceived
            ? tell_of_fetched_edition(context_, buyer_, promises_, edition, file, told)
            : "";
    announce(std::move(told), promise.empty() ? text : text + "\n  " + promise);
}

// The limit was the user's answer, so nothing is asked.
Status FolderDialogue::renew(const trade::PurchaseOptions& renewal) {
    PurchaseFlags flags{flags_, renewal, ""};
    flags.yes = true;
    const trade::PurchaseReport report =
        trade::purchase(buyer_, flags, *make_purchase_dialogue(context_, flags));
    if (!report.outcome) {
        return explain_failure(context_, buyer_, flags, report);
    }
    const wire::OrderRecord& order = report.order.record;
    SANQUAN_TRY_ASSIGN(const trade::Holding holding, trade::load_holding(buyer_, order.asset()));
    if (const auto licences = holding.licences(); holding.subscription() && licences.size() > 1) {
        if (const TimeMs lapsed{licences[licences.size() - 2].until_ms()};
            lapsed.value < order.placed_ms()) {
            context_.warn(context_.say(
                "Your subscription had ended on {0}. Editions dated between then and the newest "
                "one come only with a plan that includes history.",
                "本方的订阅此前已于 {0} "
                "届满。数据日期介于届满日与最新版次之间的版次，仅在含历史版次的套餐中提供。",
                time_text(lapsed, context_.zone)));
        }
    }
    announce({{"event", "renewed"},
              {"asset", order.asset()},
              {"order", order.id()},
              {"until_ms", std::to_string(holding.until_ms())},
              {"voucher", report.voucher.string()}},
             context_.say("Renewed by order {0} ({1}). {2}", "已续订，订单编号 {0}（{1}）。{2}",
                          visible(order.id()), trade::price_words(context_, order.price()),
                          holding_sentence(context_, holding)));
    return {};
}

void FolderDialogue::warn_once(const std::string& sentence) {
    if (warnings_.insert(sentence).second) {
        context_.warn(sentence);
    }
}

void FolderDialogue::on_trouble(const Error& error) {
    // The detail may name the height or the time, and would then never repeat.
    if (warnings_.insert(std::string(text(error.code))).second) {
        report(context_, error);
        context_.exit = ExitCode::kOk;
        tell(context_, context_.say("This command keeps trying.", "本命令将继续重试。"));
    }
}

void FolderDialogue::on_pass(const trade::FolderReport& report) {
    if (!report.package.is_foreign || !last_.package.is_foreign) {
        warn_of_package(context_, report.package);
    }
    last_ = report;
    promises_ = trade::PromiseCheck(buyer_);
    if (report.is_paused) {
        warn_once(context_.say("New editions pause while your complaint is open.",
                               "本方的投诉了结前，暂停提供新版次。"));
    }
    if (!report.holding.has_time_left() && report.holding.has_downloads_until_ms()) {
        warn_once(
            context_.say("Your licence ended on {0}. You can still download its editions, but "
                         "later ones need `sanquan renew {1}{2}`.",
                         "本方的许可已于 {0} 届满。其所含版次目前仍可下载；如需此后的版次，请执行 "
                         "`sanquan renew {1}{2}`。",
                         time_text(report.holding.until(), context_.zone),
                         visible(report.holding.asset()), flag_with("as", flags_.as)));
    }
    if (report.series.overdue_since) {
        warn_once(context_.say("The next edition was due on {0}.",
                               "下一版次应于 {0} 前发布，现已逾期。",
                               time_text(*report.series.overdue_since, context_.zone)));
    }
    if (follows_ && !std::exchange(has_begun_, true)) {
        tell(context_,
             context_.say("Following the series; editions held: {0}. Press Ctrl-C to stop.",
                          "正在跟踪该系列，已持有 {0} 个版次。按 Ctrl-C 停止。", report.held));
    }
}

std::string FolderDialogue::conclude(const std::filesystem::path& folder,
                                     boost::json::object& result) const {
    result["received"] = last_.received;
    result["held"] = last_.held;
    result["events"] = events_;
    const bool is_licensed = last_.holding.has_time_left();
    if (is_licensed) {
        result["until_ms"] = std::to_string(last_.holding.until_ms());
    }
    return context_.say("Editions in {0}: {1}, of which {2} new.\n",
                        "{0} 中共有 {1} 个版次，本次新增 {2} 个。\n", visible(folder.string()),
                        last_.held, last_.received) +
           tell_of_package(context_, last_.package, result) +
           (is_licensed ? holding_sentence(context_, last_.holding) : "");
}

Result<std::string> fill_folder(Context& context, trade::Buyer& buyer, const PurchaseFlags& flags,
                                const std::string& asset, boost::json::object& result) {
    trade::FollowOptions options;
    static_cast<trade::ReceiveOptions&>(options) = static_cast<const trade::ReceiveOptions&>(flags);
    options.what = asset;
    options.purpose = flags.purpose;
    options.max_price = flags.max_price;
    FolderDialogue dialogue(context, buyer, flags);
    const Status filled = trade::follow_series(buyer, options, dialogue);
    if (filled) {
        return dialogue.conclude(flags.out, result);
    }
    if (trade::lacks_licence(filled.error().code)) {
        SANQUAN_TRY(with_renewal_advice(context, buyer, flags, asset, filled.error()));
    }
    return trade::with_advice(
        filled.error(),
        context.say("Your order is settled. To get the missing editions:\n    {0} fetch {1}{2}{3}",
                    "订单已结算。补下缺少的版次：\n    {0} fetch {1}{2}{3}", program_words(context),
                    asset, flag_with("out", flags.out.string()), flag_with("as", flags.as)));
}

std::string following_advice(const Context& context, const BuyerFlags& flags,
                             const std::string& asset, const std::filesystem::path& folder) {
    return context.say(
        "To get each edition as it appears:\n    {0} fetch {1} -o {2} --follow{3}\n",
        "持续获取新版次：\n    {0} fetch {1} -o {2} --follow{3}\n", visible(program_words(context)),
        visible(asset),
        folder.empty() ? context.say("FOLDER/", "目录/") : visible(shell_word(folder.string())),
        flag_with("as", flags.as));
}

}  // namespace sanquan::cli::buy
