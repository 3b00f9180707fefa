// `sanquan fetch`: downloads a file, or a series' editions, under a right that the user already has.
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "client/api/requests.h"
#include "client/cli/buy/commands.h"
#include "client/cli/buy/description_text.h"
#include "client/cli/buy/file_check.h"
#include "client/cli/buy/folder_dialogue.h"
#include "client/cli/buy/holding_text.h"
#include "client/cli/buy/purchase_text.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/shell/command.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/buy/edition_folder.h"
#include "client/trade/buy/follow.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

struct FetchFlags : FileFlags, trade::FollowOptions {
    std::string pay_text;
    std::string renew_text;
    std::vector<std::string> checked_files;
    bool is_package_only = false;
};

std::string unaccepted_advice(Context& context, const FetchFlags& flags,
                              const trade::Order& order) {
    if (!can_complain(context, order)) {
        return too_late_advice(context, flags, order);
    }
    return context.say(
        "Accept or complain about order {0} by {1}; silence pays the seller:\n    sanquan "
        "waiting{2}",
        "请在 {1} 前对订单 {0} 验收或投诉，逾期将向卖方付款：\n    sanquan waiting{2}",
        visible(order.id()), time_text(order.complaint_deadline, context.zone),
        flag_with("as", flags.as));
}

Status fetch_file(Context& context, const FetchFlags& flags, trade::Buyer& buyer) {
    FolderDialogue dialogue(context, buyer, flags);
    const trade::FetchReport report = trade::fetch(buyer, flags, dialogue);
    const std::string advice =
        report.unaccepted ? unaccepted_advice(context, flags, *report.unaccepted) : "";
    if (!report.outcome && report.outcome.error().code == Code::kAccessUseNeeded &&
        report.unaccepted) {
        return trade::with_advice(
            report.outcome.error(),
            advice + "\n  " + unpaid_fee_advice(context, flags, *report.unaccepted));
    }
    if (!report.outcome) {
        return advice.empty() ? report.outcome : trade::with_advice(report.outcome.error(), advice);
    }
    boost::json::object result{
        {"asset", report.what.asset},      {"seller", report.what.seller},
        {"order", report.what.order},      {"grant", report.what.grant},
        {"use", report.what.use},          {"file", flags.out.string()},
        {"bytes", output_size(flags.out)}, {"content", to_hex(report.content)}};
    std::string text = output_line(context, flags.out) +
                       tell_of_fetched_file(context, buyer, report, flags.out, result);
    if (report.edition != 0) {
        result["edition"] = report.edition;
        text += context.say("It is edition {0}.\n", "该文件为第 {0} 版。\n", report.edition);
    }
    show(context, result, text + advice);
    return {};
}

Status fetch_folder(Context& context, const FetchFlags& flags, trade::Buyer& buyer) {
    FolderDialogue dialogue(context, buyer, flags, flags.follows);
    SANQUAN_TRY(trade::follow_series(buyer, flags, dialogue));
    boost::json::object result;
    result["folder"] = flags.out.string();
    const std::string text = dialogue.conclude(flags.out, result);
    show(context, result, text);
    return {};
}

Status describe_fetched_folder(Context& context, const FetchFlags& flags, trade::Buyer& buyer) {
    if (std::error_code ignored; !std::filesystem::is_directory(flags.out, ignored)) {
        return fail(Code::kBadRequest,
                    context.say("--package-only needs a folder of editions; give it with -o",
                                "使用 --package-only 时，请用 -o 指定存放版次的目录"));
    }
    SANQUAN_TRY_ASSIGN(const auto asset, trade::find_series(buyer, flags));
    SANQUAN_TRY_ASSIGN(const auto folder, trade::EditionFolder::open(buyer, flags.out, asset));
    SANQUAN_TRY_ASSIGN(const auto series, trade::load_series_head(buyer, asset));
    SANQUAN_TRY_ASSIGN(const auto package,
                       trade::update_data_package(buyer, asset, series, *folder));
    warn_of_package(context, package);
    boost::json::object result;
    result["folder"] = flags.out.string();
    const std::string text = tell_of_package(context, package, result);
    show(context, result, text);
    return {};
}

