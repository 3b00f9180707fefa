#include "client/trade/buy/order.h"

#include <algorithm>

#include "client/api/requests.h"
#include "client/lib/ledger_client.h"
#include "client/support/answer.h"

namespace sanquan::trade {

Result<std::string> find_order(Buyer& buyer, const std::string& reference) {
    return find_by_reference(buyer, "order", reference);
}

tl::unexpected<Error> no_such_order(const Session& session, const std::string& reference) {
    return fail(Code::kOrderUnknown, session.say("you have no order with the reference {0}",
                                                 "本方没有业务编号为 {0} 的订单", reference));
}

Result<Order> load_order(Buyer& buyer, const std::string& id) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::get_order(buyer.ledger, id));
    Order order;
    SANQUAN_TRY(read_record(answer.order().json(), order.record));
    SANQUAN_TRY(read_record(answer.sealed().json(), order.seal));
    SANQUAN_TRY_ASSIGN(order.content, from_hex(answer.ordered_content()));
    if (order.is_sealed()) {
        order.content =
            order.seal.content();  // before rules version 6 the answer names the registered content
    }
    order.complaint_deadline = {
        std::max(answer.complaint_deadline_ms(), order.record.acceptance_deadline_ms())};
    order.time = {answer.stamp().time_ms()};
    order.shown = answer;
    return order;
}

Status reload_order(Buyer& buyer, Order& order) {
    SANQUAN_TRY_ASSIGN(order, load_order(buyer, order.id()));
    return {};
}

Result<PlacedOrder> place_order(Buyer& buyer, const wire::PlaceOrder& order) {
    wire::Operation operation;
    *operation.mutable_place_order() = order;
    const auto sent = buyer.ledger.send({{operation}});
    if (!sent) {
        return with_advice(sent.error(), buyer.adviser.advise(BuyObstacle::kOrderInDoubt, {}));
    }
    if (sent->refusal == Code::kReferenceUsed) {
        SANQUAN_TRY_ASSIGN(const std::string id, find_order(buyer, order.client_reference()));
        return PlacedOrder{id, false};
    }
    if (sent->refusal != Code::kOk) {
        return tl::unexpected(buyer.refusal_of(*sent));
    }
    return PlacedOrder{sent->subject, true};
}

Status advance_order(Buyer& buyer, Order& order, const std::vector<wire::Operation>& operations,
                     wire::OrderStatus goal) {
    SANQUAN_TRY_ASSIGN(const Sent sent, buyer.ledger.send({operations}));
    SANQUAN_TRY(reload_order(buyer, order));
    return sent.refusal == Code::kOk || order.status() == goal
               ? Status()
               : tl::unexpected(buyer.refusal_of(sent));
}

Status refund_if_overdue(Buyer& buyer, Order& order) {
    if (order.status() != wire::FUNDED) {
        return {};
    }
    const bool is_overdue =
        order.is_confirmed()
            ? order.time.value > order.seal.release_deadline_ms()
            : std::max(order.time, buyer.ledger.time()).value > order.record.delivery_deadline_ms();
    if (!is_overdue) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Sent sent, buyer.ledger.send({{cancellation(order)}}));
    SANQUAN_TRY(reload_order(buyer, order));
    // This machine's clock may be fast, or the delivery may have come at the last moment.
    return order.status() != wire::FUNDED || sent.refusal == Code::kOrderTooEarly
               ? Status()
               : tl::unexpected(buyer.refusal_of(sent));
}

Status file_complaint(Buyer& buyer, Order& order, const std::string& reason,
                      const Bytes& evidence) {
    if (order.is_disputed()) {
        return {};
    }
    wire::Operation operation;
    wire::Complain& complaint = *operation.mutable_complain();
    complaint.set_order(order.id());
    complaint.set_reason(reason);
    complaint.set_evidence(evidence);
    SANQUAN_TRY_ASSIGN(const Sent sent, buyer.ledger.send({{operation}}));
    SANQUAN_TRY(reload_order(buyer, order));
    return sent.refusal == Code::kOk || order.is_disputed()
               ? Status()
               : tl::unexpected(buyer.refusal_of(sent));
}

wire::Operation cancellation(const Order& order) {
    wire::Operation operation;
    operation.mutable_cancel_order()->set_order(order.id());
    operation.mutable_cancel_order()->set_reason("not delivered in time");
    return operation;
}

std::vector<wire::Operation> settling_operations(const Order& order) {
    std::vector<wire::Operation> operations;
    if (order.status() == wire::DELIVERED) {
        auto& acceptance = *operations.emplace_back().mutable_accept_delivery();
        acceptance.set_order(order.id());
        acceptance.set_received(order.content);
    }
    if (order.status() != wire::SETTLED) {
        operations.emplace_back().mutable_settle_order()->set_order(order.id());
    }
    return operations;
}

client::Download download_of(const Order& order) {
    client::Download what;
    what.seller = order.record.seller();
    what.asset = order.record.asset();
    what.grant = order.record.usage_grant();
    what.order = what.grant.empty() ? order.id() : "";
    return what;
}

}  // namespace sanquan::trade
