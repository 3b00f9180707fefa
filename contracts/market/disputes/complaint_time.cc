#include "contracts/market/disputes/complaint_time.h"

#include "contracts/core/records.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/money/deposit_records.h"
#include "ledger/codec/state_payment.pb.h"

namespace sanquan::contracts {

TimeMs complaint_deadline(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order) {
    if (order.status() == wire::SETTLED && is_running(deposit_status(view, order.id()))) {
        return deposit_complaints_end(view, context, order);
    }
    const auto longer =
        context.has(Change::kPeriodsKept) ? peek<tables::ComplaintTime>(view, order.id()) : nullptr;
    return TimeMs{longer ? longer->until_ms() : order.acceptance_deadline_ms()};
}

}  // namespace sanquan::contracts
