#include "client/cli/call/call_dialogue.h"

#include "client/cli/buy/offer_text.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/queries/order_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::cli::call {
namespace {

std::string window_words(const Context& context, const wire::CallOffer& calls) {
    if (calls.has_price()) {
        if (const auto cost = cost_of_calls(calls, calls.window())) {
            return context.say(
                "{0} calls ({1})", "{0} 次（{1}）", calls.window(),
                context.directory().money(cost->to_string(), calls.price().currency()));
        }
    }
    return context.say("{0} calls", "{0} 次", calls.window());
}

}  // namespace

void add_call_flags(Subcommand& command, const Context& context, CallFlags& flags) {
    command.add_options({
        {"listing", &flags.listing, "Listing id, from `sanquan market search`",
         "挂牌编号，见 `sanquan market search`", mandatory()},
        {"--as", &flags.as, "Your organisation (alias or id)", "本方机构（别名或编号）",
         mandatory()},
        {"--limit", &flags.limit_text,
         "The most to spend on this listing in all, such as 10.00:CNY; it is remembered",
         "在该挂牌上的累计支出上限，如 10.00:CNY；设定后一直有效"},
        {"--purpose", &flags.purpose, "What you will use the data for", "数据的用途"},
        {"--recipient", &flags.recipient, "Who receives the data, if the licence limits that",
         "数据接收方（许可对此有限制时填写）"},
        {"--spatial", &flags.spatial, "Where the data is used, if the licence limits that",
         "使用地区（许可对此有限制时填写）"},
        {"--reference", &flags.reference, "Your own name for the licence; a new one buys another",
         "该许可的业务编号；换用新编号即再次购买"},
        {"-y,--yes", &flags.yes, "Do not ask for confirmation", "不再询问确认"},
    });
    buy::add_duration_flag(command, "--patience",
                           context.say("How long to keep trying a service or node (default: 30s)",
                                       "卖方服务或节点无应答时的重试时间（默认 30s）"),
                           flags.patience);
}

std::string listing_text(const Context& context, const trade::Offer& offer) {
    std::string text = buy::offer_text(context, offer);
    text += fmt::format("  {0}:\n", field_label(context, "routes"));
    for (const wire::CallRoute& route : offer.calls->routes()) {
        text += "    " +
                visible(route.method() + ' ' + route.name() +
                        (route.about().empty() ? "" : "  " + route.about())) +
                '\n';
    }
    return text + context.say(
                      "You sign for the calls that you send, plus at most as many as were already "
                      "answered.\n"
                      "A dishonest seller can charge for these without answering: at most {0}, and "
                      "within your limit.\n"
                      "Nobody checks that an answer is right.\n",
                      "本方为已发出的调用签名；此外预签的次数不超过已获应答的次数。\n"
                      "不诚信的卖方可能不作应答就收取这部分费用，最多 {0}，且不超过支出上限。\n"
                      "应答是否正确无人核验。\n",
                      window_words(context, *offer.calls));
}

void CallDialogue::on_terms(const trade::Offer& offer) {
    buy::tell(context_, listing_text(context_, offer));
}

Status CallDialogue::confirm_calls(const trade::Offer& offer, const TypedMoney& limit) {
    if (offer.calls->has_price()) {
        buy::tell(
            context_,
            context_.say("The rest of your limit of {0} is held as a deposit. What you do not use "
                         "comes back.",
                         "支出上限 {0} 的剩余部分将作为预存款托管，未用部分予以退还。",
                         context_.directory().money(limit.amount.to_string(), limit.currency)));
    }
    if (offer.about.deposit()) {
        buy::tell(
            context_,
            context_.say("The price stays in escrow, and the seller is paid as you call. Until the "
                         "licence ends, you "
                         "can complain about the rest.",
                         "价款作为预付款托管，随调用逐步付给卖方。许可届满前，本方可就余额投诉。"));
        buy::tell(context_,
                  offer.terms.exclusive()
                      ? context_.say("Otherwise the seller then gets it, even if you never call.",
                                     "未投诉的，即使从未调用，届满后余额也归卖方。")
                      : context_.say(
                            "Otherwise the seller then gets it, unless no call was ever claimed.",
                            "未投诉的，届满后余额归卖方；卖方从未结算过调用的，全额退还。"));
    } else if (offer.terms.has_price()) {
        buy::tell(context_, context_.say("The licence is accepted and paid before the first call, "
                                         "which ends your right to complain.",
                                         "首次调用前即验收许可并付款，此后不能再投诉。"));
    }
    return buy::confirm(context_, flags_,
                        context_.say("Buy these calls ({0})?", "是否购买（{0}）？",
                                     buy::calls_price_words(context_, offer)));
}

void CallDialogue::on_meter_opened(const std::string& meter, std::uint64_t calls) {
    buy::tell(context_, context_.say("Opened meter {0} for {1} calls.",
                                     "已开立计量账户 {0}，可调用 {1} 次。", visible(meter), calls));
}

Result<std::unique_ptr<trade::Caller>> open_caller(const Context& context, trade::Buyer& buyer,
                                                   const CallFlags& flags,
                                                   const trade::Offer& offer,
                                                   CallDialogue& dialogue) {
    auto caller = trade::Caller::open(buyer, flags, offer, dialogue);
    if (caller || caller.error().code != Code::kPriceAboveLimit) {
        return caller;
    }
    return trade::with_advice(
        caller.error(),
        context.say("To agree, name the new listing:\n    {0}", "如同意，请指定新的挂牌：\n    {0}",
                    buy::call_command(context, offer.listing, flags.as)));
}

std::string deposit_advice(const Context& context, const trade::Order& order,
                           const std::string& as) {
    if (order.is_disputed()) {
        return order_outlook(context, order.shown, as);
    }
    std::string text = deposit_text(context, order.shown.deposit());
    if (order.deposit() == api::DepositStatus::kOpen && !order.shown.deposit().ripe()) {
        text += context.say(
            "If the service lets you down:\n    sanquan call {0} --complain REASON{1}\n",
            "服务不合要求的，可以投诉：\n    sanquan call {0} --complain 理由{1}\n",
            visible(order.id()), flag_with("as", as));
    }
    return text;
}

}  // namespace sanquan::cli::call
