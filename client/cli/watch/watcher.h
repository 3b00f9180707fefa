// The loop of `sanquan watch`: poll, save, deliver.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

struct WatchFlags {
    std::string as;
    bool alerts = false;
    bool combinations = false;  // the alerts of that rule instead
    bool waiting = false;
    bool payments = false;
    bool orders = false;
    bool node_health = false;
    std::string webhook;
    std::string secret_file;
    std::string exec;
    std::string state;
    bool once = false;
    bool skip_past = false;
    std::optional<std::uint64_t> resume_after;
    unsigned interval_seconds = 5;
    unsigned timeout_seconds = 30;
};

// Returns only with --once, or after a failure that waiting cannot mend.
Status run_watcher(Context& context, const WatchFlags& flags);

void add_watch_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
