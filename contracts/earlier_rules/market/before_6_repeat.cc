#include "contracts/earlier_rules/market/before_6_repeat.h"

#include "contracts/rights/editions/editions.h"

namespace sanquan::contracts {

bool repeats_first_edition_before_6(const ReadView& view, const wire::OrderRecord& order,
                                    std::uint32_t number) {
    if (number <= 1) {
        return false;
    }
    const auto first = find_edition(view, order.asset(), 1);
    const auto edition = find_edition(view, order.asset(), number);
    return first && edition && edition->recorded_ms() > order.placed_ms() &&
           edition->content() == first->content();
}

}  // namespace sanquan::contracts
