#include "client/cli/buy/purchase.h"

#include <unistd.h>

#include <iostream>
#include <memory>
#include <system_error>
#include <thread>
#include <tuple>
#include <utility>
#include <vector>

#include "client/cli/buy/call_offer.h"
#include "client/cli/buy/offer.h"
#include "client/cli/buy/purchase_text.h"
#include "client/cli/buy/sealed/sealed_order.h"
#include "client/cli/proofs/trade_proof.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/confirm.h"
#include "client/support/file_digest.h"
#include "client/support/patience.h"
#include "client/support/read_file.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "client/trade/voucher.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli::buy {
namespace {

constexpr std::size_t kVoucherFileBytesMax = 16U << 20U;

class Purchase {
  public:
    Purchase(Buyer& buyer, const PurchaseFlags& flags, Offer offer, std::string reference)
        : buyer_(buyer),
          context_(buyer.context()),
          flags_(flags),
          offer_(std::move(offer)),
          reference_(std::move(reference)),
          voucher_(flags.voucher.empty() ? flags.out.string() + ".voucher"
                                         : flags.voucher.string()),
          file_(IncomingFile::open(context_, flags.out, flags.size_max)) {}

    Status run() {
        SANQUAN_TRY_ASSIGN(std::string id, buyer_.find_order(reference_));
        if (id.empty()) {
            SANQUAN_TRY_ASSIGN(id, place_order());
        }
        SANQUAN_TRY_ASSIGN(order_, buyer_.load_order(id));
        if (order_.record.listing() != flags_.listing) {
            SANQUAN_TRY(take_terms_of_order());
        }
        if (flags_.sealed && !order_.is_sealed()) {
            tell(context_.say("Order {0} was placed without --sealed, and keeps the usual rules.",
                              "订单 {0} 下单时未指定 --sealed，仍按普通规则处理。", visible(id)));
        }
        const Status outcome = flags_.complaint.empty() ? finish() : complain(flags_.complaint);
        return outcome ? outcome : explain(outcome.error());
    }

  private:
    [[nodiscard]] wire::OrderStatus status() const { return order_.record.status(); }

    Status reload() {
        SANQUAN_TRY_ASSIGN(order_, buyer_.load_order(order_.record.id()));
        return {};
    }

    // The seller may have listed the asset anew since the order was placed.
    Status take_terms_of_order() {
        const wire::OrderRecord& order = order_.record;
        if (!flags_.reference.empty() || order.asset() != offer_.terms.asset()) {
            return fail(
                Code::kReferenceUsed,
                context_.say("order {0} of another listing has it; choose another --reference",
                             "另一挂牌的订单 {0} 已使用该编号；请更换 --reference", order.id()));
        }
        SANQUAN_TRY_ASSIGN(offer_, load_offer(buyer_, order.listing()));
        has_shown_terms_ = false;
        tell(context_.say(
            "You have already ordered this asset, from listing {0}. That order's terms apply.",
            "本方已通过挂牌 {0} 订购该资产，以该订单的条件为准。", visible(order.listing())));
        return {};
    }

    // Only an order that is about to be placed or finished needs a writable file; a refund does not.
    Result<IncomingFile*> file() {
        return file_ ? Result<IncomingFile*>(file_->get()) : tl::unexpected(file_.error());
    }

    [[nodiscard]] client::Download request() const {
        client::Download what;
        what.seller = offer_.seller;
        what.asset = offer_.terms.asset();
        what.grant = order_.record.usage_grant();
        what.order = what.grant.empty() ? order_.record.id() : "";
        return what;
    }

    void tell(const std::string& text) const {
        if (!context_.json) {
            std::cerr << text << '\n';
        }
    }

    void show_terms() {
        tell(paint(context_, 'y', acceptance_notice(context_, flags_)) + "\n\n" +
             offer_text(context_, offer_));
        if (order_.record.id().empty() ? flags_.sealed : order_.is_sealed()) {
            tell(paint(context_, 'y', sealed_notice(context_)) + '\n');
        }
        has_shown_terms_ = true;
    }

    Status check_voucher_path() const {
        std::error_code ignored;
        const auto path = std::filesystem::weakly_canonical(
            std::filesystem::absolute(voucher_, ignored), ignored);
        const auto out = std::filesystem::weakly_canonical(
            std::filesystem::absolute(flags_.out, ignored), ignored);
        if (path == out || std::filesystem::is_directory(path, ignored) ||
            ::access(path.parent_path().c_str(), W_OK) != 0) {
            return fail(Code::kIo, context_.say("cannot write {0}; choose another --voucher",
                                                "无法写入 {0}；请更换 --voucher", voucher_));
        }
        return {};
    }

