// `sanquan fetch`: downloads a file under a right that the user already has.
#include <memory>

#include "client/cli/buy/commands.h"
#include "client/cli/buy/purchase_text.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/shell/command.h"
#include "client/support/aliases.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/buy/fetch.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

struct FetchFlags : FileFlags, trade::FetchOptions {
    std::string pay_text;
};

class FetchDialogue final : public trade::FetchListener {
  public:
    FetchDialogue(const Context& context, const FetchFlags& flags)
        : context_(context), flags_(flags) {}

    Status confirm_use(const wire::RecordUse& use) override {
        tell(context_,
             context_.say("This download spends one use of licence {0} ({1}).",
                          "本次下载消耗许可 {0} 的一次使用次数（{1}）。", visible(use.grant()),
                          trade::price_words(context_, use.paid())));
        return confirm(context_, flags_, context_.say("Go on?", "是否继续？"));
    }

  private:
    const Context& context_;
    const FetchFlags& flags_;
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

Status run_fetch(Context& context, FetchFlags& flags, trade::Buyer& buyer) {
    SANQUAN_TRY_ASSIGN(flags.max_price, parse_money_flag(context, flags.max_price_text));
    SANQUAN_TRY_ASSIGN(flags.pay, parse_money_flag(context, flags.pay_text));
    if (!flags.from.empty()) {
        SANQUAN_TRY_ASSIGN(flags.from, organisation_named(context, flags.from));
    }
    FetchDialogue dialogue(context, flags);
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
    show(context,
         {{"asset", report.what.asset},
          {"seller", report.what.seller},
          {"order", report.what.order},
          {"grant", report.what.grant},
          {"use", report.what.use},
          {"file", flags.out.string()},
          {"bytes", output_size(flags)},
          {"content", to_hex(report.content)}},
         output_line(context, flags) + advice);
    return {};
}

}  // namespace

void add_fetch(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<FetchFlags>();
    auto* command = app.add_command(
        "fetch", "Download a file under your licence, as its new owner, or from the open channel",
        "凭已有许可、以新所有权人身份或从开放渠道下载文件",
        "sanquan fetch ASSET -o rain.csv --as lake-ferry");
    command->add_note(
        "A counted or paid licence spends one use per download, and none for resuming.\n\n",
        "计次或按次付费的许可，每次下载消耗一次使用次数，续传不消耗。\n\n");
    command->add_options(
        {{"what", &flags->what, "Asset code, or the id of your order, grant or listing",
          "资产编码，或本方的订单、授权、挂牌编号", mandatory()}});
    add_file_flags(*command, context, *flags, *flags, flags->purpose);
    command->add_options({
        {"--from", &flags->from, "Who serves an open file (default: its largest owner)",
         "提供开放文件的机构（默认为份额最大的所有权人）"},
        {"--pay", &flags->pay_text, "Total for one use (default: the price that the licence names)",
         "一次使用的付款总额（默认为许可载明的价格）"},
        {"--recipient", &flags->recipient, "Who receives the data, if the licence limits that",
         "数据接收方（许可对此有限制时填写）"},
        {"--spatial", &flags->spatial, "Where the data is used, if the licence limits that",
         "使用地区（许可对此有限制时填写）"},
    });
    on_call(command, context, [&context, flags] {
        return run_as_buyer(context, *flags,
                            [&](trade::Buyer& buyer) { return run_fetch(context, *flags, buyer); });
    });
}

}  // namespace sanquan::cli::buy
