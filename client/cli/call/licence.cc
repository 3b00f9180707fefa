#include "client/cli/call/licence.h"

#include <chrono>
#include <thread>

#include "client/cli/buy/call_offer.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/patience.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli::call {
namespace {

Result<wire::Operation> make_order(buy::Buyer& buyer, const CallFlags& flags,
                                   const CallListing& listing, const std::string& reference) {
    buy::PurchaseFlags purchase;
    purchase.listing = flags.listing;
    purchase.purpose = flags.purpose;
    buy::Offer offer = listing.offer;
    offer.about["download"] = "OK";  // calls need none
    wire::Operation operation;
    SANQUAN_TRY_ASSIGN(*operation.mutable_place_order(),
                       buy::make_order(buyer.context(), purchase, offer, reference));
    return operation;
}

Status ask_to_deliver(buy::Buyer& buyer, const wire::OrderRecord& order, Progress& progress) {
    client::Download what;
    what.seller = order.seller();
    what.asset = order.asset();
    what.order = order.id();
    what.calls = "1";
    SANQUAN_TRY_ASSIGN(buy::DownloadPlan plan, buyer.plan_download(what));
    plan.on_progress = [&](const std::string& /*trouble*/) {
        progress.update(visible(order.id()));
    };
    return buy::request_delivery(plan);
}

// The buyer's node may be a moment behind the seller's, and a service that restarts is asked again.
Result<buy::Order> await_delivery(buy::Buyer& buyer, buy::Order order) {
    const Context& context = buyer.context();
    Progress progress(context, context.say("waiting for the seller to record the delivery",
                                           "正在等待卖方记录交付"));
    const auto end = std::chrono::steady_clock::now() + buyer.patience();
    Status asked = fail(Code::kSellerUnreachable);
    while (true) {
        if (!asked) {
            asked = ask_to_deliver(buyer, order.record, progress);
        }
        SANQUAN_TRY_ASSIGN(order, buyer.load_order(order.record.id()));
        if (order.record.status() != wire::FUNDED) {
            return order;
        }
        // The seller's node may not know the order yet.
        const bool is_final = !asked && asked.error().code != Code::kSellerUnreachable &&
                              asked.error().code != Code::kAccessUnknown;
        if (is_final || std::chrono::steady_clock::now() >= end) {
            return buy::with_advice(
                asked ? Error{Code::kSellerAnswerInvalid, {}} : asked.error(),
                context.say("Order {0} waits for its delivery. Run this command again to go on; "
                            "after an hour, it takes your money back.",
                            "订单 {0} 等待交付。再次运行本命令可继续；一小时后运行则取回价款。",
                            order.record.id()));
        }
        progress.update(visible(order.record.id()));
        std::this_thread::sleep_for(kRetryPause);
    }
}

}  // namespace

Result<CallListing> load_call_listing(buy::Buyer& buyer, const CallFlags& flags) {
    CallListing listing;
    SANQUAN_TRY_ASSIGN(listing.offer, buy::load_offer(buyer, flags.listing));
    if (!buy::sells_calls(listing.offer.listing)) {
        return fail(Code::kCallsNotOffered,
                    buyer.context().say("to buy its file:\n    sanquan buy {0} -o FILE{1}",
                                        "购买其文件：\n    sanquan buy {0} -o 文件名{1}",
                                        shell_word(flags.listing), flag_with("as", flags.as)));
    }
    SANQUAN_TRY(from_json(member_object(listing.offer.listing, "calls"), listing.calls));
    return listing;
}

std::string listing_text(const Context& context, const CallListing& listing) {
    std::string text = buy::offer_text(context, listing.offer);
    text += fmt::format("  {0}:\n", field_label(context, "routes"));
    for (const wire::CallRoute& route : listing.calls.routes()) {
        text += "    " +
                visible(route.method() + ' ' + route.name() +
                        (route.about().empty() ? "" : "  " + route.about())) +
                '\n';
    }
    return text + context.say(
                      "You sign for at most {0} calls before you have their answers. Nobody "
                      "checks that an answer is right.\n",
                      "收到应答之前，本方最多预签 {0} 次调用。应答是否正确无人核验。\n",
                      listing.calls.window());
}

Result<std::string> choose_reference(buy::Buyer& buyer, const std::string& listing) {
    SANQUAN_TRY_ASSIGN(const buy::OwnPurchase own, buy::load_own_purchase(buyer, listing));
    const bool is_first = own.order.empty() && !own.is_already_bought;
    // A licence from another listing of the asset has other routes and prices, or is for its file.
    return is_first || own.listing == listing ? own.reference : "call-" + listing;
}

Status check_order(buy::Buyer& buyer, const CallFlags& flags, const CallListing& listing,
                   const std::string& reference) {
    SANQUAN_TRY(make_order(buyer, flags, listing, reference));
    client::Download what;
    what.seller = listing.offer.seller;
    what.asset = listing.offer.terms.asset();
    const Status checked = buy::check_seller(buyer, what, /*content=*/{});
    return checked ? checked
                   : buy::with_advice(checked.error(),
                                      buyer.context().say("Nothing was ordered.", "尚未下单。"));
}

Result<std::string> place_order(buy::Buyer& buyer, const CallFlags& flags,
                                const CallListing& listing, const std::string& reference) {
    SANQUAN_TRY_ASSIGN(const auto operation, make_order(buyer, flags, listing, reference));
    SANQUAN_TRY_ASSIGN(const buy::Sent sent, buyer.send({operation}));
    if (sent.refusal == Code::kReferenceUsed) {
        return buyer.find_order(reference);
    }
    if (sent.refusal != Code::kOk) {
        return tl::unexpected(buyer.refusal_of(sent));
    }
    return sent.subject;
}

Result<buy::Order> obtain_delivery(buy::Buyer& buyer, const std::string& id) {
    Context& context = buyer.context();
    SANQUAN_TRY_ASSIGN(buy::Order order, buyer.load_order(id));
    if (order.record.status() == wire::FUNDED &&
        context.ledger_time().value > order.record.delivery_deadline_ms()) {
        SANQUAN_TRY(buyer.send({buy::cancellation(order)}));
        SANQUAN_TRY_ASSIGN(order, buyer.load_order(id));
    }
    if (order.record.status() == wire::FUNDED) {
        SANQUAN_TRY_ASSIGN(order, await_delivery(buyer, order));
    }
    const wire::OrderStatus status = order.record.status();
    if (status == wire::REFUNDED) {
        return fail(Code::kOrderRefunded,
                    context.say("order {0}. To buy again, add --reference after-{0}",
                                "订单 {0}。如需再次购买，请加上 --reference after-{0}", id));
    }
    if (status == wire::COMPLAINED ||
        (status == wire::DELIVERED && order.record.delivered() != order.content)) {
        return fail(status == wire::COMPLAINED ? Code::kOrderDisputed : Code::kWrongContent,
                    context.say("order {0} is not accepted; see `sanquan trade show {0} --as {1}`",
                                "订单 {0} 未予验收；参见 `sanquan trade show {0} --as {1}`", id,
                                buyer.id()));
    }
    return order;
}

std::vector<wire::Operation> settling_operations(const buy::Order& order) {
    std::vector<wire::Operation> operations;
    if (order.record.status() == wire::DELIVERED) {
        auto& acceptance = *operations.emplace_back().mutable_accept_delivery();
        acceptance.set_order(order.record.id());
        acceptance.set_received(order.content);
    }
    if (order.record.status() != wire::SETTLED) {
        operations.emplace_back().mutable_settle_order()->set_order(order.record.id());
    }
    return operations;
}

}  // namespace sanquan::cli::call
