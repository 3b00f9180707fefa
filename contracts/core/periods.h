// Periods of notice, bidding, appeal and review, on block time: seconds on a demo chain, working
// days on a production chain. Working days are Monday to Friday in China Standard Time (UTC+8, no
// daylight saving)), without the code list `holiday` and with the code list `workday`.
#pragma once

#include "ledger/base/ids.h"
#include "ledger/model/chain.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {

// The day in China, counted from 1970.
std::uint64_t calendar_day(TimeMs time);
TimeMs calendar_day_end(std::uint64_t day);

// The moment at which `count` periods after `from` have passed: on a production chain the midnight
// that ends the count-th working day after the day of `from`.
TimeMs add_periods(const ReadView& view, ChainProfile profile, TimeMs from, std::uint64_t count);

}  // namespace sanquan::contracts