    Status check_deliverable() {
        SANQUAN_TRY_ASSIGN(IncomingFile * incoming, file());
        SANQUAN_TRY(check_output(context_, flags_, *incoming, offer_.content));
        SANQUAN_TRY(check_voucher_path());
        return check_seller(buyer_, request(), offer_.content);
    }

    Result<std::string> place_order() {
        if (!flags_.complaint.empty()) {
            return fail(Code::kOrderUnknown,
                        context_.say("you have no order with the reference {0}",
                                     "本方没有业务编号为 {0} 的订单", reference_));
        }
        show_terms();
        SANQUAN_TRY(make_order(context_, flags_, offer_, reference_));
        if (const Status checked = flags_.order_anyway ? Status() : check_deliverable(); !checked) {
            return with_advice(
                checked.error(),
                context_.say("Nothing was ordered. --order-anyway orders regardless.",
                             "尚未下单。加上 --order-anyway 可照常下单。"));
        }
        SANQUAN_TRY(confirm(context_, flags_,
                            context_.say("Buy this licence ({0})?", "是否购买该许可（{0}）？",
                                         price_words(context_, offer_.terms.price()))));
        // The deadlines count from the answer, however long that took.
        wire::Operation operation;
        SANQUAN_TRY_ASSIGN(*operation.mutable_place_order(),
                           make_order(context_, flags_, offer_, reference_));
        const auto sent = buyer_.send({operation});
        if (!sent) {
            return with_advice(sent.error(),
                               context_.say("The order may have been placed. Run the same command "
                                            "again: it never pays twice.",
                                            "订单可能已经生效。请再次运行本命令，不会重复付款。"));
        }
        if (sent->refusal == Code::kReferenceUsed) {  // by another run of this command
            return buyer_.find_order(reference_);
        }
        if (sent->refusal != Code::kOk) {
            return tl::unexpected(buyer_.refusal_of(*sent));
        }
        has_ordered_ = true;
        tell(context_.say("Placed order {0}.", "已下单，订单编号 {0}。", visible(sent->subject)));
        return sent->subject;
    }

    // Sends one step of the order. A refusal does not count if somebody else has taken the order to `goal`.
    Status advance(const std::vector<wire::Operation>& operations, wire::OrderStatus goal) {
        SANQUAN_TRY_ASSIGN(const Sent sent, buyer_.send(operations));
        SANQUAN_TRY(reload());
        return sent.refusal == Code::kOk || status() == goal
                   ? Status()
                   : tl::unexpected(buyer_.refusal_of(sent));
    }

    Status cancel_if_overdue() {
        if (status() != wire::FUNDED) {
            return {};
        }
        const bool is_overdue =
            order_.is_confirmed()
                ? order_.time.value > order_.seal.release_deadline_ms()
                : context_.ledger_time().value > order_.record.delivery_deadline_ms();
        return is_overdue ? advance({cancellation(order_)}, wire::REFUNDED) : Status();
    }

    // A service records the delivery when it is asked, so a funded order downloads even if the file is here.
    Status obtain_file() {
        SANQUAN_TRY_ASSIGN(IncomingFile * incoming, file());
        SANQUAN_TRY_ASSIGN(const bool is_present,
                           check_output(context_, flags_, *incoming, order_.content));
        if (order_.is_sealed()) {
            return receive_sealed(buyer_, flags_, *incoming, is_present, order_);
        }
        return is_present && status() != wire::FUNDED
                   ? Status()
                   : receive_file(buyer_, flags_, *incoming, request(), order_.content);
    }

    // This buyer's node may be a moment behind the seller's.
    Status await_delivery_record() {
        Progress progress(context_, context_.say("waiting for the seller to record the delivery",
                                                 "正在等待卖方记录交付"));
        const auto end = std::chrono::steady_clock::now() + buyer_.patience();
        SANQUAN_TRY(reload());
        while (status() == wire::FUNDED) {
            if (std::chrono::steady_clock::now() >= end) {
                return fail(Code::kSellerAnswerInvalid,
                            context_.say("the file is right, but its delivery is not recorded",
                                         "文件无误，但卖方未记录交付"));
            }
            progress.update(visible(order_.record.id()));
            std::this_thread::sleep_for(kRetryPause);
            SANQUAN_TRY(reload());
        }
        return {};
    }

