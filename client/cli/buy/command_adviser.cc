#include "client/cli/buy/command_adviser.h"

#include <iostream>

#include "client/cli/buy/buyer_flags.h"
#include "client/cli/buy/holding_text.h"
#include "client/cli/buy/offer_text.h"
#include "client/cli/queries/answer_text.h"
#include "client/cli/shell/receipt_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/repeated_command.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/buy/offer.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

std::string unclosed_meter_advice(const Context& context, const trade::ObstacleFacts& facts,
                                  const std::string& as) {
    return context.say(
        "meter {0} has ended, but the seller has not closed it. After {1} you can take "
        "back the rest alone:{2}",
        "计量账户 {0} 已终止，但卖方尚未将其关闭。{1} 之后，本方可自行取回余款：{2}", facts.meter,
        time_text(facts.time, context.zone), close_command(context, facts.meter, as));
}

std::string no_licence_advice(const Context& context, const trade::ObstacleFacts& facts) {
    return context.say(
        "{0} cannot be downloaded; `sanquan market search` finds a licence to buy. If an "
        "office revoked yours, `sanquan waiting` shows how to appeal",
        "无法下载 {0}；可用 `sanquan market search` "
        "查找在售的许可。许可被主管部门撤销的，可用 `sanquan waiting` 查看如何申诉",
        facts.subject);
}

std::string used_up_advice(const Context& context, const trade::ObstacleFacts& facts,
                           const std::string& as) {
    return context.say(
        "the licence of order {0} allows no more calls. To buy another, add --reference "
        "after-{0} and a --limit that covers it, or renew:\n    {1}",
        "订单 {0} 的许可已不能继续调用。如需再次购买，请加上 --reference "
        "after-{0} 并指定足够的 --limit，或者续订：\n    {1}",
        facts.subject,
        renew_command(context, as, *facts.offer, /*names_plan=*/false,
                      /*names_price=*/false));
}

std::string sells_calls_advice(const Context& context, const trade::ObstacleFacts& facts,
                               const std::string& as) {
    return context.say("this listing sells calls ({0}), so nothing was ordered. To call:\n    {1}",
                       "该挂牌出售接口调用（{0}），未下单。调用命令：\n    {1}",
                       calls_price_words(context, *facts.offer),
                       call_command(context, facts.offer->listing, as));
}

}  // namespace

std::string CommandAdviser::advise(trade::BuyObstacle obstacle,
                                   const trade::ObstacleFacts& facts) const {
    switch (obstacle) {
        case trade::BuyObstacle::kListingClosed:
            return context_.say("the listing is {0}; see `sanquan market show {1}`",
                                "挂牌状态为 {0}；参见 `sanquan market show {1}`",
                                status_text(context_, facts.offer->listing.json()),
                                facts.offer->id);
        case trade::BuyObstacle::kPurposeNeeded:
            return context_.say("give --purpose one of these: {0}",
                                "请用 --purpose 指定其中之一：{0}",
                                term_text(context_, *facts.offer, "purposes"));
        case trade::BuyObstacle::kSellsCalls:
            return sells_calls_advice(context_, facts, as_);
        case trade::BuyObstacle::kNoDownload:
            return context_.say(
                "this listing gives no download, so nothing was ordered. If the seller delivers in "
                "another way, use `sanquan trade order`",
                "该挂牌不提供下载，未下单。若卖方另行交付，请用 `sanquan trade order` 下单");
        case trade::BuyObstacle::kSealedNotInSuite:
            return context_.say("sealed delivery uses SHA-256 and AES; leave out --sealed",
                                "密封交付使用 SHA-256 和 AES；请去掉 --sealed");
        case trade::BuyObstacle::kNoService:
            return context_.say("{0} must run `sanquan serve`", "须由 {0} 运行 `sanquan serve`",
                                context_.directory().organisation(facts.subject));
        case trade::BuyObstacle::kNotDeliverable:
            return context_.say("Nothing was ordered. --order-anyway orders regardless.",
                                "尚未下单。加上 --order-anyway 可照常下单。");
        case trade::BuyObstacle::kOrderInDoubt:
            return context_.say(
                "The order may have been placed. Run the same command again: it never pays twice.",
                "订单可能已经生效。请再次运行本命令，不会重复付款。");
        case trade::BuyObstacle::kReferenceTaken:
            return context_.say("order {0} of another listing has it; choose another --reference",
                                "另一挂牌的订单 {0} 已使用该编号；请更换 --reference",
                                facts.subject);
        case trade::BuyObstacle::kOutputNotFile:
            return context_.say(
                "-o needs the name of a file, not a device or a pipe; only a series fills a folder",
                "-o 须为文件名，不能是设备或管道；只有系列才能存入目录");
        case trade::BuyObstacle::kOutputExists:
            return context_.say("{0}; choose another -o, or add --overwrite",
                                "{0}；请用 -o 指定其他文件名，或加上 --overwrite", facts.subject);
        case trade::BuyObstacle::kVoucherUnwritable:
            return context_.say("cannot write {0}; choose another --voucher",
                                "无法写入 {0}；请更换 --voucher", facts.subject);
        case trade::BuyObstacle::kNoLicence:
            return no_licence_advice(context_, facts);
        case trade::BuyObstacle::kUseSpent:
            return context_.say("To spend another use, delete {0} and run the command again.",
                                "如需再消耗一次使用次数，请删除 {0} 后重新运行本命令。",
                                facts.subject);
        case trade::BuyObstacle::kUseKept:
            return context_.say("The same command resumes without spending another use.",
                                "再次运行本命令可续传，不再消耗使用次数。");
        case trade::BuyObstacle::kFolderDamaged:
        case trade::BuyObstacle::kFolderTaken:
        case trade::BuyObstacle::kDearer:
        case trade::BuyObstacle::kWouldOverlap:
        case trade::BuyObstacle::kChoosePlan:
        case trade::BuyObstacle::kNotRenewedUnasked:
        case trade::BuyObstacle::kSeriesOverdue:
        case trade::BuyObstacle::kSeriesChanged:
            return holding_advice(context_, obstacle, facts, as_);
    }
    return {};
}

