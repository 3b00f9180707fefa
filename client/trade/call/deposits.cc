#include "client/trade/call/deposits.h"

#include "client/trade/call/call_budget.h"
#include "client/trade/call/licence.h"
#include "client/trade/call/meters.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

Result<CallBudget> load_listing_budget(const Buyer& buyer, const std::string& listing) {
    SANQUAN_TRY_ASSIGN(const auto folder, budget_folder(buyer.session, buyer.id(), listing));
    return load_budget(buyer, folder);
}

}  // namespace

Result<Order> load_call_order(Buyer& buyer, const std::string& named, std::string reference) {
    if (named.starts_with("O-")) {
        return load_order(buyer, named);
    }
    SANQUAN_TRY_ASSIGN(const CallBudget budget, load_listing_budget(buyer, named));
    reference = reference.empty() ? budget.reference : reference;
    if (reference.empty()) {
        SANQUAN_TRY_ASSIGN(reference, choose_reference(buyer, named));
    }
    SANQUAN_TRY_ASSIGN(const std::string id, find_order(buyer, reference));
    if (id.empty()) {
        return no_such_order(buyer.session, reference);
    }
    SANQUAN_TRY_ASSIGN(Order order, load_order(buyer, id));
    if (order.record.listing() != named) {
        return buyer.stop(Code::kReferenceUsed, BuyObstacle::kReferenceTaken, {id});
    }
    return order;
}

Result<Order> complain_about_calls(Buyer& buyer, const CallComplaint& complaint) {
    SANQUAN_TRY_ASSIGN(Order order, load_call_order(buyer, complaint.listing, complaint.reference));
    SANQUAN_TRY_ASSIGN(const CallBudget budget, load_listing_budget(buyer, order.record.listing()));
    if (order.status() == wire::SETTLED && order.deposit() != api::DepositStatus::kOpen &&
        !order.is_disputed()) {
        return fail(Code::kNoDeposit, order.id());
    }
    const Bytes evidence = hash(buyer.chain().content_hash(), {complaint.reason}).bytes();
    SANQUAN_TRY(file_complaint(buyer, order, complaint.reason, evidence));
    if (!budget.meter.empty()) {
        SANQUAN_TRY_ASSIGN(const Meter meter, load_meter(buyer, budget.meter));
        if (meter.order() == order.id()) {
            SANQUAN_TRY(end_meter(buyer, meter));
        }
    }
    return order;
}

Result<Order> take_back_deposit(Buyer& buyer, const std::string& id) {
    SANQUAN_TRY_ASSIGN(Order order, load_order(buyer, id));
    const auto is_owed = [&order] {
        return order.shown.deposit().ripe() &&
               (order.is_disputed() || order.shown.deposit().refund_basis_points() > 0 ||
                order.shown.account().periods_missed() > 0);
    };
    if (!is_owed()) {
        return order;
    }
    wire::Operation operation;
    operation.mutable_settle_deposit()->set_order(id);
    SANQUAN_TRY_ASSIGN(const Sent sent, buyer.ledger.send({{operation}}));
    SANQUAN_TRY(reload_order(buyer, order));
    // Another party may have been quicker.
    if (sent.refusal != Code::kOk && is_owed()) {
        return tl::unexpected(buyer.refusal_of(sent));
    }
    return order;
}

}  // namespace sanquan::trade
