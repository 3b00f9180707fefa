#include "client/cli/buy/commands.h"

#include <memory>

#include "client/cli/buy/fetch.h"
#include "client/cli/buy/purchase.h"

namespace sanquan::cli::buy {
namespace {

void add_order_flags(Subcommand& command, const Context& context, PurchaseFlags& flags) {
    command.add_option(
        "--reference", flags.reference,
        context.say("Your own name for this purchase; a new one buys the asset again",
                    "本次购买的业务编号；换用新编号即再次购买该资产"));
    command.add_option("--voucher", flags.voucher,
                       context.say("Where to save the voucher (default: FILE.voucher)",
                                   "凭证保存位置（默认为 文件名.voucher）"));
    add_duration_flag(
        command, "--deliver-within",
        context.say("Without a delivery in this time, you can have your money back (default: 1h)",
                    "交付期限，逾期未交付可取回价款（默认 1h）"),
        flags.deliver_within);
    add_duration_flag(
        command, "--accept-within",
        context.say("Your time to accept or complain (default: 7d, or what the listing allows)",
                    "验收或投诉的期限（默认 7d，且不超过挂牌的规定）"),
        flags.accept_within);
    command.add_flag(
        "--sealed", flags.sealed,
        context.say("Have wrong bytes refunded by a proof. A complaint that nobody "
                    "decides, even about quality, then pays the seller",
                    "密封交付：数据有误可举证退款；但投诉（含质量投诉）逾期无人裁定的，"
                    "价款付给卖方"));
    command.add_flag("--order-anyway", flags.order_anyway,
                     context.say("Order even if the file cannot be downloaded or saved now",
                                 "即使目前无法下载或保存文件，也照常下单"));
}

void add_buy(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<PurchaseFlags>();
    auto* command = app.add_subcommand(
        "buy", context.say("Buy a licence: order, download, check, accept and save the voucher",
                           "购买许可：下单、下载、核对、验收并保存凭证"));
    command
        ->add_option("listing", flags->listing,
                     context.say("Listing id, from `sanquan market search`",
                                 "挂牌编号，见 `sanquan market search`"))
        ->required();
    add_receive_flags(*command, context, *flags);
    command->add_flag("--inspect", flags->inspect,
                      context.say("Stop before accepting, so that you can open the file first",
                                  "在验收前停止，以便先查看文件"));
    command
        ->add_option(
            "--complain", flags->complaint,
            context.say("Complain about the delivery instead of accepting it, for this reason",
                        "不予验收，并以此理由提出投诉"))
        ->check([](const std::string& reason) { return reason.empty() ? "give a reason" : ""; },
                "REASON")
        ->excludes("--inspect");
    add_order_flags(*command, context, *flags);
    command->footer(
        context.say("Accepting ends your right to complain. If the command stops, run it again: it "
                    "continues and never pays twice.\n\n",
                    "验收后不能再投诉。命令中断后可再次运行：它会继续处理，不会重复付款。\n\n") +
        example_footer(context,
                       "sanquan buy LISTING -o rain.csv --as lake-ferry\n  sanquan buy LISTING -o "
                       "rain.csv --as lake-ferry --inspect --max-price 500.00:CNY"));
    on_call(command, context, [&context, flags] { return purchase(context, *flags); });
}

void add_fetch(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<FetchFlags>();
    auto* command = app.add_subcommand(
        "fetch", context.say("Download a file under your licence, or from the open channel",
                             "凭已有许可或从开放渠道下载文件"));
    command
        ->add_option("what", flags->what,
                     context.say("Asset code, or the id of your order, grant or listing",
                                 "资产编码，或本方的订单、授权、挂牌编号"))
        ->required();
    add_receive_flags(*command, context, *flags);
    command->add_option("--from", flags->from,
                        context.say("Who serves an open file (default: its largest owner)",
                                    "提供开放文件的机构（默认为份额最大的所有权人）"));
    command->add_option("--pay", flags->pay,
                        context.say("Total for one use (default: the price that the licence names)",
                                    "一次使用的付款总额（默认为许可载明的价格）"));
    command->add_option("--recipient", flags->recipient,
                        context.say("Who receives the data, if the licence limits that",
                                    "数据接收方（许可对此有限制时填写）"));
    command->add_option("--spatial", flags->spatial,
                        context.say("Where the data is used, if the licence limits that",
                                    "使用地区（许可对此有限制时填写）"));
    command->footer(
        context.say(
            "A counted or paid licence spends one use per download, and none for resuming.\n\n",
            "计次或按次付费的许可，每次下载消耗一次使用次数，续传不消耗。\n\n") +
        example_footer(context, "sanquan fetch ASSET -o rain.csv --as lake-ferry"));
    on_call(command, context, [&context, flags] { return fetch(context, *flags); });
}

}  // namespace

void add_commands(Subcommand& app, Context& context) {
    add_buy(app, context);
    add_fetch(app, context);
    add_market_search(*app.get_subcommand("market"), context);
}

}  // namespace sanquan::cli::buy
