// What nodes say of themselves, for tables and waiting loops.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/lib/http_client.h"

namespace sanquan::cli {

// A node of the ledger's register, as the answering node sees it.
struct SeenNode {
    std::string name;
    bool validator = false;
    bool connected = false;
    bool votes = false;
    bool duplicated = false;  // two processes seem to use its key
};

struct DamagedFile {
    std::string file;
    std::string reason;  // why the node cannot repair it; empty while it tries
};

struct ClockReading {
    std::int64_t ahead_ms = 0;  // of this machine's clock
    std::int64_t error_ms = 0;  // half the time that the answer took
};

struct NodeState {
    client::NodeAddress address;
    bool answered = false;
    std::string failure;  // when it did not answer
    std::string name;     // on the ledger; as in the profile when it did not answer
    std::string role;
    std::string build;
    std::uint64_t height = 0;
    std::uint64_t epoch = 0;
    std::uint64_t view = 0;
    std::uint64_t time_ms = 0;
    std::string state_root;
    std::uint64_t peers = 0;
    std::uint64_t pool = 0;
    std::uint64_t rules = 0;        // in force
    std::uint64_t rules_known = 0;  // by its program
    std::uint64_t next_rules = 0;   // 0: no upgrade is pending
    std::uint64_t next_rules_height = 0;
    bool diverged = false;
    std::string divergence;
    std::string
        halted;  // why it signs nothing more until a person has looked; empty when it is well
    std::string abstaining;  // why it may not vote for now; empty when it may

    // The first release reports none of these.
    std::string readiness;  // as /readyz says
    bool wrong_vote_key = false;
    std::string device_fault;        // the code with which a key's device fails
    std::string table_alarm;         // how one of its signature tables was found wrong
    std::uint64_t first_height = 0;  // of the blocks that it keeps
    std::uint64_t keep_hours = 0;
    std::uint64_t unconfirmed_blocks = 0;
    bool is_archive = false;
    std::string history_problem;          // why it cannot prune, or be an archive
    std::uint64_t whole_from = 0;         // as first_height, but without a snapshot's bare blocks
    std::uint64_t lost_before = 0;        // the ledger records the earlier blocks as lost
    std::uint64_t confirmations = 1;      // that it needs before it prunes a block
    std::vector<std::string> confirming;  // the archive nodes that it hears from
    std::optional<std::uint64_t> last_backup_ms;  // if an archive node tells; 0: it has none
    bool awaits_snapshot = false;
    std::uint64_t votes_needed = 0;
    std::uint64_t blocks_behind = 0;
    std::uint64_t minutes_left = 0;  // until it has caught up; 0: unknown
    std::uint64_t quiet_ms = 0;
    std::uint64_t uptime_ms = 0;
    std::optional<ClockReading> clock;
    std::vector<SeenNode> seen;
    std::vector<std::string> damaged_stores;
    bool checks_data = false;        // in the background
    std::uint64_t last_pass_ms = 0;  // of that check; 0 before the first
    std::vector<DamagedFile> damaged_files;
    std::vector<std::string> accused;  // validators against which it holds evidence

    [[nodiscard]] bool is_starting() const { return !readiness.empty() && uptime_ms < 3'000; }
    // Who abstains does its part again by itself: that is no failure.
    [[nodiscard]] bool is_well() const { return answered && !diverged && halted.empty(); }
};

// GET /v1/status of each node, at the same time.
std::vector<NodeState> ask_nodes(const std::vector<client::NodeAddress>& nodes,
                                 std::chrono::milliseconds timeout);

// "down" or the device's code, "diverged", "halted", "abstaining" or `well`, in its colour.
std::string state_word(const Context& context, const NodeState& state, const char* well);

// A line for each node that diverged, halted or abstains: which and why.
std::string reasons(const Context& context, const std::vector<NodeState>& states);

}  // namespace sanquan::cli
