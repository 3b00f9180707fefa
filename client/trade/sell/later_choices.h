// What a run says about a file that is registered already. No choice is ignored: it takes effect, or it is refused here.
#pragma once

#include <optional>

#include "client/trade/ledger.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// The first choice that can no longer take effect, if any.
Result<std::optional<SaleConflict>> find_sale_conflict(const Session& session,
                                                       const SellingParty& party, Ledger& ledger,
                                                       const Sale& sale);

// The same for the choices that go only with a subscription, or only without one. The file need not be registered.
std::optional<SaleConflict> find_plan_conflict(const Session& session, const Sale& sale);

// An authority may have raised the level. That is no conflict, because the line that registered the file must still work.
bool states_lower_level(const Sale& sale);

}  // namespace sanquan::trade
