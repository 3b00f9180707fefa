// `sanquan renew`: buys the next term of a licence, or the next package of calls.
#include <boost/json/object.hpp>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>

#include "client/cli/buy/commands.h"
#include "client/cli/buy/folder_dialogue.h"
#include "client/cli/buy/holding_text.h"
#include "client/cli/buy/purchase_dialogue.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/confirm.h"
#include "client/lib/download_request.h"
#include "client/lib/shared_connections.h"
#include "client/support/open_file.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/buy/fetch.h"
#include "client/trade/buy/renewal.h"
#include "client/trade/call/packages.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli::buy {
namespace {

struct RenewFlags : FileFlags, trade::RenewalOptions {
    std::string asset;
};

Result<trade::Holding> load_renewable(const Context& context, trade::Buyer& buyer,
                                      const RenewFlags& flags) {
    SANQUAN_TRY_ASSIGN(const std::string asset, trade::find_asset_of(buyer, flags.asset));
    SANQUAN_TRY_ASSIGN(trade::Holding holding, trade::load_holding(buyer, asset));
    if (!holding.renews().empty()) {
        return holding;
    }
    return fail(Code::kNothingToRenew,
                context.say("{0}. To see what you hold:\n    {1} holdings{2}",
                            "{0}。查看本方持有的许可：\n    {1} holdings{2}", asset,
                            program_words(context), flag_with("as", flags.as)));
}

// A renewal has a delivery like any order. Without -o it waits in the profile, as evidence, until the order is settled.
trade::PurchaseReport renew_file(const Context& context, trade::Buyer& buyer, PurchaseFlags& flags,
                                 trade::PurchaseListener& dialogue) {
    if (!flags.out.empty()) {
        return trade::purchase(buyer, flags, dialogue);
    }
    const std::filesystem::path folder = context.profile_dir / "renewals" /
                                         client::encode_segment(buyer.id() + '-' + flags.reference);
    flags.out = folder / "delivery";
    trade::PurchaseReport report;
    report.outcome = make_private_folder(folder);
    if (report.outcome) {
        report = trade::purchase(buyer, flags, dialogue);
    }
    std::error_code ignored;
    if (report.proven) {
        std::filesystem::remove_all(folder, ignored);
        report.proven.reset();
    }
    // These go only if they are empty.
    if (report.order.id().empty()) {
        std::filesystem::remove(folder, ignored);
    }
    std::filesystem::remove(folder.parent_path(), ignored);
    return report;
}

boost::json::object renewal_json(const trade::PurchaseReport& report,
                                 const trade::Holding& holding) {
    const wire::OrderRecord& order = report.order.record;
    boost::json::object result{{"asset", order.asset()},
                               {"listing", order.listing()},
                               {"order", order.id()},
                               {"reference", report.reference},
                               {"status", wire::OrderStatus_Name(order.status())},
                               {"ordered", report.has_ordered},
                               {"grant", order.usage_grant()},
                               {"until_ms", std::to_string(holding.until_ms())},
                               {"holding", holding.json()}};
    if (order.has_price()) {
        result["price"] = to_json(order.price());
    }
    if (report.proven) {
        result["voucher"] = report.voucher.string();
    }
    return result;
}

std::string renewal_text(const Context& context, const RenewFlags& flags,
                         const trade::PurchaseReport& report, const trade::Holding& holding) {
    const std::string id = visible(report.order.id());
    if (report.order.status() != wire::SETTLED) {
        return context.say("Order {0} is not settled. To see why:\n    sanquan trade show {0}{1}",
                           "订单 {0} 尚未结算。查看原因：\n    sanquan trade show {0}{1}", id,
                           flag_with("as", flags.as));
    }
    if (report.was_settled) {
        return context.say(
            "You have already renewed by order {0}, so nothing was paid now. {1}To add another "
            "term on purpose, add --reference after-{0}.",
            "本方已通过订单 {0} 续订，本次未付款。{1}如确需再续一期，请加上 --reference "
            "after-{0}。",
            id, holding_sentence(context, holding));
    }
    return context.say("Renewed by order {0} ({1}). {2}", "已续订，订单编号 {0}（{1}）。{2}", id,
                       trade::price_words(context, report.order.record.price()),
                       holding_sentence(context, holding)) +
           (report.proven
                ? context.say("The voucher is in {0}.", "凭证已保存到 {0}。",
                              visible(report.voucher.string()))
                : context.say("For a voucher:\n    sanquan prove trade {0} -o {0}.voucher{1}",
                              "获取凭证：\n    sanquan prove trade {0} -o {0}.voucher{1}", id,
                              flag_with("as", flags.as)));
}

Status run_renew(Context& context, RenewFlags& flags, trade::Buyer& buyer) {
    SANQUAN_TRY_ASSIGN(flags.max_price, parse_money_flag(context, flags.max_price_text));
    flags.is_asked = !flags.yes && can_ask(context);
    SANQUAN_TRY_ASSIGN(const trade::Holding before, load_renewable(context, buyer, flags));
    SANQUAN_TRY_ASSIGN(const trade::Renewal renewal, trade::plan_renewal(buyer, before, flags));
    PurchaseFlags purchase{static_cast<const FileFlags&>(flags), renewal.purchase,
                           context.say("To renew after all, run this command again.",
                                       "如仍需续订，请再次运行本命令。")};
    purchase.renew_options =
        visible(flag_with("out", flags.out.string()) + flag_with("reference", flags.reference) +
                flag_with("purpose", flags.purpose));
    const auto dialogue = make_purchase_dialogue(context, purchase);
    const trade::PurchaseReport report = renewal.offer.calls
                                             ? trade::renew_calls(buyer, renewal, *dialogue)
                                             : renew_file(context, buyer, purchase, *dialogue);
    if (!report.outcome) {
        return renewal.offer.calls && !report.order.id().empty()
                   ? report.outcome
                   : explain_failure(context, buyer, purchase, report);
    }
    SANQUAN_TRY_ASSIGN(const trade::Holding holding, trade::load_holding(buyer, before.asset()));
    boost::json::object result = renewal_json(report, holding);
    if (report.fills_folder && report.proven) {
        SANQUAN_TRY(fill_folder(context, buyer, purchase, before.asset(), result));
    }
    show(context, result, renewal_text(context, flags, report, holding));
    return {};
}

}  // namespace

