// `sanquan refund`: a seller gives back some of a settled order's price, or agrees with a complaint.
//
// The reference comes from the order and the sum, so a repeat pays nothing, whichever program made the refund.
#include <algorithm>
#include <boost/json/object.hpp>
#include <memory>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/operations/commands.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/operations/used_reference.h"
#include "client/cli/shell/confirm.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/trade/buy/buyer.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/references.h"

namespace sanquan::cli {
namespace {

struct RefundFlags {
    std::string order;
    std::string money;
    std::string reason;
    std::string reference;
    bool agrees = false;
    bool yes = false;
    SendOptions sending;
};

Status check_refundable(const Context& context, const RefundFlags& flags, const std::string& seller,
                        const api::OrderAnswer& answer) {
    if (answer.order().seller() != seller) {
        return fail(
            Code::kNotTheSeller,
            context.say("only {0} can refund order {1}", "只有{0}可以退还订单 {1} 的价款",
                        context.directory().organisation(answer.order().seller()), flags.order));
    }
    if (answer.order().status() != api::OrderStatus::kSettled) {
        const std::string command =
            "sanquan trade show " + flags.order + flag_with("as", flags.sending.as);
        return fail(
            Code::kOrderStatus,
            context.say("only a settled order can be refunded, and this one is {0}; see `{1}`",
                        "只有已结算的订单可以退款，而该订单的状态为{0}；请查看 `{1}`",
                        word_text(context, answer.order().status_text()), command));
    }
    if (!answer.has_refundable()) {
        return fail(Code::kUnknownField,
                    context.say("refunds need rules version 4; see `sanquan status`",
                                "退款需要第 4 版规则；请查看 `sanquan status`"));
    }
    return {};
}

std::vector<std::string> refund_references(const RefundFlags& flags, const wire::Money& money) {
    if (!flags.reference.empty()) {
        return {flags.reference};
    }
    if (flags.money.empty()) {
        return {references::refund_of_rest(flags.order)};
    }
    return references::refund(flags.order, trade::amount_of(money).to_string(), money.currency());
}

Result<bool> was_refunded_before(client::LedgerClient& ledger, const RefundFlags& flags,
                                 const std::string& seller, wire::Operation operation) {
    for (const std::string& reference :
         refund_references(flags, operation.refund_order().money())) {
        operation.mutable_refund_order()->set_reference(reference);
        SANQUAN_TRY_ASSIGN(const std::string used_by,
                           load_reference_use(ledger, seller, operation));
        if (used_by == flags.order) {
            return true;
        }
    }
    return false;
}

Result<wire::Operation> make_refund(const Context& context, const RefundFlags& flags,
                                    const api::OrderAnswer& answer) {
    wire::Operation operation;
    wire::RefundOrder& refund = *operation.mutable_refund_order();
    refund.set_order(flags.order);
    refund.set_reason(flags.reason);
    if (flags.money.empty()) {
        SANQUAN_TRY(from_json(answer.refundable().json(), *refund.mutable_money()));
    } else {
        SANQUAN_TRY_ASSIGN(const TypedMoney money, context.directory().parse_money(flags.money));
        refund.mutable_money()->set_currency(money.currency);
        refund.mutable_money()->set_amount(money.amount.encode());
    }
    refund.set_reference(refund_references(flags, refund.money()).front());
    return operation;
}

void show_earlier_refund(const Context& context, const RefundFlags& flags,
                         const api::OrderAnswer& answer) {
    const api::Money left = answer.refundable();
    const boost::json::object& given = answer.refund().refunded().json();
    show(context,
         {{"already_done", true},
          {"order", flags.order},
          {"refunded", given},
          {"refundable", left.json()}},
         left.amount() == "0"
             ? context.say("Nothing is left to refund of order {0}, so nothing was sent.\n",
                           "订单 {0} 已无可退金额，未发送任何内容。\n", flags.order)
             : context.say("This refund was made before, so nothing was sent. You have given back "
                           "{0} in all.\nTo refund the same sum again, add a new --reference.\n",
                           "该笔退款此前已办理，未发送任何内容。累计已退 {0}。\n"
                           "如需再退相同金额，请用 --reference 指定新的业务编号。\n",
                           value_text(context, "refunded", given)));
}

bool is_refund_confirmed(Context& context, const RefundFlags& flags, const std::string& sum,
                         const std::string& buyer) {
    if (flags.yes || !flags.sending.out.empty() || !can_ask(context) ||
        ask_yes(context.say("Give {0} back to {1}? This cannot be undone.",
                            "向{1}退款 {0}？此操作不可撤销。", sum, buyer))) {
        return true;
    }
    context.warn(context.say("Nothing was signed.", "未作任何签名。"));
    context.exit = ExitCode::kRefused;
    return false;
}

Status check_concedable(const Context& context, const RefundFlags& flags,
                        const api::OrderAnswer& answer) {
    const std::string command =
        "sanquan trade show " + flags.order + flag_with("as", flags.sending.as);
    if (!answer.has_hearing()) {
        return fail(Code::kOrderStatus,
                    context.say("this order has no open complaint; see `{0}`",
                                "该订单没有未了结的投诉；请查看 `{0}`", command));
    }
    if (!answer.hearing().has_concession()) {
        return fail(
            Code::kNotTheSeller,
            context.say("only the present seller can agree with a complaint, and only from "
                        "rules version 6 on; see `{0}`",
                        "只有现任卖方可以认可投诉，且需要第 6 版规则；请查看 `{0}`", command));
    }
    if (!flags.money.empty()) {
        return fail(
            Code::kOrderStatus,
            context.say(
                "agreeing with a complaint returns the whole sum, so leave out "
                "--money. To return a part, ask the buyer to withdraw its complaint first",
                "认可投诉即退还全部争议款项，请去掉 --money。如只退一部分，须先由买方撤回投诉"));
    }
    return {};
}

Status run_concession(Context& context, const RefundFlags& flags, const api::OrderAnswer& answer) {
    SANQUAN_TRY(check_concedable(context, flags, answer));
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const api::Concession concession = answer.hearing().concession();
    for (const auto& part : concession.kept()) {
        const auto is_this_owner = [&](const std::string& signer) {
            return profile->organisation_id(signer) == part.organisation();
        };
        if (std::ranges::none_of(flags.sending.also, is_this_owner)) {
            context.warn(
                context.say("You pay {0} its part of {1} from your own balance, unless it cosigns "
                            "(--also {2}).",
                            "{0}应得的 {1} 由本方余额支付，除非其共同签名（--also {2}）。",
                            context.directory().organisation(part.organisation()),
                            value_text(context, "money", part.money().json()),
                            shell_word(part.organisation())));
        }
    }
    const std::string sum = value_text(context, "money", concession.refund().json());
    const std::string buyer = context.directory().organisation(answer.order().buyer());
    if (!is_refund_confirmed(context, flags, sum, buyer)) {
        return {};
    }
    wire::Operation operation;
    wire::ResolveComplaint& decision = *operation.mutable_resolve_complaint();
    decision.set_order(flags.order);
    decision.set_refund(true);
    decision.set_reason(flags.reason.empty()
                            ? std::string(context.say("The seller agrees.", "卖方认可投诉。"))
                            : flags.reason);
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& order) {
        return Remark{
            {{"order", order}},
            context.say(
                "{1} got {0} back. The case is closed, and this order gives no licence any more.\n",
                "已向{1}退款 {0}。争议已了结，该订单不再提供许可。\n", sum, buyer)};
    };
    return send_operation(context, operation, sending);
}

Status run_refund(Context& context, const RefundFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const std::string seller = profile->organisation_id(flags.sending.as);
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.sending.as));
    SANQUAN_TRY_ASSIGN(const auto answer, api::get_order(patient(ledger), flags.order));
    // A deposit can also be refunded while its complaint goes on, so there the seller must say which it means.
    if (flags.agrees || (answer.order().status() == api::OrderStatus::kComplained &&
                         answer.hearing().has_concession())) {
        return run_concession(context, flags, answer);
    }
    SANQUAN_TRY(check_refundable(context, flags, seller, answer));
    SANQUAN_TRY_ASSIGN(const wire::Operation operation, make_refund(context, flags, answer));
    SANQUAN_TRY_ASSIGN(const bool is_repeat, was_refunded_before(ledger, flags, seller, operation));
    if (is_repeat || (flags.money.empty() && answer.refundable().amount() == "0")) {
        show_earlier_refund(context, flags, answer);
        return {};
    }
    const std::string sum = value_text(context, "money", to_json(operation.refund_order().money()));
    const std::string buyer = context.directory().organisation(answer.order().buyer());
    if (answer.hearing().has_concession()) {
        context.warn(context.say("This leaves the complaint open. To end it, use --agree instead.",
                                 "此退款不会了结投诉。如需了结，请改用 --agree。"));
    }
    if (!is_refund_confirmed(context, flags, sum, buyer)) {
        return {};
    }
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& order) {
        return Remark{{{"order", order}},
                      context.say("{1} got {0} back. Its licence runs on.\n",
                                  "已向{1}退款 {0}，其许可继续有效。\n", sum, buyer)};
    };
    return send_operation(context, operation, sending);
}

}  // namespace

