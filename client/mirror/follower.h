// Copies the ledger into PostgreSQL and follows it, on the caller's thread. It may be killed at any moment.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "client/support/session.h"

namespace sanquan::mirror {

struct Settings {
    std::string as;
    std::string postgres;
    std::vector<std::string> shards;
    bool once = false;
    bool rebuild = false;
};

struct Reached {
    std::int64_t height = 0;
    std::int64_t ledger_height = 0;
    std::uint64_t rows = 0;  // of the journal, in this run
    Zone zone;
    std::uint64_t deals = 0;  // fetched in this run
};
using OnReached = std::function<void(const Reached&)>;

// Returns only with `once`, or after a failure that waiting cannot mend. It warns the session of each retry.
Status follow_ledger(Session& session, const Settings& settings, const OnReached& on_reached);

}  // namespace sanquan::mirror