void add_renew(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<RenewFlags>();
    auto* command = app.add_command(
        "renew", "Add a term to your licence, or a package to your calls",
        "续订：为许可延长一期，或增加一份调用套餐",
        "sanquan renew ASSET --as lake-ferry\n"
        "  sanquan renew ASSET --plan year --max-price 3,000.00:CNY --as lake-ferry");
    command->add_note(
        "A renewal is usable at once, and ends one term after your present licence. It pays more "
        "than last time only if you agree.\nRun again, the command finds its renewal and pays "
        "nothing.\n\n",
        "续订即时可用，期限自现有许可届满时起算。价格高于上次的，须经本方同意。\n再次运行本命令会找"
        "到已办"
        "理的续订，不会重复付款。\n\n");
    command->add_options({
        {"asset", &flags->asset, "Asset code, from `sanquan holdings`",
         "资产编码，见 `sanquan holdings`", mandatory()},
        {"--plan", &flags->plan, "Another plan, by its name or its listing",
         "改用其他套餐（名称或挂牌编号）"},
        {"--reference", &flags->reference, "Your own name for this renewal; a new one renews again",
         "本次续订的业务编号；换用新编号即再次续订"},
    });
    add_file_flags(*command, context, *flags, *flags, flags->purpose);
    command->get_option("--out")->required(false)->description(
        context.say("Keep the delivered file here, or in this folder of editions",
                    "将交付的文件保存到此处，或存入此版次目录"));
    add_order_flags(*command, context, *flags);
    on_call(command, context, [&context, flags] {
        const client::SharedConnections connections;
        return run_as_buyer(context, *flags,
                            [&](trade::Buyer& buyer) { return run_renew(context, *flags, buyer); });
    });
}

}  // namespace sanquan::cli::buy
