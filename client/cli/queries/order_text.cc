#include "client/cli/queries/order_text.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/base/amount.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {
namespace {

struct RemedyLead {
    std::string_view kind;
    const char* english;
    const char* chinese;
};

constexpr auto kRemedyLeads = std::to_array<RemedyLead>({
    {"complain", "To complain:", "投诉："},
    {"withdraw-complaint",
     "To withdraw the complaint and let the seller be paid:", "撤回投诉（卖方照常获得价款）："},
    {"refer-complaint", "To ask a stand-in, so that no deadline decides against you:",
     "提请监管方处理（此后本方不因逾期无人裁定而承担不利结果）："},
    {"concede", "To agree, refund the buyer and end the case:", "认可投诉、退款并了结争议："},
    {"appeal", "To appeal:", "申诉："},
    {"settle", "To settle the order:", "结算订单："},
    {"cancel", "To return the price to the buyer:", "将价款退还买方："},
    {"settle-deposit", "To settle the deposit:", "结清余款："},
});

std::string deposit_fate_text(const Context& context, const api::Deposit& deposit) {
    if (!deposit.has_settle_after_ms()) {
        return context.say("It waits for a decision.\n", "余额须待裁定后处理。\n");
    }
    const std::string after = time_text({deposit.settle_after_ms()}, context.zone);
    const std::uint64_t refund = deposit.refund_basis_points();
    if (refund == kBasisPointsWhole) {
        return context.say("As things stand, it goes back to the buyer after {0}.\n",
                           "按目前情况，余额将在 {0} 之后退还买方。\n", after);
    }
    if (refund > 0) {
        return context.say("As things stand, {1}% of it goes back to the buyer after {0}.\n",
                           "按目前情况，余额的 {1}% 将在 {0} 之后退还买方。\n", after,
                           decimal_text(std::to_string(refund), 2));
    }
    if (deposit.subscription() && deposit.status() == api::DepositStatus::kOpen) {
        return context.say(
            "Without a complaint, it goes to the seller month by month while editions come, and "
            "the last of it after {0}.\n",
            "如无投诉且版次持续发布，余额按月付给卖方，最后一笔在 {0} 之后支付。\n", after);
    }
    return deposit.status() == api::DepositStatus::kDisputed
               ? context.say("As things stand, the complaint ends without a refund after {0}.\n",
                             "按目前情况，投诉将在 {0} 之后了结，不予退款。\n", after)
               : context.say("Without a complaint, it goes to the seller after {0}.\n",
                             "如无投诉，余额将在 {0} 之后付给卖方。\n", after);
}

std::string silence_text(const Context& context, const api::Hearing& hearing) {
    const api::HearingOnSilence outcome = hearing.on_silence();
    const std::string by = time_text({hearing.decision_deadline_ms()}, context.zone);
    if (outcome == api::HearingOnSilence::kBuyerRefunded) {
        return context.say(
            "Unless the complaint is decided by {0}, or the seller takes it to a stand-in, the "
            "buyer is refunded.\n",
            "若投诉在 {0} 前未获裁定，且卖方未提请监管方处理，价款退还买方。\n", by);
    }
    if (outcome == api::HearingOnSilence::kSellerPaid) {
        return context.say(
            "Unless the complaint is decided by {0}, or the buyer takes it to a stand-in, the "
            "seller is paid.\n",
            "若投诉在 {0} 前未获裁定，且买方未提请监管方处理，价款付给卖方。\n", by);
    }
    if (outcome == api::HearingOnSilence::kRulingStands) {
        return context.say(
            "The complaint has a ruling, which stands unless an appeal changes it.\n",
            "投诉已有裁定；未经申诉改判的，按该裁定执行。\n");
    }
    return !hearing.has_on_silence()
               ? ""
               : context.say("The money waits until the complaint is decided.\n",
                             "款项须待投诉裁定后处理。\n");
}

std::string holding_lines(const Context& context, const api::HoldingRecord& holding) {
    std::string lines;
    if (const std::uint64_t edition = holding.edition(); edition != 0) {
        lines += context.say("Its delivery is edition {0}.\n", "本订单交付第 {0} 版。\n", edition);
    }
    if (const std::string earlier = holding.renews(); !earlier.empty()) {
        lines += context.say("It renews order {0}, and its paid term counts from {1}.\n",
                             "本订单续订订单 {0}，付费期限自 {1} 起算。\n", visible(earlier),
                             time_text({holding.begins_ms()}, context.zone));
    }
    if (const std::string later = holding.renewed_by(); !later.empty()) {
        lines += context.say("Order {0} was placed to renew it.\n", "续订本订单的订单：{0}。\n",
                             visible(later));
    }
    return lines;
}

std::string week_lines(const Context& context, const api::OrderAccount& account) {
    std::string lines = context.say(
        "It runs from {0} until {1}, and includes editions by their dates. The buyer has {2} to "
        "check each.\n",
        "订阅期为 {0} 至 {1}，按数据日期确定所含版次；每一版次的查验时间为 {2}。\n",
        time_text({account.from_ms()}, context.zone), time_text({account.until_ms()}, context.zone),
        duration_text(account.week_ms(), context.chinese));
    if (account.has_record_by_ms()) {
        lines +=
            context.say("The last edition must be published by {0}.\n", "末期须在 {0} 前发布。\n",
                        time_text({account.record_by_ms()}, context.zone));
    }
    if (account.has_downloads_until_ms()) {
        lines += context.say("As things stand, the buyer can download and complain until {0}.\n",
                             "按目前情况，买方可在 {0} 前下载和投诉。\n",
                             time_text({account.downloads_until_ms()}, context.zone));
    }
    return lines;
}

std::string account_lines(const Context& context, const api::OrderAccount& account) {
    const auto sum = [&](const api::Money& money) {
        return value_text(context, "price", money.json());
    };
    std::string lines;
    if (!account.price().currency().empty()) {
        lines += context.say(
            "Account: of {0}, {1} is paid out, {2} is returned and {3} is held. {4} is earned.\n",
            "订单账目：价款 {0}，已付出 {1}，已退还 {2}，托管中 {3}；卖方应得 {4}。\n",
            sum(account.price()), sum(account.paid_out()), sum(account.returned()),
            sum(account.held()), sum(account.earned()));
    }
    if (account.has_week_ms()) {
        lines += week_lines(context, account);
    } else if (account.has_until_ms()) {
        lines += context.say("It includes the editions that appear from {0} until {1}.\n",
                             "本订单包含 {0} 至 {1} 发布的版次。\n",
                             time_text({account.from_ms()}, context.zone),
                             time_text({account.until_ms()}, context.zone));
    }
    if (account.has_periods_owed()) {
        lines += context.say("Periods: {0} owed, {1} delivered, {2} missed.\n",
                             "应交 {0} 期，已交 {1} 期，缺失 {2} 期。\n", account.periods_owed(),
                             account.periods_obtained(), account.periods_missed());
    }
    if (const std::string back = account.returning().amount(); !back.empty() && back != "0") {
        lines += context.say(
            "For what was missed, {0} goes back at the end without a complaint, unless it still "
            "comes.\n",
            "缺失部分的价款 {0} 将于期满后退还，无须投诉；按期补发的除外。\n",
            sum(account.returning()));
    }
    if (account.vat().not_included()) {
        lines +=
            context.say("VAT of {0}% is due on top of the price.\n", "价款之外另付 {0}% 增值税。\n",
                        decimal_text(std::to_string(account.vat().rate_basis_points()), 2));
    }
    return lines;
}

std::string refund_lines(const Context& context, const api::OrderAnswer& answer) {
    const api::Money given = answer.refund().refunded();
    if (given.empty()) {
        return {};
    }
    std::string lines = context.say("The buyer has been refunded {0}, and {1} more could be.\n",
                                    "已向买方退款 {0}，尚可退 {1}。\n",
                                    value_text(context, "refunded", given.json()),
                                    value_text(context, "refundable", answer.refundable().json()));
    for (const auto& part : answer.refund().borne()) {
        lines += context.say("    {0} came from {1}\n", "    其中 {0} 由{1}承担\n",
                             context.directory().money(part.amount(), given.currency()),
                             context.directory().organisation(part.organisation()));
    }
    return lines;
}

}  // namespace

