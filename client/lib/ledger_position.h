// The last block that a follower has handled, and the test of whether the ledger still has it.
//
// A ledger that is restored from an older backup uses its last heights again, so a height alone names no block.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "client/lib/ledger_client.h"

namespace sanquan::client {

struct LedgerPosition {
    std::uint64_t height = 0;
    std::uint64_t time_ms = 0;
    std::string digest = {};  // of the header; empty if only the height is known

    bool operator==(const LedgerPosition&) const = default;
};

// grammar: position = height [ "-" time_ms "-" digest ]. A block's event has one in `data.position`.
std::optional<LedgerPosition> parse_position(std::string_view text);
std::string position_text(const LedgerPosition& position);

// kHistoryChanged if a ledger that has the block `seen` cannot have the block `own`.
Status check_same_history(const LedgerPosition& own, const LedgerPosition& seen);

// The newest block of the node that answers.
Result<LedgerPosition> load_newest_position(LedgerClient& ledger);

// Asks the nodes for the block. Returns its height, or a node's lower height while all of them lag; kHistoryChanged.
Result<std::uint64_t> check_position(LedgerClient& ledger, const LedgerPosition& own);

// As LedgerClient::follow, but only if the ledger still has the block `after`. It waits for nodes that lag.
Status follow_from(LedgerClient& ledger, const LedgerPosition& after,
                   const std::function<bool(const LedgerEvent&)>& on_event);

// Moves `own` along an event stream. A node's "position" event only tells which history the stream belongs to;
// kHistoryChanged.
Status note_position(const LedgerEvent& event, LedgerPosition& own);

}  // namespace sanquan::client
