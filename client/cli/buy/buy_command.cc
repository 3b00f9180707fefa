// `sanquan buy`: its options, its questions, and what it says about each step of a purchase.
#include <memory>

#include "client/cli/buy/commands.h"
#include "client/cli/buy/offer_text.h"
#include "client/cli/buy/purchase_text.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/proofs/trade_proof.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/confirm.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/buy/purchase.h"
#include "ledger/codec/json_format.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

class PurchaseDialogue final : public trade::PurchaseListener {
  public:
    PurchaseDialogue(Context& context, const PurchaseFlags& flags)
        : context_(context), flags_(flags) {}

    void on_terms(const trade::Offer& offer, bool is_sealed) override {
        tell(context_, paint(context_, 'y', acceptance_notice(context_, flags_)) + "\n\n" +
                           offer_text(context_, offer));
        if (offer.requires_sealing) {
            tell(context_,
                 context_.say("The seller requires sealed delivery.", "卖方要求密封交付。"));
        }
        if (is_sealed) {
            tell(context_, paint(context_, 'y', sealed_notice(context_)) + '\n');
        }
    }

    void on_ordered(const std::string& order) override {
        tell(context_, context_.say("Placed order {0}.", "已下单，订单编号 {0}。", visible(order)));
    }

    void on_continued(const trade::Order& order) override {
        if (order.buys_ownership()) {
            tell(context_, paint(context_, 'y', acceptance_notice(context_, flags_)));
            tell(context_,
                 context_.say("Once you accept, {0} is yours and its sellers are paid {1}.",
                              "验收后，{0} 归本方所有，卖方获得 {1}。",
                              context_.directory().asset(order.record.asset()),
                              trade::price_words(context_, order.record.price())));
        }
        tell(context_, context_.say("Continuing order {0}; it is already paid for.",
                                    "继续处理订单 {0}，无需再次付款。", visible(order.id())));
    }

    void on_other_listing(const trade::Order& order) override {
        tell(context_,
             context_.say(
                 "You have already ordered this asset, from listing {0}. That order's terms apply.",
                 "本方已通过挂牌 {0} 订购该资产，以该订单的条件为准。",
                 visible(order.record.listing())));
    }

    void on_not_sealed(const trade::Order& order) override {
        tell(context_,
             context_.say("Order {0} was placed without --sealed, and keeps the usual rules.",
                          "订单 {0} 下单时未指定 --sealed，仍按普通规则处理。",
                          visible(order.id())));
    }

    void on_copy_confirmed(const trade::Order& order) override {
        tell(context_,
             context_.say("Confirmed the sealed copy. The seller must release its key by {0}.",
                          "已确认密封副本。卖方须在 {0} 前公布密钥。",
                          time_text({order.seal.release_deadline_ms()}, context_.zone)));
    }

    void on_bad_chunk(std::uint64_t index) override {
        tell(context_,
             context_.say("Chunk {0} does not belong to the ordered file. Sending the proof.",
                          "第 {0} 块与所订文件不符，正在提交证据。", index));
    }

    Status confirm_order(const trade::Offer& offer) override {
        return confirm(context_, flags_,
                       context_.say("Buy this licence ({0})?", "是否购买该许可（{0}）？",
                                    trade::price_words(context_, offer.price)));
    }

    Status confirm_acceptance(const trade::Order& /*order*/) override {
        return confirm(context_, flags_,
                       context_.say("Accept the file if its fingerprint is right?",
                                    "指纹无误即予验收，是否继续？"));
    }

    bool wants_complaint(const trade::Order& order, const Error& wrong_content) override {
        if (flags_.yes || !can_ask(context_)) {
            return false;
        }
        context_.exit = ExitCode::kRefused;  // even if the complaint succeeds
        tell(context_, to_string(wrong_content) + '\n' + complaint_advice(context_, flags_, order));
        return ask_yes(context_.say("Complain now?", "是否立即投诉？"));
    }

  private:
    Context& context_;
    const PurchaseFlags& flags_;
};

// Adds what the buyer can do now.
Status explain_failure(Context& context, const PurchaseFlags& flags,
                       const trade::PurchaseReport& report) {
    const Error& error = report.outcome.error();
    if (report.own.is_already_bought) {
        return trade::with_advice(error, already_bought_advice(context, flags, report.own));
    }
    if (report.order.id().empty()) {
        return report.outcome;
    }
    if (error.code == Code::kAccessUseNeeded && report.order.status() != wire::SETTLED) {
        return trade::with_advice(error, order_advice(context, flags, report.order) + "\n  " +
                                             unpaid_fee_advice(context, flags, report.order));
    }
    if (error.code == Code::kAccessUseNeeded) {
        return trade::with_advice(
            error,
            context.say(
                "Another download spends one use of your licence:\n    sanquan fetch {0}{1}{2}",
                "再次下载将消耗一次许可使用次数：\n    sanquan fetch {0}{1}{2}", report.order.id(),
                flag_with("out", flags.out.string()), flag_with("as", flags.as)));
    }
    return trade::with_advice(error, order_advice(context, flags, report.order));
}

