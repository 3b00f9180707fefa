#include "contracts/earlier_rules/market/before_2_split.h"

#include <cstddef>

#include "contracts/rights/revenue/shares.h"

namespace sanquan::contracts {

Parts divide_before_2(Amount price, wire::Split split) {
    const Shares written = split.shares();
    for (wire::SplitShare& share : *split.mutable_shares()) {
        share.set_part(wire::SERVICE_FEE);
    }
    Parts parts = divide(price, split);
    for (int i = 0; i < written.size(); ++i) {
        parts[static_cast<std::size_t>(i)].set_part(written[i].part());
    }
    return parts;
}

}  // namespace sanquan::contracts
