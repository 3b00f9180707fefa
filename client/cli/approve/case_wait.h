// Reads the cases of one run, and waits for them to arrive or to ripen. It sleeps in the caller's thread.
#pragma once

#include "client/cli/approve/case_session.h"
#include "client/cli/approve/office_case.h"

namespace sanquan::cli {

// A case counts as ripe when its public notice ended before this time.
TimeMs ripeness_time(Context& context);

// The named cases, or the queue. It always waits for a notice that ends within seconds. With --wait, it also waits until
// the named cases are ripe, or otherwise until any case is there and ripe.
Result<OfficeQueue> await_cases(Context& context, client::LedgerClient& ledger,
                                const ApproveFlags& flags);

}  // namespace sanquan::cli
