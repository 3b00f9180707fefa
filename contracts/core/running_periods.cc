#include "contracts/core/running_periods.h"

#include <algorithm>
#include <cstdint>

#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "ledger/codec/state_payment.pb.h"
#include "ledger/model/payment_keys.h"

namespace sanquan::contracts {

TimeMs period_end(const ReadView& view, const Context& context, Parameter periods, TimeMs from,
                  TimeMs began) {
    std::uint64_t count = parameter(view, context, periods);
    const auto record = context.has(Change::kPeriodsKept)
                            ? peek<wire::FormerPeriodsRecord>(view, keys::former_periods())
                            : nullptr;
    if (record) {
        for (const wire::FormerPeriod& former : record->periods()) {
            // Without a time, no business has begun under the lower value yet.
            const bool applies = former.until_ms() == 0
                                     ? former.activation_height() <= context.height.value
                                     : began.value < former.until_ms();
            if (applies && former.parameter() == info(periods).name) {
                count = std::max(count, former.value());
            }
        }
    }
    return add_periods(view, context.chain.profile, from, count);
}

}  // namespace sanquan::contracts