std::string result_text(Context& context, const PurchaseFlags& flags,
                        const trade::PurchaseReport& report, const ChainId& chain) {
    const trade::Order& order = report.order;
    if (report.proven) {
        return output_line(context, flags) +
               context.say(
                   "{0}\nThe voucher is saved. Anybody can check it:\n    sanquan verify {1} "
                   "--genesis-digest {2}\n",
                   "{0}\n凭证已保存，任何人均可验证：\n    sanquan verify {1} --genesis-digest "
                   "{2}\n",
                   trade_sentence(context, *report.proven),
                   visible(shell_word(report.voucher.string())), chain.hex()) +
               (report.was_settled ? order_advice(context, flags, order) : "");
    }
    if (order.status() == wire::DELIVERED) {
        return output_line(context, flags) + acceptance_advice(context, flags, order) + '\n' +
               complaint_advice(context, flags, order);
    }
    return order_advice(context, flags, order);
}

boost::json::object result_json(const PurchaseFlags& flags, const trade::PurchaseReport& report) {
    const wire::OrderRecord& order = report.order.record;
    boost::json::object result{
        {"listing", order.listing()},        {"asset", order.asset()},
        {"seller", order.seller()},          {"order", order.id()},
        {"reference", report.own.reference}, {"status", wire::OrderStatus_Name(order.status())},
        {"ordered", report.has_ordered},     {"content", to_hex(report.order.content)}};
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
        result["file"] = flags.out.string();
        result["bytes"] = output_size(flags);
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

Status run_buy(Context& context, PurchaseFlags& flags) {
    return run_as_buyer(context, flags, [&](trade::Buyer& buyer) -> Status {
        SANQUAN_TRY_ASSIGN(flags.max_price, parse_money_flag(context, flags.max_price_text));
        PurchaseDialogue dialogue(context, flags);
        const trade::PurchaseReport report = trade::purchase(buyer, flags, dialogue);
        if (!report.outcome) {
            return explain_failure(context, flags, report);
        }
        show(context, result_json(flags, report),
             result_text(context, flags, report, buyer.chain().id));
        return {};
    });
}

void add_order_flags(Subcommand& command, const Context& context, PurchaseFlags& flags) {
    command.add_options({
        {"--reference", &flags.reference,
         "Your own name for this purchase; a new one buys the asset again",
         "本次购买的业务编号；换用新编号即再次购买该资产"},
        {"--voucher", &flags.voucher, "Where to save the voucher (default: FILE.voucher)",
         "凭证保存位置（默认为 文件名.voucher）"},
    });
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
    command.add_options({
        {"--sealed", &flags.sealed,
         "Have wrong bytes refunded by a proof. A complaint that nobody decides, even about "
         "quality, then pays the seller unless you take it to a stand-in",
         "密封交付：数据有误可举证退款；但投诉（含质量投诉）逾期无人裁定且本方未提请监管方处理的，"
         "价款付给卖方"},
        {"--order-anyway", &flags.order_anyway,
         "Order even if the file cannot be downloaded or saved now",
         "即使目前无法下载或保存文件，也照常下单"},
    });
}

void add_buy(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<PurchaseFlags>();
    auto* command =
        app.add_command("buy", "Buy a licence: order, download, check, accept and save the voucher",
                        "购买许可：下单、下载、核对、验收并保存凭证",
                        "sanquan buy LISTING -o rain.csv --as lake-ferry\n  sanquan buy LISTING -o "
                        "rain.csv --as lake-ferry --inspect --max-price 500.00:CNY");
    command->add_note(
        "Accepting ends your right to complain. If the command stops, run it again: it continues "
        "and never pays twice.\n\n",
        "验收后不能再投诉。命令中断后可再次运行：它会继续处理，不会重复付款。\n\n");
    command->add_options(
        {{"listing", &flags->listing,
          "Listing id, from `sanquan market search`; or your order to finish, also of a whole "
          "asset",
          "挂牌编号，见 `sanquan market search`；也可填本方待完成的订单（含所有权订单）",
          mandatory()}});
    add_file_flags(*command, context, *flags, *flags, flags->purpose);
    command->add_options({{"--inspect", &flags->inspect,
                           "Stop before accepting, so that you can open the file first",
                           "在验收前停止，以便先查看文件"}});
    command
        ->add_option(
            "--complain", flags->complaint,
            context.say("Complain about the delivery instead of accepting it, for this reason",
                        "不予验收，并以此理由提出投诉"))
        ->check([](const std::string& reason) { return reason.empty() ? "give a reason" : ""; },
                "REASON")
        ->excludes("--inspect");
    add_order_flags(*command, context, *flags);
    on_call(command, context, [&context, flags] { return run_buy(context, *flags); });
}

}  // namespace

void add_commands(Subcommand& app, Context& context) {
    add_buy(app, context);
    add_fetch(app, context);
    add_market_search(*app.get_subcommand("market"), context);
}

}  // namespace sanquan::cli::buy
