// The blocks behind the digests that the replica speaks of: finds or fetches them, and has the executor build, check and
// execute them. Each answer comes back as an event.
//
// Owned by the effects runner; runs on the consensus strand.
#pragma once

#include <map>

#include "node/runtime/block_memory.h"
#include "node/runtime/epoch_membership.h"
#include "node/runtime/event_queue.h"
#include "node/runtime/missing_blocks.h"
#include "node/runtime/runner_parts.h"

namespace sanquan::node {

// What the replica knows of a block.
consensus::BlockFacts facts_of(const BlockHeader& header);

// Logs a step of docs/internals/transaction-walk.md for each transaction; at debug level only, since it computes their ids.
void log_block_step(int step, const Chain& chain, const Block& block);

class BlockSupply {
  public:
    BlockSupply(const RunnerParts& parts, const EpochMembership& membership, EventQueue& events)
        : parts_(parts), membership_(membership), events_(events) {}

    // What the replica asks for.
    void build(const consensus::BuildPayload& request);
    void check(const consensus::Proposal& proposal);
    void execute(const BlockDigest& digest);
    void fetch(const consensus::FetchBlock& request);
    // Asks the next validator for blocks that must be executed and are still missing.
    void fetch_missing();
    // Whether to begin catching up because no validator delivers a block; true at most every ten seconds.
    bool take_catch_up(Strand::Clock::time_point now);

    // What peers bring.
    void add_proposed(View view, const SharedBlock& block);
    [[nodiscard]] bool is_wanted(const BlockDigest& digest) const {
        return wanted_.contains(digest);
    }
    void add_wanted(const SharedBlock& block);

    // From memory or from the block store; nullptr when neither has it.
    [[nodiscard]] SharedBlock find(const BlockDigest& digest) const;
    [[nodiscard]] const BlockMemory& memory() const { return memory_; }
    void add_restored(const SharedBlock& block) { memory_.keep(block); }
    void begin_epoch() { memory_.begin_epoch(membership_.epoch); }
    void forget_final(Epoch epoch, Height height, View view);

  private:
    void ask(ReplicaIndex validator, const BlockDigest& digest);
    // Executes the block if the replica asked for that before it came.
    void arrived(const BlockDigest& digest);
    [[nodiscard]] bool is_far(const Block& block) const;

    const RunnerParts& parts_;
    const EpochMembership& membership_;
    EventQueue& events_;
    BlockMemory memory_;
    MissingBlocks execute_when_here_;
    std::map<BlockDigest, std::size_t> wanted_;  // and how often each was asked for
    bool is_starved_ = false;                    // every validator was asked for some block in vain
    Strand::Clock::time_point next_catch_up_;
};

}  // namespace sanquan::node
