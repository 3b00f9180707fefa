#include "client/trade/buy/purchase.h"

#include <algorithm>
#include <memory>
#include <system_error>
#include <tuple>
#include <utility>

#include "client/api/requests.h"
#include "client/lib/ledger_client.h"
#include "client/support/file_digest.h"
#include "client/support/patience.h"
#include "client/support/progress.h"
#include "client/support/visible.h"
#include "client/trade/buy/agreed_price.h"
#include "client/trade/buy/edition_folder.h"
#include "client/trade/buy/holding.h"
#include "client/trade/buy/next_reads.h"
#include "client/trade/buy/ordered_editions.h"
#include "client/trade/buy/promise_check.h"
#include "client/trade/buy/quote.h"
#include "client/trade/buy/voucher_file.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

class Purchase {
  public:
    Purchase(Buyer& buyer, const PurchaseOptions& options, PurchaseListener& listener,
             PurchaseReport& report)
        : buyer_(buyer),
          session_(buyer.session),
          options_(options),
          listener_(listener),
          report_(report),
          order_(report.order),
          offer_(report.offer),
          target_(static_cast<const ReceiveOptions&>(options)) {}

    Status run() {
        SANQUAN_TRY_ASSIGN(order_, options_.names_order() ? load_named_order() : obtain_order());
        SANQUAN_TRY(folder_ ? aim_into_folder() : Status());
        if (options_.sealed && !order_.is_sealed()) {
            listener_.on_not_sealed(order_);
        }
        const Status outcome = options_.complaint.empty() ? finish() : complain(options_.complaint);
        return outcome ? outcome : offer_complaint(outcome.error());
    }

  private:
    [[nodiscard]] wire::OrderStatus status() const { return order_.status(); }
    [[nodiscard]] const std::string& reference() const { return report_.reference; }

    // Only an order that is about to be placed or finished needs a writable file; a refund does not.
    Result<IncomingFile*> file() {
        return file_ ? Result<IncomingFile*>(file_->get()) : tl::unexpected(file_.error());
    }

    void show_terms(bool is_sealed) {
        listener_.on_terms(offer_, is_sealed);
        has_shown_terms_ = true;
    }

    Status choose_reference() {
        report_.reference = options_.reference;
        if (!reference().empty()) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(auto own, load_own_purchase(buyer_, offer_.id));
        // An earlier run may have followed the listing to its successor.
        if (!offer_.about.successor().empty() && own.listing() != offer_.id) {
            SANQUAN_TRY_ASSIGN(own, load_own_purchase(buyer_, offer_.about.successor()));
        }
        report_.reference = own.reference();
        const auto goes_on = own.already_bought() ? look_past_holding(own) : Result<bool>(true);
        if (goes_on && *goes_on) {
            return {};
        }
        report_.own = own;
        SANQUAN_TRY(goes_on);
        return fail(Code::kAlreadyBought);
    }

    // Whether the purchase goes on all the same.
    // A renewal on this plan is the same purchase, and a trial does not stand in the way of a paid plan.
    Result<bool> look_past_holding(const api::OwnPurchase& own) {
        if (own.grant().empty() || own.order().empty()) {
            return names_renewal(own.reference());
        }
        SANQUAN_TRY_ASSIGN(const Holding holding, load_holding(buyer_, offer_.terms.asset()));
        const auto latest = holding.licence_of(holding.renews());
        if (latest.empty()) {
            return false;
        }
        if (latest.plan().trial() && !offer_.plan.trial()) {
            SANQUAN_TRY_ASSIGN(const RenewalOrder renewal, find_renewal(buyer_, holding.renews()));
            report_.reference = renewal.reference;
            return true;
        }
        if (names_renewal(own.reference())) {
            SANQUAN_TRY_ASSIGN(const Offer bought, load_offer(buyer_, own.listing()));
            return bought.latest_id() == offer_.latest_id();
        }
        return false;
    }

    // Takes the lock that keeps a second command waiting. Which file a folder gets depends on the order.
    Status open_output() {
        report_.fills_folder = offer_.is_series && names_folder(options_.out);
        if (report_.fills_folder) {
            SANQUAN_TRY_ASSIGN(folder_,
                               EditionFolder::open(buyer_, options_.out, offer_.terms.asset()));
        } else {
            file_ = IncomingFile::open(buyer_, options_.out, options_.size_max);
        }
        return {};
    }