Status check_output_fits(const Context& context, const FetchFlags& flags, bool is_folder) {
    // SECURITY: a name that the provider chose must never replace one of the user's files.
    if (flags.out.empty() && flags.overwrite) {
        return fail(Code::kBadRequest,
                    context.say("--overwrite needs the file's name; give it with -o",
                                "使用 --overwrite 时，请用 -o 指定文件名"));
    }
    if (is_folder && flags.edition != 0) {
        return fail(Code::kBadRequest,
                    context.say("--edition saves one file; give -o a file's name",
                                "--edition 只保存一个文件；请用 -o 指定文件名"));
    }
    if (!is_folder && (flags.follows || flags.renew_up_to)) {
        return fail(Code::kBadRequest,
                    context.say("--follow and --renew-up-to fill a folder; end -o with a slash",
                                "--follow 和 --renew-up-to 须存入目录；请在 -o 的末尾加上斜杠"));
    }
    return {};
}

// Data on application is not for sale, so the usual advice would mislead.
std::string applicant_advice(const Context& context, const FetchFlags& flags,
                             const api::Provision& provision) {
    using Standing = api::DataApplicationStatus;
    const auto application = provision.application();
    if (application.status() == Standing::kOpen || application.status() == Standing::kOverdue) {
        return context.say("your application has no answer yet; the provider's deadline is {0}",
                           "本方的申请尚未得到答复；提供方的答复期限为 {0}",
                           time_text(TimeMs{application.due_ms()}, context.zone));
    }
    const std::string refusal =
        application.status() == Standing::kRefused
            ? context.say("the provider refused your application: {0}\n  ",
                          "提供方拒绝了本方的申请：{0}\n  ", visible(application.answer_reason()))
            : "";
    const std::string limit = provision.way_text() == "shared"
                                  ? context.say("Only government bodies can get this data.\n  ",
                                                "该数据仅向政府部门共享。\n  ")
                                  : "";
    return refusal + limit +
           context.say(
               "To ask the provider for this data:\n    sanquan apply {0} --purpose PURPOSE "
               "--reason REASON{1}",
               "如需向提供方申请该数据：\n    sanquan apply {0} --purpose 用途 --reason 理由{1}",
               visible(provision.asset()), flag_with("as", flags.as));
}

// Only its parties see an entrusting, so others can learn no more than this.
bool was_never_offered(trade::Buyer& buyer, const std::string& asset) {
    const auto page = api::ListListings().asset(asset).get(buyer.ledger);
    return page && page->listings().empty() && page->next_cursor().empty();
}

Status run_fetch(Context& context, FetchFlags& flags, trade::Buyer& buyer) {
    if (flags.is_package_only) {
        return describe_fetched_folder(context, flags, buyer);
    }
    if (!flags.checked_files.empty()) {
        SANQUAN_TRY_ASSIGN(const auto asset, trade::find_asset_of(buyer, flags.what));
        return check_downloaded_files(context, buyer, asset, flags.checked_files);
    }
    SANQUAN_TRY_ASSIGN(flags.max_price, parse_money_flag(context, flags.max_price_text));
    SANQUAN_TRY_ASSIGN(flags.pay, parse_money_flag(context, flags.pay_text));
    SANQUAN_TRY_ASSIGN(flags.renew_up_to, parse_money_flag(context, flags.renew_text));
    flags.spatial = context.directory().place_code(flags.spatial);
    if (!flags.from.empty()) {
        SANQUAN_TRY_ASSIGN(flags.from, organisation_named(context, flags.from));
    }
    const bool is_folder = trade::names_folder(flags.out);
    SANQUAN_TRY(check_output_fits(context, flags, is_folder));
    if (flags.out.empty()) {
        SANQUAN_TRY_ASSIGN(flags.out, trade::find_file_name(buyer, flags));
    }
    Status fetched =
        is_folder ? fetch_folder(context, flags, buyer) : fetch_file(context, flags, buyer);
    const Code code = fetched ? Code::kOk : fetched.error().code;
    if (!trade::lacks_licence(code) && (code != Code::kPriceAboveLimit || !flags.renew_up_to)) {
        return fetched;
    }
    const auto asset = trade::find_asset_of(buyer, flags.what);
    const auto provision = asset ? trade::find_provision_of(buyer, *asset) : api::Provision();
    if (provision.has_entrusting()) {
        return fail(code,
                    context.say("only its platform can fetch it, once it is entrusted; see "
                                "`sanquan asset show {0}`",
                                "授权运营办结后，仅平台公司可以获取；见 `sanquan asset show {0}`",
                                visible(provision.asset())));
    }
    if (!provision.empty() && provision.way_text() != "open") {
        return fail(code == Code::kAccessNotOpen ? Code::kAccessOnApplication : code,
                    applicant_advice(context, flags, provision));
    }
    if (asset && code == Code::kAccessNotOpen && provision.empty() &&
        was_never_offered(buyer, *asset)) {
        return fail(code,
                    context.say("{0} is not on offer, so you can neither buy it nor apply for it. "
                                "Products made from it may be on sale; see `sanquan market search`",
                                "{0} 未对外提供，无法购买或申请。以其开发的产品可能在售；见 "
                                "`sanquan market search`",
                                visible(*asset)));
    }
    return asset ? with_renewal_advice(context, buyer, flags, *asset, fetched.error()) : fetched;
}

}  // namespace

