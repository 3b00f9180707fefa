// WithdrawComplaint 撤回投诉: the buyer gives up its complaint, and any refund that was ruled but is not yet carried out.
#include <utility>

#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/disputes/arbiters.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "ledger/model/escrow_keys.h"

namespace sanquan::contracts {

Verdict WithdrawComplaintContract::preflight(const Operation& /*operation*/,
                                             const Context& /*context*/) {
    return kPass;
}

Verdict WithdrawComplaintContract::check(const Preflighted<Operation>& stage,
                                         const ReadView& view) {
    const auto [order, verdict] = find_order(view, stage.operation.order());
    SANQUAN_TRY_PASS(verdict);
    SANQUAN_TRY_PASS(require_buyer(order, stage.context));
    return require_disputed(view, order);
}

Outcome WithdrawComplaintContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    auto order = find_order(overlay, stage.operation.order()).record;
    wire::HearingRecord hearing = hearing_record(overlay, order);
    hearing.set_withdrawn_ms(stage.context.time.value);
    store(overlay, keys::hearing(order.id()), hearing);
    return dismiss_complaint(overlay, stage.context, std::move(order));
}

}  // namespace sanquan::contracts