    // A network that is not strict lets the seller name any digest.
    Status check_recorded_delivery() const {
        if (status() != wire::DELIVERED || order_.record.delivered() == order_.content) {
            return {};
        }
        return fail(Code::kWrongContent,
                    context_.say("the seller recorded {0}, but {1} is registered.",
                                 "卖方记录的指纹为 {0}，登记的为 {1}。",
                                 to_hex(order_.record.delivered()), to_hex(order_.content)));
    }

    Status check_not_ended() const {
        if (status() == wire::REFUNDED && order_.is_sealed()) {
            return tl::unexpected(end_refunded(context_, flags_, order_));
        }
        if (status() == wire::REFUNDED || status() == wire::COMPLAINED) {
            return fail(status() == wire::REFUNDED ? Code::kOrderRefunded : Code::kOrderDisputed);
        }
        return check_recorded_delivery();
    }

    // The two operations stand alone, because an objection may hold the price back although the delivery is accepted.
    Status accept_and_settle() {
        std::vector<wire::Operation> operations;
        if (status() == wire::DELIVERED) {
            auto& acceptance = *operations.emplace_back().mutable_accept_delivery();
            acceptance.set_order(order_.record.id());
            acceptance.set_received(order_.content);
        }
        operations.emplace_back().mutable_settle_order()->set_order(order_.record.id());
        return advance(operations, wire::SETTLED);
    }

    Status finish() {
        SANQUAN_TRY(cancel_if_overdue());
        // A proof needs no panel, so it ends a complaint too.
        SANQUAN_TRY(order_.is_sealed() && status() == wire::COMPLAINED ? obtain_file() : Status());
        SANQUAN_TRY(check_not_ended());
        if (status() == wire::SETTLED) {
            SANQUAN_TRY_ASSIGN(const std::string trade, save_voucher());
            SANQUAN_TRY(obtain_file());
            return show_result(output_line(context_, flags_) + trade +
                               order_advice(context_, flags_, order_));
        }
        if (!has_shown_terms_ && status() != wire::DELIVERY_ACCEPTED) {
            show_terms();
            tell(context_.say("Continuing order {0}; it is already paid for.",
                              "继续处理订单 {0}，无需再次付款。", visible(order_.record.id())));
            SANQUAN_TRY(flags_.inspect
                            ? Status()
                            : confirm(context_, flags_,
                                      context_.say("Accept the file if its fingerprint is right?",
                                                   "指纹无误即予验收，是否继续？")));
        }
        SANQUAN_TRY(obtain_file());
        SANQUAN_TRY(await_delivery_record());
        SANQUAN_TRY(check_not_ended());
        if (flags_.inspect && status() == wire::DELIVERED) {
            return show_result(output_line(context_, flags_) +
                               acceptance_advice(context_, flags_, order_) + '\n' +
                               complaint_advice(context_, flags_, order_));
        }
        SANQUAN_TRY(status() == wire::SETTLED ? Status() : accept_and_settle());
        SANQUAN_TRY_ASSIGN(const std::string trade, save_voucher());
        return show_result(output_line(context_, flags_) + trade);
    }

    // The voucher of another trade keeps its name.
    void choose_voucher_name() {
        std::error_code ignored;
        if (!std::filesystem::exists(voucher_, ignored)) {
            return;
        }
        const auto earlier = verify_trade_voucher(
            buyer_.chain_id(), read_whole_file(voucher_, kVoucherFileBytesMax).value_or(Bytes()));
        if (!earlier || earlier->id != order_.record.id()) {
            std::filesystem::path path(voucher_);
            voucher_ =
                path.replace_extension(order_.record.id() + path.extension().string()).string();
        }
    }

    // Returns the lines that tell people about the trade and its voucher.
    Result<std::string> save_voucher() {
        SANQUAN_TRY(check_voucher_path());
        SANQUAN_TRY_ASSIGN(
            const trade::ProvenTrade proven,
            trade::fetch_trade_voucher(buyer_.ledger(), buyer_.chain_id(), order_.record.id()));
        choose_voucher_name();
        SANQUAN_TRY(replace_file(voucher_, proven.file));
        return context_.say(
            "{0}\nThe voucher is saved. Anybody can check it:\n    sanquan verify {1} "
            "--genesis-digest {2}\n",
            "{0}\n凭证已保存，任何人均可验证：\n    sanquan verify {1} --genesis-digest {2}\n",
            trade_sentence(context_, proven.trade), visible(shell_word(voucher_)),
            buyer_.chain_id().hex());
    }