    Status aim_into_folder() {
        SANQUAN_TRY_ASSIGN(const Edition edition, load_edition(buyer_, order_.record.asset(),
                                                               std::max(order_.edition(), 1U)));
        report_.file = target_.out = folder_->file_of(edition);
        file_ = IncomingFile::open(buyer_, target_.out, options_.size_max);
        if (options_.voucher.empty()) {
            SANQUAN_TRY_ASSIGN(report_.voucher, folder_->voucher_file(order_.id()));
        }
        return {};
    }

    Status load_file_offer(const std::string& listing) {
        SANQUAN_TRY_ASSIGN(offer_, load_offer(buyer_, listing));
        return offer_.calls ? Status(buyer_.stop(Code::kAccessCallsOnly, BuyObstacle::kSellsCalls,
                                                 {.offer = &offer_}))
                            : Status();
    }

    // The order is read again under the output's lock, because another run may be finishing it.
    Result<Order> load_named_order() {
        SANQUAN_TRY_ASSIGN(const Order order, load_order(buyer_, options_.listing));
        if (order.record.buyer() != buyer_.id()) {
            return fail(Code::kOrderUnknown, session_.say("you are not the buyer of order {0}",
                                                          "本方不是订单 {0} 的买方", order.id()));
        }
        SANQUAN_TRY(check_max_price(session_, options_.max_price, order.record.price()));
        SANQUAN_TRY(order.buys_ownership() ? Status() : load_file_offer(order.record.listing()));
        if (order.buys_ownership()) {
            // An older node knows no editions.
            const auto series = load_series_head(buyer_, order.record.asset());
            offer_.is_series = series && series->is_live && series->count > 1;
            offer_.terms.set_asset(order.record.asset());
        }
        SANQUAN_TRY(open_output());
        return load_order(buyer_, order.id());
    }

    Result<Order> obtain_order() {
        expect_listing_reads(options_);
        SANQUAN_TRY(load_file_offer(options_.listing));
        SANQUAN_TRY(choose_reference());
        SANQUAN_TRY(open_output());
        expect_quote_reads(session_, offer_);
        SANQUAN_TRY_ASSIGN(std::string id, find_order(buyer_, reference()));
        if (id.empty()) {
            SANQUAN_TRY_ASSIGN(id, order_anew());
        }
        expect_download_reads(offer_);
        SANQUAN_TRY_ASSIGN(Order order, load_order(buyer_, id));
        // The seller may have listed the asset anew since the order was placed.
        if (order.record.listing() != offer_.id) {
            if (order.buys_ownership() || order.record.asset() != offer_.terms.asset()) {
                return buyer_.stop(Code::kReferenceUsed, BuyObstacle::kReferenceTaken, {id});
            }
            SANQUAN_TRY_ASSIGN(Offer ordered, load_offer(buyer_, order.record.listing()));
            if (!options_.reference.empty() && ordered.latest_id() != offer_.latest_id()) {
                return buyer_.stop(Code::kReferenceUsed, BuyObstacle::kReferenceTaken, {id});
            }
            offer_ = std::move(ordered);
            has_shown_terms_ = false;
            listener_.on_other_listing(order);
        }
        return order;
    }

    Status check_deliverable() {
        if (!folder_) {
            SANQUAN_TRY_ASSIGN(IncomingFile * incoming, file());
            SANQUAN_TRY(check_output(buyer_, target_, *incoming, offer_.content));
        }
        if (!folder_ || !options_.voucher.empty()) {
            SANQUAN_TRY(check_voucher_path(buyer_, report_.voucher, target_.out));
        }
        client::Download what;
        what.seller = offer_.seller;
        what.asset = offer_.terms.asset();
        SANQUAN_TRY(check_seller(buyer_, what, offer_.content));
        // The service has just shown the ordered file, but a new subscriber would miss another edition.
        return offer_.is_undeliverable && offer_.is_series && !offer_.held_until
                   ? fail(Code::kNotDeliverable, offer_.id)
                   : Status();
    }

    Result<std::string> order_anew() {
        if (!options_.complaint.empty()) {
            return no_such_order(session_, reference());
        }
        SANQUAN_TRY_ASSIGN(offer_, load_successor(buyer_, offer_));
        offer_.earlier = options_.earlier ? options_.earlier : offer_.earlier;
        const Status quoted = complete_quote(buyer_, options_, reference(), offer_);
        show_terms(options_.sealed || offer_.about.sealed_required());
        SANQUAN_TRY(quoted);
        if (const Status checked = options_.order_anyway ? Status() : check_deliverable();
            !checked) {
            return with_advice(checked.error(),
                               buyer_.adviser.advise(BuyObstacle::kNotDeliverable, {}));
        }
        SANQUAN_TRY(listener_.confirm_order(offer_));
        // The deadlines count from the answer, however long that took.
        SANQUAN_TRY_ASSIGN(const auto order, make_order(buyer_, options_, offer_, reference()));
        SANQUAN_TRY_ASSIGN(const PlacedOrder placed, place_order(buyer_, order));
        if (placed.is_new) {
            report_.has_ordered = true;
            listener_.on_ordered(placed.id);
        }
        return placed.id;
    }

