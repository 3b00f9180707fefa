// ReferComplaint 提请监管方处理: a side takes an undecided complaint or appeal to the stand-ins (arbiters.h).
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/disputes/arbiters.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/escrow_keys.h"

namespace sanquan::contracts {

Verdict ReferComplaintContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_reason(operation.reason());
}

Verdict ReferComplaintContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [order, verdict] = find_order(view, stage.operation.order());
    SANQUAN_TRY_PASS(verdict);
    return may_refer(view, stage.context, order);
}

Outcome ReferComplaintContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Context& context = stage.context;
    const auto order = peek_order(overlay, stage.operation.order()).record;
    wire::HearingRecord hearing = hearing_record(overlay, *order);
    *(context.sender == order->buyer() ? hearing.mutable_buyer_referral()
                                       : hearing.mutable_seller_referral()) =
        make_plea(context, stage.operation.reason());
    store(overlay, keys::hearing(order->id()), hearing);
    if (wire::DisputeRecord dispute = dispute_of(overlay, *order); dispute.has_appeal()) {
        dispute.set_appeal_lapses_ms(kUntilDecided);
        store(overlay, keys::dispute(order->id()), dispute);
    }
    return {order->id(), {fact("status", "REFERRED"), fact("reason", stage.operation.reason())}};
}

}  // namespace sanquan::contracts
