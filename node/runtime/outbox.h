// Everything that the replica says to others: the only place that signs consensus statements.
//
// The effects runner calls it on the consensus strand, and only with effects whose records are durable (SPEC 8.1).
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "node/runtime/block_supply.h"

namespace sanquan::node {

class DeviceSigner;

class Outbox {
  public:
    Outbox(const RunnerParts& parts, const EpochMembership& membership, EventQueue& events,
           const BlockSupply& blocks);
    ~Outbox();

    void start();
    void stop();

    // Signed proposals and votes return to the replica as events; reports go straight to whoever asked.
    // With a key in a device that happens later, or never.
    void sign(const consensus::Effects& effects);
    void send(const consensus::Effects& effects);
    // Gives up the statements that wait for a device and can no longer count.
    void follow(const consensus::ReplicaStatus& status);
    // Gives up all of them.
    void fall_silent();
    // Why the vote key's device does not sign now; any thread.
    [[nodiscard]] std::optional<Error> device_fault() const;

  private:
    // `on_signed` runs on the consensus strand. Without a view, the statement is an answer to a peer.
    void sign(Epoch epoch, std::optional<View> view, Bytes message,
              std::function<void(Bytes)> on_signed);
    void sign(const consensus::Vote& vote);
    void sign(const consensus::Proposal& proposal);
    void sign(const consensus::SignReport& report);
    void send(const consensus::Send& send);
    // The proposal with its block, or nullptr when the block is gone. The last frame is kept for all who ask.
    SharedFrame frame_of(const consensus::SignedProposal& proposal);
    void send_frame(const consensus::Target& to, const SharedFrame& frame,
                    bool followers_too = false);

    const RunnerParts& parts_;
    const EpochMembership& membership_;
    EventQueue& events_;
    const BlockSupply& blocks_;
    std::optional<std::pair<consensus::SignedProposal, SharedFrame>> sent_;
    std::uint64_t silences_ = 0;
    std::unique_ptr<DeviceSigner> signer_;  // none: the vote key is in memory, or there is none
};

}  // namespace sanquan::node
