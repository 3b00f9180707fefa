#include "contracts/earlier_rules/market/before_6_renewal.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "contracts/rights/stops/clock.h"

namespace sanquan::contracts {

std::uint64_t stopped_so_far_before_6(const ReadView& view, const Context& context,
                                      const wire::OrderRecord& order) {
    if (order.usage_grant().empty()) {
        return 0;
    }
    const auto licence = peek_existing<tables::Grant>(view, order.usage_grant());
    const std::uint64_t now = context.time.value;
    return stopped_between(view, context, order.usage_grant(), *licence,
                           {std::min(now, licence->valid_from_ms()), now});
}

}  // namespace sanquan::contracts
