// One run of `sanquan approve` over the ledger's cases: wait, show, ask, check again, sign.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/cli/approve/evidence.h"
#include "client/cli/approve/office_case.h"

namespace sanquan::cli {

struct ApproveFlags {
    std::vector<std::string> names;  // cases, or application files
    std::string as;
    std::string from;  // only the cases of this organisation
    bool all = false;
    bool wait = false;
    bool yes = false;
    bool refuse = false;
    std::string level;
    std::string reason;
    std::string until = "+365d";
    std::uint32_t limit = 1'000;
    EvidenceFlags evidence;
};

Status decide_cases(Context& context, ApproveFlags flags);

// `sanquan approve FILE…`: the informatisation authority registers applicants, and an exchange admits them, in either order.
Status decide_applications(Context& context, const ApproveFlags& flags);

// Offers to entrust the office's data again after a lapse, and returns whether there was any such data.
Result<bool> offer_entrusting_again(Context& context, client::LedgerClient& ledger,
                                    const ApproveFlags& flags);

// A case counts as ripe when its public notice ended before this time.
TimeMs ripeness_time(Context& context);

// The named cases, or the queue. It always waits for a notice that ends within seconds. With --wait, it also waits until
// the named cases are ripe, or otherwise until any case is there and ripe.
Result<OfficeQueue> await_cases(Context& context, client::LedgerClient& ledger,
                                const ApproveFlags& flags);

}  // namespace sanquan::cli
