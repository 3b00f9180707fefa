#include "contracts/market/complaint_time.h"

#include "contracts/core/records.h"
#include "ledger/codec/state_payment.pb.h"
#include "ledger/model/payment_keys.h"

namespace sanquan::contracts {

TimeMs complaint_deadline(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order) {
    const auto longer =
        context.has(Change::kPeriodsKept)
            ? peek<wire::ComplaintTimeRecord>(view, keys::complaint_time(order.id()))
            : nullptr;
    return TimeMs{longer ? longer->until_ms() : order.acceptance_deadline_ms()};
}

}  // namespace sanquan::contracts
