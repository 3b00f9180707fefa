// Everything that the replica says to others: the only place that signs consensus statements.
//
// The effects runner calls it on the consensus strand, and only with effects whose records are durable (SPEC 8.1).
#pragma once

#include <optional>
#include <utility>

#include "node/runtime/block_supply.h"

namespace sanquan::node {

class Outbox {
  public:
    Outbox(const RunnerParts& parts, const Seat& seat, EventQueue& events,
           const BlockSupply& blocks)
        : parts_(parts), seat_(seat), events_(events), blocks_(blocks) {}

    // Signed proposals and votes return to the replica as events; reports go straight to whoever asked.
    void sign(const consensus::Effects& effects);
    void send(const consensus::Effects& effects);

  private:
    void sign(const consensus::Vote& vote);
    void sign(const consensus::Proposal& proposal);
    void sign(const consensus::SignReport& report);
    void send(const consensus::Send& send);
    // The proposal with its block, or nullptr when the block is gone. The last frame is kept for all who ask.
    SharedFrame frame_of(const consensus::SignedProposal& proposal);
    void send_frame(const consensus::Target& to, const SharedFrame& frame,
                    bool followers_too = false);

    const RunnerParts& parts_;
    const Seat& seat_;
    EventQueue& events_;
    const BlockSupply& blocks_;
    std::optional<std::pair<consensus::SignedProposal, SharedFrame>> sent_;
};

}  // namespace sanquan::node
