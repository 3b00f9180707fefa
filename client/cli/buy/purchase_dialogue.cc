#include "client/cli/buy/purchase_dialogue.h"

#include <cstdint>
#include <string>

#include "client/cli/buy/holding_text.h"
#include "client/cli/buy/offer_text.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/shell/confirm.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/buy/fetch.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

class PurchaseDialogue final : public trade::PurchaseListener {
  public:
    PurchaseDialogue(Context& context, const PurchaseFlags& flags)
        : context_(context), flags_(flags) {}

    void on_terms(const trade::Offer& offer, bool is_sealed) override {
        if (!offer.calls) {
            const bool is_deposit = offer.about.deposit() && !flags_.inspect;
            tell(context_, paint(context_, 'y',
                                 is_deposit ? subscription_notice(context_)
                                            : acceptance_notice(context_, flags_)) +
                               '\n');
        }
        tell(context_, offer_text(context_, offer));
        if (offer.about.sealed_required()) {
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
        tell(context_, context_.say("Continuing order {0}; you are not charged again.",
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

}  // namespace

std::unique_ptr<trade::PurchaseListener> make_purchase_dialogue(Context& context,
                                                                const PurchaseFlags& flags) {
    return std::make_unique<PurchaseDialogue>(context, flags);
}

Status explain_failure(Context& context, trade::Buyer& buyer, const PurchaseFlags& flags,
                       const trade::PurchaseReport& report) {
    const Error& error = report.outcome.error();
    const std::string& asset = report.offer.terms.asset();
    if (report.own.already_bought()) {
        return with_renewal_advice(
            context, buyer, flags, asset,
            trade::with_advice(error, already_bought_advice(context, flags, report.own)).value());
    }
    if (error.code == Code::kTrialUsed) {
        return trade::with_advice(error, after_trial_advice(context, buyer, flags, asset));
    }
    if (report.order.id().empty()) {
        return error.code == Code::kPriceAboveLimit && report.offer.earlier && !flags.max_price
                   ? trade::with_advice(error, agreeing_advice(context, flags, report.offer))
                   : report.outcome;
    }
    if (error.code == Code::kNotAsDescribed && !report.check.differences.empty()) {
        return trade::with_advice(error, misdescription_advice(context, flags, report.order));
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
    const auto advised = trade::with_advice(error, order_advice(context, flags, report.order));
    return trade::lacks_licence(error.code)
               ? with_renewal_advice(context, buyer, flags, asset, advised.value())
               : advised;
}

}  // namespace sanquan::cli::buy
