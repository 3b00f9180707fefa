#include "node/runtime/outbox.h"

#include <variant>

#include "node/net/peer_message.h"

namespace sanquan::node {

void Outbox::sign(const consensus::Effects& effects) {
    for (const auto& proposal : effects.sign_proposals) {
        sign(proposal);
    }
    for (const auto& vote : effects.sign_votes) {
        sign(vote);
    }
    for (const auto& report : effects.reports) {
        sign(report);
    }
}

void Outbox::send(const consensus::Effects& effects) {
    for (const auto& message : effects.send) {
        send(message);
    }
}

void Outbox::sign(const consensus::Vote& vote) {
    if (!seat_.votes_in(vote.epoch)) {
        return;
    }
    events_.push(consensus::VoteSigned{
        {vote, *seat_.own, parts_.vote_key->sign(signed_bytes(parts_.chain, vote))}});
    if (const SharedBlock block = blocks_.memory().find(vote.digest)) {
        log_block_step(7, parts_.chain, *block);
    }
}

void Outbox::sign(const consensus::Proposal& proposal) {
    if (!seat_.votes_in(proposal.epoch)) {
        return;
    }
    events_.push(consensus::ProposalSigned{
        {proposal, parts_.vote_key->sign(signed_bytes(parts_.chain, proposal))}});
}

void Outbox::sign(const consensus::SignReport& report) {
    if (!seat_.votes_in(report.report.epoch)) {
        return;
    }
    const consensus::SignedViewReport message{
        report.report, parts_.vote_key->sign(signed_bytes(parts_.chain, report.report))};
    send_frame(report.to, encode_peer_message(ConsensusMessage{message, {}}));
}

void Outbox::send(const consensus::Send& send) {
    const auto* proposal = std::get_if<consensus::SignedProposal>(&send.message);
    if (proposal == nullptr) {
        send_frame(send.to, encode_peer_message(ConsensusMessage{send.message, {}}),
                   /*followers_too=*/true);
        return;
    }
    // BOUND: a question of a few bytes asks for a whole block. Who does not read gets none made.
    const auto* asker = std::get_if<PeerNumber>(&send.to);
    if (asker != nullptr && !parts_.network.has_room(*asker, Lane::kConsensus)) {
        return;
    }
    // SECURITY: prices and terms go to listed nodes alone (docs/THREAT_MODEL.md).
    if (const SharedFrame frame = frame_of(*proposal)) {
        send_frame(send.to, frame, /*followers_too=*/false);
    }
}

SharedFrame Outbox::frame_of(const consensus::SignedProposal& proposal) {
    if (!sent_ || sent_->first != proposal) {
        const SharedBlock block = blocks_.find(proposal.proposal.digest);
        if (block == nullptr) {
            return nullptr;  // final and gone from memory; whoever still asks will be told of the finalization
        }
        sent_ = {proposal, encode_peer_message(ConsensusMessage{proposal, block->raw})};
    }
    return sent_->second;
}

void Outbox::send_frame(const consensus::Target& to, const SharedFrame& frame, bool followers_too) {
    if (std::holds_alternative<consensus::Everyone>(to)) {
        parts_.network.broadcast(Lane::kConsensus, frame, followers_too);
    } else if (const auto* index = std::get_if<ReplicaIndex>(&to)) {
        if (index->value < seat_.validators.size()) {
            parts_.network.send(seat_.validators[index->value].name, Lane::kConsensus, frame);
        }
    } else {
        parts_.network.send(std::get<PeerNumber>(to), Lane::kConsensus, frame);
    }
}

}  // namespace sanquan::node
