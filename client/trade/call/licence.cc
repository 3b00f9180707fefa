#include "client/trade/call/licence.h"

#include "client/support/patience.h"
#include "client/support/progress.h"
#include "client/support/visible.h"
#include "client/trade/buy/receive.h"
#include "ledger/model/references.h"

namespace sanquan::trade {
namespace {

Status ask_to_deliver(Buyer& buyer, const Order& order, Progress& progress) {
    client::Download what = download_of(order);
    what.calls = "1";
    SANQUAN_TRY_ASSIGN(DownloadPlan plan, plan_download(buyer, what));
    plan.on_progress = [&](const std::string& /*trouble*/) {
        progress.update(visible(order.id()));
    };
    return request_delivery(plan);
}

// The buyer's node may be a moment behind the seller's, and a service that restarts is asked again.
Result<Order> await_delivery(Buyer& buyer, Order order) {
    const Session& session = buyer.session;
    Progress progress(session, session.say("waiting for the seller to record the delivery",
                                           "正在等待卖方记录交付"));
    const Poll poll(buyer.time, buyer.patience);
    Status asked = fail(Code::kSellerUnreachable);
    while (true) {
        if (!asked) {
            asked = ask_to_deliver(buyer, order, progress);
        }
        SANQUAN_TRY_ASSIGN(order, load_order(buyer, order.id()));
        if (order.status() != wire::FUNDED) {
            return order;
        }
        // The seller's node may not know the order yet.
        const bool is_final = !asked && asked.error().code != Code::kSellerUnreachable &&
                              asked.error().code != Code::kAccessUnknown;
        if (is_final || !poll.again()) {
            return with_advice(asked ? Error{Code::kSellerAnswerInvalid, {}} : asked.error(),
                               buyer.adviser.advise(CallObstacle::kNotDelivered, {order.id()}));
        }
        progress.update(visible(order.id()));
    }
}

}  // namespace

Result<Offer> load_call_offer(Buyer& buyer, const std::string& listing) {
    SANQUAN_TRY_ASSIGN(Offer offer, load_offer(buyer, listing));
    if (!offer.calls) {
        return buyer.stop(Code::kCallsNotOffered, CallObstacle::kSellsFile, {.offer = &offer});
    }
    return offer;
}

Result<std::string> choose_reference(Buyer& buyer, const std::string& listing) {
    SANQUAN_TRY_ASSIGN(const auto own, load_own_purchase(buyer, listing));
    const bool is_first = own.order().empty() && !own.already_bought();
    // A licence from another listing of the asset has other routes and prices, or is for its file.
    return is_first || own.listing() == listing ? own.reference()
                                                : references::call_licence(listing);
}

Status check_call_service(Buyer& buyer, const Offer& offer) {
    client::Download what;
    what.seller = offer.seller;
    what.asset = offer.terms.asset();
    const Status checked = check_seller(buyer, what, /*content=*/{});
    return checked ? checked
                   : with_advice(checked.error(),
                                 buyer.session.say("Nothing was ordered.", "尚未下单。"));
}

Result<Order> obtain_delivery(Buyer& buyer, const std::string& id) {
    SANQUAN_TRY_ASSIGN(Order order, load_order(buyer, id));
    SANQUAN_TRY(refund_if_overdue(buyer, order));
    if (order.status() == wire::FUNDED) {
        SANQUAN_TRY_ASSIGN(order, await_delivery(buyer, order));
    }
    if (order.status() == wire::REFUNDED) {
        return buyer.stop(Code::kOrderRefunded, CallObstacle::kRefunded, {id});
    }
    if (order.status() == wire::COMPLAINED || order.is_misdelivered()) {
        return buyer.stop(order.is_misdelivered() ? Code::kWrongContent : Code::kOrderDisputed,
                          CallObstacle::kNotAccepted, {id});
    }
    return order;
}

}  // namespace sanquan::trade
