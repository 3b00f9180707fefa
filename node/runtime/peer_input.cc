#include "node/runtime/peer_input.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <variant>

#include "node/base/log.h"
#include "node/executor/block_rules.h"

namespace sanquan::node {
namespace {

// What must be checked, kept or answered with a signature comes from validators alone; others may ask.
bool may_say(const PeerInfo& peer, const consensus::Message& message) {
    return peer.validator || std::holds_alternative<consensus::FetchCertificates>(message) ||
           std::holds_alternative<consensus::StatusHint>(message) ||
           (peer.pinned && std::holds_alternative<consensus::FetchProposal>(message));
}

// Followers that the ledger does not list make their keys themselves: they share one room.
SpkiHash inbox_of(const PeerInfo& peer) { return peer.pinned ? peer.key : SpkiHash{}; }

// What a signer may say once, or contradict once: the kind of message, the view, the kind of vote, the signer. Nothing for
// what is bounded otherwise.
std::optional<MessageSlot> slot_of(const consensus::Message& message) {
    if (const auto* vote = std::get_if<consensus::SignedVote>(&message)) {
        return MessageSlot{message.index(), vote->vote.view, vote->vote.kind, vote->signer};
    }
    if (const auto* certificate = std::get_if<consensus::Certificate>(&message)) {
        const consensus::Vote& subject = certificate->subject;
        return MessageSlot{message.index(), subject.view, subject.kind, {}};
    }
    if (const auto* proposal = std::get_if<consensus::SignedProposal>(&message)) {
        const consensus::Proposal& body = proposal->proposal;
        return MessageSlot{message.index(), body.view, consensus::VoteKind::kNotarize, body.leader};
    }
    return std::nullopt;
}

// Whether the header says what the proposal says.
bool fits(const Block& block, const consensus::Proposal& proposal) {
    const BlockHeader& header = block.header;
    return block.digest == proposal.digest && header.epoch == proposal.epoch &&
           header.height == proposal.height &&
           (proposal.is_reproposal() ||
            (header.view == proposal.view && header.parent == proposal.parent &&
             header.proposer == proposal.leader));
}

}  // namespace

bool PeerInput::on_message(const PeerInfo& peer, ConsensusMessage message, std::size_t bytes) {
    if (peer.is_unlisted_server) {
        return true;  // it takes us for listed, as we are, and tells us all; we cannot know whom we hear
    }
    if (!may_say(peer, message.message)) {
        // Audit nodes and followers run the same replica: they repeat certificates that they hold, and ask for a
        // proposal that they are not shown. Ignored; nobody but a validator has reason to say more than that.
        return peer.pinned || std::holds_alternative<consensus::Certificate>(message.message) ||
               std::holds_alternative<consensus::FetchProposal>(message.message);
    }
    const auto room = inboxes_.take(inbox_of(peer), bytes);
    if (room == nullptr) {
        return true;  // its own flood; whoever is stuck repeats
    }
    to_.events.post([this, peer, room, message = std::move(message)]() mutable {
        receive(peer, std::move(message));
    });
    return true;
}

void PeerInput::receive(const PeerInfo& peer, ConsensusMessage message) {
    // BOUND: of what a connection left waiting when it was cut, nothing is checked.
    if (!inboxes_.is_open(peer.number)) {
        return;
    }
    // No signature check is needed here: a peer can only vouch for itself.
    if (const auto* vote = std::get_if<consensus::SignedVote>(&message.message);
        vote != nullptr && vote->vote.epoch == membership_.epoch &&
        vote->signer.value < membership_.count() &&
        membership_.validators[vote->signer.value].name == peer.name) {
        ++votes_heard_[peer.name];
    }
    if (!to_.replica_wants(message.message)) {
        // On a slow link a view may be over before its block is here, which is then asked for by its digest.
        if (const auto* late = std::get_if<consensus::SignedProposal>(&message.message)) {
            take_wanted(peer, {late->proposal.digest, std::move(message.block)});
        }
        return;
    }
    std::optional<consensus::Proposal> proposal;
    if (const auto* signed_proposal = std::get_if<consensus::SignedProposal>(&message.message)) {
        proposal = signed_proposal->proposal;
    }
    // BOUND: one vote can be signed in any number of ways, each of them valid. Two are looked at, so that a contradiction shows.
    const auto slot = slot_of(message.message);
    const auto same = slot ? verified_.find(*slot) : verified_.end();
    if (same != verified_.end() && same->second == 2) {
        return;
    }
    auto verified = parts_.verifier.verify(std::move(message.message));
    if (!verified) {
        // Honest nodes send on only what they verified themselves.
        cut(peer, "message_refused", to_string(verified.error()));
        return;
    }
    if (proposal && !take_block(peer, *proposal, std::move(message.block))) {
        return;
    }
    if (slot) {
        ++verified_[*slot];
    }
    to_.events.push(consensus::MessageReceived{peer.number, std::move(*verified)});
}

bool PeerInput::take_block(const PeerInfo& peer, const consensus::Proposal& proposal, Bytes bytes) {
    auto decoded = decode_whole_block(std::move(bytes), parts_.chain);
    if (!decoded || !fits(*decoded, proposal)) {
        cut(peer, "proposal_without_its_block",
            decoded ? "another block" : to_string(decoded.error()));
        return false;
    }
    const auto block = std::make_shared<const Block>(std::move(*decoded));
    log_block_step(8, parts_.chain, *block);
    if (!proposal.is_reproposal()) {
        look_at_clock(peer, *block);
    }
    // Without its block the proposal still counts as this view's: else it could come again and again.
    to_.blocks.add_proposed(proposal.view, block);
    return true;
}

void PeerInput::look_at_clock(const PeerInfo& peer, const Block& block) {
    if (block.header.epoch != membership_.epoch) {
        return;
    }
    const Validator& leader = membership_.validators[block.header.proposer.value];
    const TimeMs now = parts_.wall_clock();
    if (peer.pinned && leader.name == peer.name &&
        skew_.note(leader.name, block.header.time, now)) {
        log(LogLevel::kWarn, "clock_skew",
            {{"leader", leader.name},
             {"ahead_ms", block.header.time.value - now.value},
             {"allowed_ms", static_cast<std::uint64_t>(parts_.drift.count())},
             {"action", "compare both machines' clocks; further ahead its blocks are refused"}});
    }
}

void PeerInput::cut(const PeerInfo& peer, std::string_view event, std::string_view why) {
    log(LogLevel::kWarn, event, {{"peer", peer.name}, {"why", why}});
    inboxes_.close(peer.number);
    parts_.network.cut(peer);
}

void PeerInput::on_fetch_block(const PeerInfo& peer, const BlockDigest& digest) {
    const auto room = inboxes_.take(inbox_of(peer), 0);
    if (room == nullptr) {
        return;
    }
    // On this strand, because a block that is certified and not final yet is nowhere but here: without it a node that
    // its leader left out could neither finalize nor build. Nothing is read from the disk here.
    to_.events.post([this, peer, room, digest] {
        const SharedBlock block = to_.blocks.memory().find(digest);
        if (block == nullptr) {
            parts_.serve_stored(peer, digest);
        } else if (parts_.network.has_room(peer.number, Lane::kCatchUp)) {
            parts_.network.send(peer.number, Lane::kCatchUp,
                                encode_peer_message(BlockMessage{digest, block->raw}));
        }
    });
}

void PeerInput::on_block(const PeerInfo& peer, BlockMessage message) {
    const auto room = inboxes_.take(inbox_of(peer), message.block.size());
    if (room == nullptr) {
        return;
    }
    to_.events.post([this, peer, room, message = std::move(message)]() mutable {
        to_.catch_up.on_block(peer.number, message);
        take_wanted(peer, std::move(message));
    });
}

void PeerInput::take_wanted(const PeerInfo& peer, BlockMessage message) {
    if (message.block.empty() || !inboxes_.is_open(peer.number) ||
        !to_.blocks.is_wanted(message.digest)) {
        return;
    }
    auto decoded = decode_whole_block(std::move(message.block), parts_.chain);
    if (!decoded || decoded->digest != message.digest) {
        cut(peer, "fetched_block_refused", decoded ? "another block" : to_string(decoded.error()));
        return;
    }
    to_.blocks.add_wanted(std::make_shared<const Block>(std::move(*decoded)));
}

void PeerInput::on_range(const PeerInfo& peer, RangeMessage message, std::size_t bytes) {
    const auto room = inboxes_.take(inbox_of(peer), bytes);
    if (room == nullptr) {
        return;
    }
    to_.events.post([this, number = peer.number, room, message = std::move(message)]() mutable {
        if (inboxes_.is_open(number)) {
            to_.catch_up.on_range(number, std::move(message));
        }
    });
}

void PeerInput::on_connected(const PeerInfo& peer) {
    inboxes_.open(peer.number);
    if (peer.pinned || peer.is_unlisted_server) {
        to_.events.post([this, peer] {
            if (peer.pinned) {
                tell_reach(peer.name, true);
            }
            to_.catch_up.begin();
        });
    }
}

void PeerInput::on_disconnected(const PeerInfo& peer) {
    inboxes_.close(peer.number);
    if (peer.pinned) {
        // Another connection to the same node may have taken this one's place.
        to_.events.post([this, name = peer.name] { tell_reach(name, is_connected(name)); });
    }
}

bool PeerInput::is_connected(const std::string& node) const {
    const auto peers = parts_.network.connected();
    return std::any_of(peers.begin(), peers.end(),
                       [&](const PeerInfo& peer) { return peer.pinned && peer.name == node; });
}

void PeerInput::tell_reach(const std::string& node, bool reachable) {
    for (std::uint16_t i = 0; i < membership_.count(); ++i) {
        if (membership_.validators[i].name == node) {
            to_.events.push(consensus::ReachChanged{ReplicaIndex{i}, reachable});
        }
    }
}

void PeerInput::tell_all_reach() {
    for (std::uint16_t i = 0; i < membership_.count(); ++i) {
        if (ReplicaIndex{i} != membership_.own) {
            to_.events.push(consensus::ReachChanged{ReplicaIndex{i},
                                                    is_connected(membership_.validators[i].name)});
        }
    }
}

}  // namespace sanquan::node
