// Turns what peers send into events: bounded on the network thread, then verified on the consensus strand.
//
//   frame -> room in the peer's inbox -> does the replica want it? -> verify -> event
//
// Owned by the effects runner. The network thread calls the on_ functions; the others run on the consensus strand.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "node/base/inbox.h"
#include "node/catchup/catch_up.h"
#include "node/net/peer_message.h"
#include "node/runtime/block_supply.h"
#include "node/runtime/clock_skew.h"

namespace sanquan::node {

// The kind of message, the view, the kind of vote and the signer.
using MessageSlot = std::tuple<std::size_t, View, consensus::VoteKind, ReplicaIndex>;

// Where input goes.
struct InputReceivers {
    EventQueue& events;
    BlockSupply& blocks;
    CatchUp& catch_up;
    std::function<bool(const consensus::Message&)> replica_wants;
};

class PeerInput {
  public:
    PeerInput(const RunnerParts& parts, const EpochMembership& membership, InputReceivers receivers)
        : parts_(parts), membership_(membership), to_(std::move(receivers)), skew_(parts.drift) {}

    // From the network thread; `bytes` is the frame's size, here and below. False: no honest node sends this.
    bool on_message(const PeerInfo& peer, ConsensusMessage message, std::size_t bytes);
    // From pinned peers, like the next two.
    void on_fetch_block(const PeerInfo& peer, const BlockDigest& digest);
    void on_block(const PeerInfo& peer, BlockMessage message);
    void on_range(const PeerInfo& peer, RangeMessage message, std::size_t bytes);
    // Before the first frame of a connection, and after its last.
    void on_connected(const PeerInfo& peer);
    void on_disconnected(const PeerInfo& peer);

    // Tells the replica which validators are connected, so that an absent one does not cost a timeout in each of its turns.
    void tell_all_reach();
    // The replica has taken all events, so it knows by itself which messages it has seen.
    void forget_verified() { verified_.clear(); }
    [[nodiscard]] const ClockSkew& skew() const { return skew_; }
    // How many of its own votes each validator has sent, including those that came too late to matter.
    [[nodiscard]] const std::map<std::string, std::uint64_t>& votes_heard() const {
        return votes_heard_;
    }

  private:
    void receive(const PeerInfo& peer, ConsensusMessage message);
    // A block that was asked for; others are dropped.
    void take_wanted(const PeerInfo& peer, BlockMessage message);
    // Of a proposal; false when no honest node sends it.
    bool take_block(const PeerInfo& peer, const consensus::Proposal& proposal, Bytes bytes);
    // The peer sent what no honest node sends: nothing more of this connection is looked at.
    void cut(const PeerInfo& peer, std::string_view event, std::string_view why);
    void look_at_clock(const PeerInfo& peer, const Block& block);
    void tell_reach(const std::string& node, bool reachable);
    [[nodiscard]] bool is_connected(const std::string& node) const;

    const RunnerParts& parts_;
    const EpochMembership& membership_;
    InputReceivers to_;
    Inboxes inboxes_;
    // How many messages of each slot were verified since the replica last took events.
    std::map<MessageSlot, int> verified_;
    ClockSkew skew_;
    std::map<std::string, std::uint64_t> votes_heard_;  // BOUND: validators' names
};

}  // namespace sanquan::node