void add_refund_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<RefundFlags>();
    auto* command =
        app.add_command("refund", "Give a buyer money back, or agree with its complaint",
                        "向买方退款，或认可其投诉",
                        "sanquan refund ORDER --money 20.00:CNY --reason 'a day was missing' --as "
                        "platform-company");
    command->add_note(
        "The money comes from your own balance, and then from your part of the order's "
        "deposit.\nAnother payee bears its part only if it signs too "
        "(--also).\nThe licence runs on. Repeating the command does not refund twice.\n",
        "退款从本方余额支付，不足部分从该订单预付款中本方应得的份额支付。\n其他收款方仅在共同签名（"
        "--also）时分担其份额。\n"
        "许可继续有效。重复执行同一命令不会重复退款。\n");
    command->add_options({
        {"order", &flags->order, "Order id", "订单编号", mandatory()},
        {"--money", &flags->money, "The sum, such as 200.00:CNY (default: all that is left)",
         "退款金额，如 200.00:CNY（默认为全部可退金额）"},
        {"--agree", &flags->agrees,
         "Agree with the complaint: return the disputed sum, and end the case and the licence",
         "认可投诉：退还争议款项，了结争议并终止许可"},
        {"--reason", &flags->reason, "Why; the ledger records it", "理由，记入账本"},
        {"--reference", &flags->reference,
         "Your own reference, for a second refund of the same sum",
         "业务编号；再次退还相同金额时须指定"},
        {"--yes", &flags->yes, "Do not ask", "不再询问"},
    });
    add_send_flags(command, flags->sending);
    on_call(command, context, [&context, flags] { return run_refund(context, *flags); });
}

}  // namespace sanquan::cli