    // The evidence is the digest of what arrived, or of the reason if nothing did.
    Result<Bytes> load_evidence(const std::string& reason) const {
        std::error_code ignored;
        for (const char* suffix : {".rejected", ""}) {
            const std::string name = flags_.out.string() + suffix;
            if (std::filesystem::is_regular_file(name, ignored)) {
                SANQUAN_TRY_ASSIGN(const std::string digest, load_file_digest(context_, name));
                return from_hex(digest);
            }
        }
        return Bytes(hash(buyer_.chain().content_hash(), {reason}).view());
    }

    Status complain(const std::string& reason) {
        if (status() != wire::COMPLAINED) {
            wire::Operation operation;
            wire::Complain& complaint = *operation.mutable_complain();
            complaint.set_order(order_.record.id());
            complaint.set_reason(reason);
            SANQUAN_TRY_ASSIGN(*complaint.mutable_evidence(), load_evidence(reason));
            SANQUAN_TRY(advance({operation}, wire::COMPLAINED));
        }
        return show_result(order_advice(context_, flags_, order_));
    }

    // Adds what the buyer can do now. The delivery may have been recorded while the download failed.
    Status explain(const Error& error) {
        if (error.code != Code::kUnreachable && error.code != Code::kTimeout) {
            std::ignore = reload();
        }
        if (error.code == Code::kWrongContent && status() == wire::DELIVERED && !flags_.yes &&
            can_complain(context_, order_) && can_ask(context_)) {
            tell(to_string(error) + '\n' + complaint_advice(context_, flags_, order_));
            if (ask_yes(context_.say("Complain now?", "是否立即投诉？"))) {
                context_.exit = ExitCode::kRefused;
                return complain("the data does not have the registered fingerprint");
            }
        }
        if (error.code == Code::kAccessUseNeeded) {
            return with_advice(
                error,
                context_.say(
                    "Another download spends one use of your licence:\n    sanquan fetch {0}{1}{2}",
                    "再次下载将消耗一次许可使用次数：\n    sanquan fetch {0}{1}{2}",
                    order_.record.id(), flag_with("out", flags_.out.string()),
                    flag_with("as", flags_.as)));
        }
        return with_advice(error, order_advice(context_, flags_, order_));
    }

    Status show_result(const std::string& text) const {
        const wire::OrderRecord& order = order_.record;
        boost::json::object result{
            {"listing", order.listing()}, {"asset", order.asset()},
            {"seller", order.seller()},   {"order", order.id()},
            {"reference", reference_},    {"status", wire::OrderStatus_Name(order.status())},
            {"ordered", has_ordered_},    {"content", to_hex(order_.content)}};
        if (order_.is_sealed()) {
            result["sealed"] = true;
        }
        if (order.has_price()) {
            result["price"] = to_json(order.price());
        }
        if (status() != wire::COMPLAINED) {
            result["file"] = flags_.out.string();
            result["bytes"] = output_size(flags_);
        }
        if (status() == wire::DELIVERED) {
            result["complaint_deadline_ms"] = std::to_string(order_.complaint_deadline.value);
        }
        if (status() == wire::SETTLED) {
            result["grant"] = order.usage_grant();
            result["voucher"] = voucher_;
        }
        show(context_, result, text);
        return {};
    }

    Buyer& buyer_;
    Context& context_;
    const PurchaseFlags& flags_;
    Offer offer_;
    const std::string reference_;
    std::string voucher_;
    Result<std::unique_ptr<IncomingFile>> file_;
    Order order_;
    bool has_ordered_ = false;
    bool has_shown_terms_ = false;
};

}  // namespace

Status purchase(Context& context, const PurchaseFlags& flags) {
    SANQUAN_TRY_ASSIGN(Buyer buyer, Buyer::open(context, flags.as, flags.patience));
    SANQUAN_TRY_ASSIGN(Offer offer, load_offer(buyer, flags.listing));
    if (sells_calls(offer.listing)) {
        return fail(Code::kAccessCallsOnly,
                    context.say("this listing sells calls ({0}), so nothing was ordered. To "
                                "call:\n    {1}",
                                "该挂牌出售接口调用（{0}），未下单。调用命令：\n    {1}",
                                calls_price_words(context, offer.listing),
                                call_command(context, offer.listing, flags.as)));
    }
    OwnPurchase own;
    own.reference = flags.reference;
    if (own.reference.empty()) {
        SANQUAN_TRY_ASSIGN(own, load_own_purchase(buyer, flags.listing));
    }
    if (own.is_already_bought) {
        return fail(Code::kAlreadyBought, already_bought_advice(context, flags, own));
    }
    return Purchase(buyer, flags, std::move(offer), own.reference).run();
}

}  // namespace sanquan::cli::buy