void add_fetch(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<FetchFlags>();
    auto* command = app.add_command(
        "fetch", "Download a file under your licence, as its new owner, or from the open channel",
        "凭已有许可、以新所有权人身份或从开放渠道下载文件",
        "sanquan fetch 'Scenic spots'\n"
        "  sanquan fetch ASSET -o rain.csv --as lake-ferry\n"
        "  sanquan fetch ASSET -o rain/ --follow --renew-up-to 300.00:CNY --as lake-ferry");
    command->add_note(
        "Open data needs no key and no --as. Without -o, the file keeps its registered name.\n"
        "A counted or paid licence spends one use per download, and none for resuming.\n"
        "A folder gets every edition that your licence includes. Its datapackage.json lists the "
        "current files.\n\n",
        "无条件开放的数据无需密钥和 --as。省略 -o 时，按登记的文件名保存。\n"
        "计次或按次付费的许可，每次下载消耗一次使用次数，续传不消耗。\n指定目录时，下载许可包含的全"
        "部版次；其中的 datapackage.json 列出当前应使用的文件。\n\n");
    command->add_options(
        {{"what", &flags->what, "Asset code, or the id of your order, grant or listing",
          "资产编码，或本方的订单、授权、挂牌编号", mandatory()}});
    add_file_flags(*command, context, *flags, *flags, flags->purpose);
    flags->admits_visitors = true;
    command->get_option("--as")->required(false);
    command->get_option("--out")->required(false);
    command->add_options({
        {"--check", &flags->checked_files,
         "Only check that this file is a registered edition, and as described; may be repeated",
         "不下载，只核对该文件是否为登记的版次、是否与描述相符；可多次指定", one_value_each()},
        {"--package-only", &flags->is_package_only, "Only update the folder's datapackage.json",
         "不下载，只更新目录中的 datapackage.json"},
        {"--edition", &flags->edition, "This edition (default: the newest that you may have)",
         "指定版次（默认为本方可获得的最新版次）", from_to(1U, UINT32_MAX - 1)},
        {"--follow", &flags->follows, "Keep running, and fetch each edition as it appears",
         "持续运行，每有新版次即下载", not_with("--edition")},
        {"--renew-up-to", &flags->renew_text,
         "Renew shortly before the licence ends, if that costs at most this and the series is not "
         "overdue",
         "许可即将届满时自动续订，每次续订不超过此金额；系列逾期未更新时不续订",
         not_with("--edition")},
        {"--from", &flags->from, "Who serves an open file (default: its largest owner)",
         "提供开放文件的机构（默认为份额最大的所有权人）"},
        {"--pay", &flags->pay_text, "Total for one use (default: the price that the licence names)",
         "一次使用的付款总额（默认为许可载明的价格）"},
        {"--recipient", &flags->recipient, "Who receives the data, if the licence limits that",
         "数据接收方（许可对此有限制时填写）"},
        {"--spatial", &flags->spatial, "Where the data is used, if the licence limits that",
         "使用地区（许可对此有限制时填写）"},
    });
    command->get_option("--check")->excludes("--out");
    command->get_option("--package-only")
        ->excludes("--follow")
        ->excludes("--renew-up-to")
        ->excludes("--edition");
    on_call(command, context, [&context, flags] {
        return run_as_buyer(context, *flags,
                            [&](trade::Buyer& buyer) { return run_fetch(context, *flags, buyer); });
    });
}

}  // namespace sanquan::cli::buy