std::string CommandAdviser::advise(trade::CallObstacle obstacle,
                                   const trade::ObstacleFacts& facts) const {
    switch (obstacle) {
        case trade::CallObstacle::kSellsFile:
            return context_.say("to buy its file:\n    sanquan buy {0} -o FILE{1}",
                                "购买其文件：\n    sanquan buy {0} -o 文件名{1}",
                                shell_word(facts.offer->id), flag_with("as", as_));
        case trade::CallObstacle::kLimitNeeded:
            return context_.say(
                "the price is {0}. Add the most that you will spend in all, such as --limit "
                "10.00:{1}",
                "价格为：{0}。请指定累计支出上限，如 --limit 10.00:{1}",
                calls_price_words(context_, *facts.offer), facts.subject);
        case trade::CallObstacle::kLimitReached:
            return context_.say(
                "your limit for this listing is {0} in all. To go on, give a higher --limit to "
                "`sanquan call` or `sanquan proxy`",
                "本方在该挂牌上的累计上限为 {0}。如需继续，请在 `sanquan call` 或 `sanquan proxy` "
                "中指定更高的 --limit",
                facts.subject);
        case trade::CallObstacle::kDepositTooHigh:
            return context_.say("The deposit is what the limit leaves; give a lower --limit.",
                                "预存款为支出上限的剩余部分；请调低 --limit。");
        case trade::CallObstacle::kBudgetDamaged:
            return context_.say(
                "{0} is damaged; run `sanquan meters close`, then remove its folder and give "
                "--limit again",
                "{0} 已损坏；请运行 `sanquan meters close`，删除其所在目录后重新指定 --limit",
                facts.subject);
        case trade::CallObstacle::kWindowFull:
            return context_.say(
                "the window is {0} calls. Repeat the calls that were cut, or accept their loss:{1}",
                "预付窗口为 {0} 次。请重试被中断的调用，或用以下命令接受损失：{1}",
                facts.offer->calls->window(), close_command(context_, facts.offer->id, as_));
        case trade::CallObstacle::kTotalRefused:
            return context_.say(
                "the seller counts more calls than this profile. To go on, close the meter:{0}",
                "卖方记录的调用次数多于本方。如需继续，请关闭计量账户：{0}",
                close_command(context_, facts.offer->id, as_));
        case trade::CallObstacle::kNotDelivered:
            return context_.say(
                "Order {0} waits for its delivery. Run this command again to go on; after an hour, "
                "it takes your money back.",
                "订单 {0} 等待交付。再次运行本命令可继续；一小时后运行则取回价款。", facts.subject);
        case trade::CallObstacle::kRefunded:
            return context_.say("order {0}. To buy again, add --reference after-{0}",
                                "订单 {0}。如需再次购买，请加上 --reference after-{0}",
                                facts.subject);
        case trade::CallObstacle::kNotAccepted:
            return context_.say("order {0} is not accepted; see `sanquan trade show {0} --as {1}`",
                                "订单 {0} 未予验收；参见 `sanquan trade show {0} --as {1}`",
                                facts.subject, id_);
        case trade::CallObstacle::kLicenceUsedUp:
            return used_up_advice(context_, facts, as_);
        case trade::CallObstacle::kLicenceEnded:
            return context_.say(
                "To take back the rest of the deposit:{0}\n  To buy another licence, add "
                "--reference after-{1}",
                "取回预存款余额：{0}\n  如需再次购买许可，请加上 --reference after-{1}",
                close_command(context_, facts.meter, as_), facts.subject);
        case trade::CallObstacle::kMeterNotClosed:
            return unclosed_meter_advice(context_, facts, id_);
    }
    return {};
}

std::string CommandAdviser::explain(const trade::Sent& refused) const {
    if (!context_.json) {
        std::cerr << receipt_text(context_, refused.answer);
    }
    return context_.say("the ledger refused; see `sanquan explain {0} --as {1}`",
                        "账本已拒绝；参见 `sanquan explain {0} --as {1}`",
                        api::Outcome(api::Part::unchecked(refused.answer)).id(), id_);
}

std::string close_command(const Context& context, const std::string& what, const std::string& as) {
    return "\n    " +
           visible(repeated_command({"meters", "close", what}, {{"as", as}}, context.profile_dir));
}

}  // namespace sanquan::cli::buy