    Status finish() {
        SANQUAN_TRY(refund_if_overdue(buyer_, order_));
        // A proof needs no panel, so it ends a complaint too.
        SANQUAN_TRY(order_.is_sealed() && status() == wire::COMPLAINED ? obtain_file() : Status());
        SANQUAN_TRY(check_not_ended());
        if (status() == wire::SETTLED) {
            report_.was_settled = true;
            SANQUAN_TRY(keep_voucher());
            // A repeat must not bring back an edition that was stopped or moved away since.
            if (folder_ || options_.must_renew) {
                return {};
            }
            SANQUAN_TRY(follow_cleaned_content());
            return obtain_file();
        }
        if (!has_shown_terms_ && status() != wire::DELIVERY_ACCEPTED) {
            if (!order_.buys_ownership()) {
                offer_ = offer_as_ordered(offer_, order_);
                show_terms(order_.is_sealed());
            }
            listener_.on_continued(order_);
            SANQUAN_TRY(options_.inspect ? Status() : listener_.confirm_acceptance(order_));
        }
        SANQUAN_TRY(obtain_file());
        SANQUAN_TRY(await_delivery_record());
        SANQUAN_TRY(check_not_ended());
        if (status() == wire::DELIVERED) {
            SANQUAN_TRY_ASSIGN(report_.check,
                               check_delivered_file(buyer_, offer_, order_, target_.out));
            SANQUAN_TRY(check_promised_columns());
        }
        SANQUAN_TRY(obtain_other_editions());
        if (options_.inspect && status() == wire::DELIVERED) {
            return {};
        }
        SANQUAN_TRY(options_.accept_anyway ? Status() : check_as_described());
        // The operations stand alone, because an objection may hold the price back although the delivery is accepted.
        if (status() != wire::SETTLED) {
            expect_voucher_read(order_);
            SANQUAN_TRY(advance_order(buyer_, order_, settling_operations(order_), wire::SETTLED));
        }
        return keep_voucher();
    }

    Status check_promised_columns() {
        if (!offer_.is_series || order_.edition() == 0) {
            return {};
        }
        const std::string& asset = order_.record.asset();
        SANQUAN_TRY_ASSIGN(const auto told, load_inspections(buyer_.ledger, asset, order_.content));
        if (!told.is_supported) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(const Edition edition, load_edition(buyer_, asset, order_.edition()));
        return PromiseCheck(buyer_).add_to(report_.check, told, edition, target_.out);
    }

    Status check_as_described() const {
        std::string lines;
        for (const std::string& difference : report_.check.differences) {
            lines.append(lines.empty() ? "" : "\n  ").append(difference);
        }
        return lines.empty() ? Status() : fail(Code::kNotAsDescribed, lines);
    }

    // No deposit stays behind to complain about, so all that the price buys must come before the acceptance.
    Status obtain_other_editions() {
        const bool buys_many = order_.buys_ownership()
                                   ? offer_.is_series
                                   : offer_.plan.history_ms() != 0 && !offer_.plan.subscription();
        if (!buys_many || status() != wire::DELIVERED) {
            return {};
        }
        if (folder_) {
            return receive_ordered_editions(buyer_, order_, target_, *folder_, report_.check);
        }
        session_.warn(
            session_.say("This order buys several editions, and only one was checked. A folder as "
                         "the output gets all of them.",
                         "本订单包含多个版次，现仅核对其中一版。将输出指定为目录可获取全部版次。"));
        return {};
    }

    // After a withdrawal of consent, a licence gives the cleaned content in place of the delivered one.
    Status follow_cleaned_content() {
        SANQUAN_TRY_ASSIGN(IncomingFile * incoming, file());
        SANQUAN_TRY_ASSIGN(const bool is_present, incoming->is_present(order_.content));
        if (is_present) {
            return {};
        }
        const auto access = api::GetAccess().order(order_.id()).get(buyer_.ledger);
        const Bytes content = from_hex(access ? access->fingerprint() : "").value_or(Bytes());
        if (!content.empty() && content != order_.record.delivered()) {
            order_.content = content;
        }
        return {};
    }

