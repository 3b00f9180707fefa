// `sanquan buy`: its options, and what it says at the end of a purchase.
#include <memory>
#include <string>

#include "client/cli/buy/commands.h"
#include "client/cli/buy/description_text.h"
#include "client/cli/buy/folder_dialogue.h"
#include "client/cli/buy/holding_text.h"
#include "client/cli/buy/purchase_dialogue.h"
#include "client/cli/buy/purchase_text.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/proofs/trade_proof.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/confirm.h"
#include "client/lib/shared_connections.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/buy/purchase.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli::buy {
namespace {

std::string result_text(Context& context, const PurchaseFlags& flags,
                        const trade::PurchaseReport& report, const ChainId& chain,
                        const std::string& agreeing_lines) {
    const trade::Order& order = report.order;
    if (report.proven) {
        return (report.fills_folder ? "" : output_line(context, report.file) + agreeing_lines) +
               context.say(
                   "{0}\nThe voucher is saved. Anybody can check it:\n    sanquan verify {1} "
                   "--genesis-digest {2}\n",
                   "{0}\n凭证已保存，任何人均可验证：\n    sanquan verify {1} --genesis-digest "
                   "{2}\n",
                   trade_sentence(context, *report.proven),
                   visible(shell_word(report.voucher.string())), chain.hex()) +
               (report.was_settled ? order_advice(context, flags, order) : "");
    }
    if (order.status() == wire::DELIVERED && !report.check.differences.empty()) {
        return output_line(context, report.file) + misdescription_advice(context, flags, order);
    }
    if (order.status() == wire::DELIVERED) {
        return output_line(context, report.file) + agreeing_lines +
               acceptance_advice(context, flags, order) + '\n' +
               complaint_advice(context, flags, order);
    }
    return order_advice(context, flags, order);
}

boost::json::object result_json(const PurchaseFlags& flags, const trade::PurchaseReport& report) {
    const wire::OrderRecord& order = report.order.record;
    boost::json::object result{
        {"listing", order.listing()},    {"asset", order.asset()},
        {"seller", order.seller()},      {"order", order.id()},
        {"reference", report.reference}, {"status", wire::OrderStatus_Name(order.status())},
        {"ordered", report.has_ordered}, {"content", to_hex(report.order.content)}};
    if (report.order.is_sealed()) {
        result["sealed"] = true;
    }
    if (report.order.buys_ownership()) {
        result["ownership"] = true;
    }
    if (order.has_price()) {
        result["price"] = to_json(order.price());
    }
    if (order.status() != wire::COMPLAINED) {
        result["file"] = report.file.string();
        result["bytes"] = output_size(report.file);
    }
    if (report.fills_folder) {
        result["folder"] = flags.out.string();
    }
    if (report.order.edition() != 0) {
        result["edition"] = report.order.edition();
    }
    if (order.status() == wire::DELIVERED) {
        result["complaint_deadline_ms"] = std::to_string(report.order.complaint_deadline.value);
    }
    if (order.status() == wire::SETTLED) {
        result["grant"] = order.usage_grant();
        result["voucher"] = report.voucher.string();
    }
    return result;
}

Status run_buy(Context& context, PurchaseFlags& flags, trade::Buyer& buyer) {
    SANQUAN_TRY_ASSIGN(flags.max_price, parse_money_flag(context, flags.max_price_text));
    flags.is_asked = !flags.yes && can_ask(context);
    const trade::PurchaseReport report =
        trade::purchase(buyer, flags, *make_purchase_dialogue(context, flags));
    if (report.offer.plan.trial()) {
        flags.again_advice = "";
    }
    if (!report.outcome) {
        return explain_failure(context, buyer, flags, report);
    }
    boost::json::object result = result_json(flags, report);
    std::string text =
        result_text(context, flags, report, buyer.chain().id,
                    tell_of_check(context, report.check,
                                  report.fills_folder ? flags.out : report.file, result));
    if (report.proven && !report.order.buys_ownership()) {
        const std::string& asset = report.order.record.asset();
        if (report.fills_folder) {
            SANQUAN_TRY_ASSIGN(const std::string filled,
                               fill_folder(context, buyer, flags, asset, result));
            text.insert(0, filled);
        }
        const std::string renewal =
            report.was_settled ? renewal_advice(context, buyer, flags, asset) : "";
        text.append(renewal.empty() ? "" : "\n").append(renewal);
        if (report.offer.plan.subscription() && !report.was_settled) {
            text += following_advice(context, flags, asset, report.fills_folder ? flags.out : "");
        }
    }
    show(context, result, text);
    return {};
}

void add_buy(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<PurchaseFlags>();
    auto* command =
        app.add_command("buy", "Buy a licence: order, download, check, accept and save the voucher",
                        "购买许可：下单、下载、核对、验收并保存凭证",
                        "sanquan buy 'Daily rainfall' -o rain.csv --as lake-ferry\n"
                        "  sanquan buy LISTING -o "
                        "rain.csv --as lake-ferry --inspect --max-price 500.00:CNY\n"
                        "  sanquan buy LISTING -o rain/ --as lake-ferry");
    command->add_note(
        "Accepting ends your right to complain. If the command stops, run it again: it continues "
        "and never pays twice.\nFor a series, name a folder: it gets every edition that the "
        "licence includes.\n\n",
        "验收后不能再投诉。命令中断后可再次运行：它会继续处理，不会重复付款。\n购买连续更新的系列时"
        "请指定目录，许可包含的各版次均保存于其中。\n\n");
    command->add_options(
        {{"listing", &flags->listing,
          "Listing id, from `sanquan market search`; or your order to finish, also of a whole "
          "asset",
          "挂牌编号，见 `sanquan market search`；也可填本方待完成的订单（含所有权订单）",
          mandatory()}});
    add_file_flags(*command, context, *flags, *flags, flags->purpose);
    command->add_options(
        {{"--inspect", &flags->inspect,
          "Stop before accepting, so that you can open the file first",
          "在验收前停止，以便先查看文件"},
         {"--accept-anyway", &flags->accept_anyway,
          "Accept even a file that differs from its signed inspection or its sample",
          "即使文件与已签署的检查结果或样例不符，仍予验收", not_with("--inspect")}});
    command
        ->add_option(
            "--complain", flags->complaint,
            context.say("Complain about the delivery instead of accepting it, for this reason",
                        "不予验收，并以此理由提出投诉"))
        ->check([](const std::string& reason) { return reason.empty() ? "give a reason" : ""; },
                "REASON")
        ->excludes("--inspect");
    command->add_options({
        {"--reference", &flags->reference,
         "Your own name for this purchase; a new one buys the asset again",
         "本次购买的业务编号；换用新编号即再次购买该资产"},
        {"--voucher", &flags->voucher, "Where to save the voucher (default: FILE.voucher)",
         "凭证保存位置（默认为 文件名.voucher）"},
        {"--sealed", &flags->sealed,
         "Have wrong bytes refunded by a proof. A complaint that nobody decides, even about "
         "quality, then pays the seller unless you take it to a stand-in",
         "密封交付：数据有误可举证退款；但投诉（含质量投诉）逾期无人裁定且本方未提请监管方处理的，"
         "价款付给卖方"},
    });
    add_order_flags(*command, context, *flags);
    on_call(command, context, [&context, flags] {
        const client::SharedConnections connections;
        return run_as_buyer(context, *flags,
                            [&](trade::Buyer& buyer) { return run_buy(context, *flags, buyer); });
    });
}

}  // namespace

void add_commands(Subcommand& app, Context& context) {
    add_buy(app, context);
    add_fetch(app, context);
    add_renew(app, context);
    add_holdings(app, context);
    add_market_search(*app.get_subcommand("market"), context);
}

}  // namespace sanquan::cli::buy
