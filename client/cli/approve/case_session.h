// One run of `sanquan approve` over the ledger's cases: wait, show, ask, check again, sign.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/cli/approve/evidence.h"

namespace sanquan::cli {

struct ApproveFlags {
    std::vector<std::string> names;  // cases, or application files
    std::string as;
    bool wait = false;
    bool yes = false;
    bool refuse = false;
    std::string level;
    std::string reason;
    std::string until = "+365d";
    std::uint32_t limit = 1'000;
    EvidenceFlags evidence;
};

Status decide_cases(Context& context, const ApproveFlags& flags);

}  // namespace sanquan::cli
