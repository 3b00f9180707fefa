#include "node/reports/remedies.h"

#include <cstddef>

#include "contracts/market/disputes/arbiters.h"
#include "contracts/market/disputes/concession.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/deposit_records.h"
#include "node/reports/steps/dry_run.h"

namespace sanquan::reports {
namespace {

bool may_settle_deposit(const ReadView& view, const contracts::Context& now,
                        const wire::OrderRecord& order) {
    wire::Operation operation;
    operation.mutable_settle_deposit()->set_order(order.id());
    return steps::would_be_done(view, now, operation);
}

bool may_settle_order(const ReadView& view, const contracts::Context& now,
                      const wire::OrderRecord& order) {
    wire::Operation operation;
    operation.mutable_settle_order()->set_order(order.id());
    return steps::would_be_done(view, now, operation);
}

bool may_take_price_back(const ReadView& view, const contracts::Context& now,
                         const wire::OrderRecord& order) {
    wire::Operation operation;
    operation.mutable_cancel_order()->set_order(order.id());
    return now.sender == order.buyer() && order.has_price() &&
           steps::would_be_done(view, now, operation);
}

// Carrying such a ruling out costs the seller less than agreeing would.
bool is_refund_final(const ReadView& view, const contracts::Context& now,
                     const wire::OrderRecord& order) {
    const auto ruling = pending_ruling(view, now, order);
    return ruling && now.time >= ruling->final_from &&
           ruling->refund_basis_points == kBasisPointsWhole;
}

// An appeal is offered only to a side that has lost something.
bool has_ruling_to_appeal(const ReadView& view, const contracts::Context& now,
                          const wire::OrderRecord& order) {
    const auto ruling = pending_ruling(view, now, order);
    if (!ruling || now.time >= ruling->final_from ||
        contracts::dispute_of(view, order).has_appeal()) {
        return false;
    }
    return now.sender == order.buyer() ? ruling->refund_basis_points < kBasisPointsWhole
                                       : ruling->refund_basis_points > 0 &&
                                             contracts::has_interest_in(view, order, now.sender);
}

}  // namespace

bool may_complain(const ReadView& view, const contracts::Context& now,
                  const wire::OrderRecord& order) {
    constexpr std::size_t kEvidenceBytes = 32;
    wire::Operation operation;
    operation.mutable_complain()->set_order(order.id());
    operation.mutable_complain()->set_reason("trial");
    operation.mutable_complain()->set_evidence(Bytes(kEvidenceBytes, 'e'));
    return steps::would_be_done(view, now, operation);
}

bool may_withdraw_complaint(const ReadView& view, const contracts::Context& now,
                            const wire::OrderRecord& order) {
    wire::Operation operation;
    operation.mutable_withdraw_complaint()->set_order(order.id());
    return steps::would_be_done(view, now, operation);
}

std::vector<Remedy> remedies_for(const ReadView& view, const contracts::Context& now,
                                 const wire::OrderRecord& order) {
    std::vector<Remedy> remedies;
    const auto offer = [&](bool is_open, const std::string& kind, const char* options) {
        if (is_open) {
            remedies.push_back(
                {kind, "sanquan trade " + kind + " --order " + order.id() + options});
        }
    };
    // Buyers poll their orders, so the cheap tests come first.
    const bool has_deposit = contracts::is_running(contracts::deposit_status(view, order.id()));
    if (contracts::is_disputed(view, order)) {
        offer(may_refer(view, now, order).passed(), "refer-complaint", " --reason REASON");
        offer(may_withdraw_complaint(view, now, order), "withdraw-complaint", "");
        if (may_concede(view, now, order) && !is_refund_final(view, now, order)) {
            remedies.push_back({"concede", "sanquan refund " + order.id() + " --agree"});
        }
    } else if (has_deposit || order.status() == wire::DELIVERED) {
        offer(may_complain(view, now, order), "complain", " --reason REASON --evidence DIGEST");
    }
    offer(order.status() == wire::COMPLAINED && may_settle_order(view, now, order), "settle", "");
    offer(order.status() != wire::SETTLED && may_take_price_back(view, now, order), "cancel", "");
    offer(has_deposit && may_settle_deposit(view, now, order), "settle-deposit", "");
    if (has_ruling_to_appeal(view, now, order)) {
        remedies.push_back({"appeal", "sanquan attest dispute-appeal --of order/" + order.id() +
                                          " --set reason=REASON --evidence DIGEST"});
    }
    return remedies;
}

}  // namespace sanquan::reports