    // A service records the delivery when it is asked, so a funded order downloads even if the file is here.
    Status obtain_file() {
        SANQUAN_TRY_ASSIGN(IncomingFile * incoming, file());
        SANQUAN_TRY_ASSIGN(const bool is_present,
                           check_output(buyer_, target_, *incoming, order_.content));
        if (order_.is_sealed()) {
            return receive_sealed(buyer_, target_, *incoming, order_, listener_);
        }
        return is_present && status() != wire::FUNDED
                   ? Status()
                   : receive_file(buyer_, target_, *incoming, download_of(order_), order_.content);
    }

    // This buyer's node may be a moment behind the seller's.
    Status await_delivery_record() {
        Progress progress(session_, session_.say("waiting for the seller to record the delivery",
                                                 "正在等待卖方记录交付"));
        const Poll poll(buyer_.time, buyer_.patience);
        SANQUAN_TRY(reload_order(buyer_, order_));
        while (status() == wire::FUNDED) {
            if (!poll.again()) {
                return fail(Code::kSellerAnswerInvalid,
                            session_.say("the file is right, but its delivery is not recorded",
                                         "文件无误，但卖方未记录交付"));
            }
            progress.update(visible(order_.id()));
            SANQUAN_TRY(reload_order(buyer_, order_));
        }
        return {};
    }

    Status check_not_ended() const {
        if (status() == wire::REFUNDED && order_.is_sealed()) {
            return tl::unexpected(end_refunded(session_, target_, order_));
        }
        if (status() == wire::REFUNDED || status() == wire::COMPLAINED) {
            return fail(status() == wire::REFUNDED ? Code::kOrderRefunded : Code::kOrderDisputed);
        }
        if (!order_.is_misdelivered()) {
            return {};
        }
        return fail(Code::kWrongContent,
                    session_.say("the seller recorded {0}, but {1} is registered.",
                                 "卖方记录的指纹为 {0}，登记的为 {1}。",
                                 to_hex(order_.record.delivered()), to_hex(order_.content)));
    }

    Status keep_voucher() {
        SANQUAN_TRY(check_voucher_path(buyer_, report_.voucher, target_.out));
        SANQUAN_TRY_ASSIGN(report_.proven, save_voucher(buyer_, order_.id(), report_.voucher));
        return {};
    }

    // The evidence is the digest of what arrived, or of the reason if nothing did.
    Result<Bytes> load_evidence(const std::string& reason) const {
        std::error_code ignored;
        for (const char* suffix : {".rejected", ""}) {
            const std::string name = target_.out.string() + suffix;
            if (std::filesystem::is_regular_file(name, ignored)) {
                SANQUAN_TRY_ASSIGN(
                    const std::string digest,
                    load_file_digest(session_, buyer_.chain().content_hash(), name, {}));
                return from_hex(digest);
            }
        }
        return Bytes(hash(buyer_.chain().content_hash(), {reason}).view());
    }

    Status complain(const std::string& reason) {
        SANQUAN_TRY_ASSIGN(const Bytes evidence, load_evidence(reason));
        return file_complaint(buyer_, order_, reason, evidence);
    }

    // The delivery may have been recorded while the download failed.
    Status offer_complaint(const Error& error) {
        if (error.code != Code::kUnreachable && error.code != Code::kTimeout) {
            std::ignore = reload_order(buyer_, order_);
        }
        const bool is_misdescribed =
            error.code == Code::kNotAsDescribed && !report_.check.complaint.empty();
        if ((error.code == Code::kWrongContent || is_misdescribed) && status() == wire::DELIVERED &&
            buyer_.ledger.time() <= order_.complaint_deadline &&
            listener_.wants_complaint(order_, error)) {
            return complain(is_misdescribed ? report_.check.complaint
                                            : "the data does not have the registered fingerprint");
        }
        return tl::unexpected(error);
    }

    Buyer& buyer_;
    const Session& session_;
    const PurchaseOptions& options_;
    PurchaseListener& listener_;
    PurchaseReport& report_;
    Order& order_;
    Offer& offer_;
    ReceiveOptions target_;  // with the file's name, also if the options name a folder
    std::unique_ptr<EditionFolder> folder_;
    Result<std::unique_ptr<IncomingFile>> file_;
    bool has_shown_terms_ = false;
};

}  // namespace

PurchaseReport purchase(Buyer& buyer, const PurchaseOptions& options, PurchaseListener& listener) {
    PurchaseReport report;
    report.file = options.out;
    report.voucher =
        options.voucher.empty() ? options.out.string() + ".voucher" : options.voucher.string();
    report.outcome = Purchase(buyer, options, listener, report).run();
    return report;
}

}  // namespace sanquan::trade
