// The loop of `sanquan watch`: poll, save, deliver.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "client/cli/shell/command.h"
#include "client/cli/watch/destination.h"
#include "client/cli/watch/ledger_poll.h"

namespace sanquan::cli {

struct WatchFlags : WatchFeeds, DestinationFlags {
    bool node_health = false;
    std::string state;
    bool once = false;
    std::optional<std::uint64_t> resume_after;
    unsigned interval_seconds = 5;
};

// Returns only with --once, or after a failure that waiting cannot mend.
Status run_watcher(Context& context, const WatchFlags& flags);

void add_watch_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