std::string deposit_text(const Context& context, const api::Deposit& deposit) {
    const api::DepositStatus status = deposit.status();
    if (status != api::DepositStatus::kOpen && status != api::DepositStatus::kDisputed) {
        return {};
    }
    return context.say("Of the price of order {0}, {1} is still in escrow. ",
                       "订单 {0} 的预付款尚有 {1} 在托管中。", visible(deposit.order()),
                       value_text(context, "rest", deposit.rest().json())) +
           deposit_fate_text(context, deposit);
}

std::string order_outlook(const Context& context, const api::OrderAnswer& answer,
                          const std::string& as) {
    std::string lines = account_lines(context, answer.account()) +
                        holding_lines(context, answer.holding()) + refund_lines(context, answer) +
                        deposit_text(context, answer.deposit()) +
                        silence_text(context, answer.hearing());
    if (const std::uint64_t added_ms = answer.licence().added_ms(); added_ms > 0) {
        lines += context.say("The licence has gained {0}, during which it could not be used.\n",
                             "许可曾无法使用，期限已顺延 {0}。\n",
                             duration_text(added_ms, context.chinese));
    }
    for (const auto& remedy : answer.remedies()) {
        const std::string kind = remedy.kind();
        const auto* lead =
            std::ranges::find(kRemedyLeads, std::string_view(kind), &RemedyLead::kind);
        lines += lead == kRemedyLeads.end()
                     ? visible(kind) + ':'
                     : std::string(context.say(lead->english, lead->chinese));
        lines += "\n    " + visible(remedy.command() + flag_with("as", as)) + '\n';
    }
    return lines;
}

}  // namespace sanquan::cli
