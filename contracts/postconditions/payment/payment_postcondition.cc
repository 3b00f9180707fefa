// The postcondition for payments: nobody pays twice, a buyer has time to complain, and an objection holds the price in escrow.
#include "contracts/core/explain.h"
#include "contracts/postconditions/payment/guards.h"
#include "contracts/postconditions/postconditions.h"

namespace sanquan::contracts {

Verdict check_payment_postcondition(WriteSet& writes) {
    // Sales are the most frequent operation. Each uses up a reference, and none touches an order or begins a period.
    if (writes.operation.has_trade_ownership()) {
        return kPass;
    }
    payment::date_former_periods(writes);
    bool has_order_moved = false;
    SANQUAN_TRY_PASS(writes.each<tables::Order>(
        [&](WriteSet& same, const Written<wire::OrderRecord>& order) -> Verdict {
            if (!order.after || (order.before && order.before->status() == order.after->status())) {
                return kPass;
            }
            has_order_moved = true;
            return payment::guard_escrow(same, order);
        }));
    SANQUAN_TRY_PASS(writes.each<tables::Objection>(payment::note_objection));
    SANQUAN_TRY_PASS(writes.each<tables::Parameter>(payment::note_parameter));
    if (writes.context.has(Change::kMinimumPriceBindsPublication)) {
        SANQUAN_TRY_PASS(writes.each<tables::Channel>(payment::guard_open_channel));
        SANQUAN_TRY_PASS(writes.each<tables::Statement>(payment::guard_sample));
    }
    bool has_meter_moved = false;
    SANQUAN_TRY_PASS(writes.each<tables::Meter>(
        [&](WriteSet& same, const Written<wire::MeterRecord>& meter) -> Verdict {
            payment::count_open_meter(same, meter);
            has_meter_moved = meter.before && (meter.before->claimed() < meter.after->claimed() ||
                                               meter.before->status() != meter.after->status());
            return kPass;
        }));
    SANQUAN_TRY_PASS(writes.each<tables::Deposit>(
        [&](WriteSet& same, const Written<wire::DepositRecord>& deposit) -> Verdict {
            has_order_moved =
                has_order_moved ||
                (deposit.before && (deposit.before->status() != deposit.after->status() ||
                                    same.operation.has_settle_deposit()));
            return payment::enter_draw_in_agreement(same, deposit);
        }));
    // An order and its deposit take each of their steps once, and release each month once. A meter pays for each call once, and closes once.
    return has_order_moved || has_meter_moved ? kPass : payment::require_paid_once(writes);
}

}  // namespace sanquan::contracts
