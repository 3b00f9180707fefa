// The loop of `sanquan watch`: poll, save, deliver.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "client/notices/destination.h"
#include "client/notices/ledger_poll.h"
#include "client/support/session.h"

namespace sanquan::notices {

struct WatchFlags : WatchFeeds, DestinationFlags {
    bool node_health = false;
    std::string state;
    bool test = false;
    bool once = false;
    std::optional<std::uint64_t> resume_after;
    unsigned interval_seconds = 5;
};

struct WatchHooks {
    // An error ends the watch, and leaves the event in the outbox.
    std::function<Status(const boost::json::object& event)> on_delivered;
    // Adds events about the nodes before each poll, if `node_health` is set.
    std::function<void(const std::vector<client::NodeAddress>&, WatchState&)> note_health = {};
};

// Returns only with --once, or after a failure that waiting cannot mend. It warns the session of each retry.
Status run_watcher(Session& session, const WatchFlags& flags, const WatchHooks& hooks);

}  // namespace sanquan::notices
