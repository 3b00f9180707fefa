#include "node/runtime/outbox.h"

#include <variant>

#include "node/net/peer_message.h"
#include "node/runtime/device_signer.h"

namespace sanquan::node {

Outbox::Outbox(const RunnerParts& parts, const EpochMembership& membership, EventQueue& events,
               const BlockSupply& blocks)
    : parts_(parts), membership_(membership), events_(events), blocks_(blocks) {
    if (parts.vote_key != nullptr && parts.vote_key->device()) {
        signer_ = std::make_unique<DeviceSigner>(*parts.vote_key->device());
    }
}

Outbox::~Outbox() = default;

void Outbox::start() {
    if (signer_) {
        signer_->start();
    }
}

void Outbox::stop() {
    if (signer_) {
        signer_->stop();
    }
}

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

void Outbox::follow(const consensus::ReplicaStatus& status) {
    if (status.abstaining || status.halted || status.diverged) {
        fall_silent();
    } else if (signer_) {
        signer_->keep_above(status.epoch, status.finalized_view);
    }
}

void Outbox::fall_silent() {
    ++silences_;
    if (signer_) {
        signer_->drop_all();
    }
}

std::optional<Error> Outbox::device_fault() const {
    return signer_ ? signer_->fault() : std::nullopt;
}

void Outbox::sign(Epoch epoch, std::optional<View> view, Bytes message,
                  std::function<void(Bytes)> on_signed) {
    if (!membership_.votes_in(epoch)) {
        return;
    }
    if (!signer_) {
        on_signed(parts_.vote_key->sign(message));
        return;
    }
    // SECURITY: a replica that has fallen silent meanwhile must stay so (SPEC 8).
    auto deliver = [this, epoch, silences = silences_,
                    on_signed = std::move(on_signed)](Bytes signature) {
        if (silences == silences_ && membership_.votes_in(epoch)) {
            on_signed(std::move(signature));
        }
    };
    signer_->sign(
        {epoch, view, std::move(message), [this, deliver = std::move(deliver)](Bytes signature) {
             events_.post([deliver, signature = std::move(signature)] { deliver(signature); });
         }});
}

void Outbox::sign(const consensus::Vote& vote) {
    sign(vote.epoch, vote.view, signed_bytes(parts_.chain, vote), [this, vote](Bytes signature) {
        events_.push(consensus::VoteSigned{{vote, *membership_.own, std::move(signature)}});
        if (const SharedBlock block = blocks_.memory().find(vote.digest)) {
            log_block_step(7, parts_.chain, *block);
        }
    });
}

void Outbox::sign(const consensus::Proposal& proposal) {
    sign(proposal.epoch, proposal.view, signed_bytes(parts_.chain, proposal),
         [this, proposal](Bytes signature) {
             events_.push(consensus::ProposalSigned{{proposal, std::move(signature)}});
         });
}

void Outbox::sign(const consensus::SignReport& report) {
    sign(report.report.epoch, std::nullopt, signed_bytes(parts_.chain, report.report),
         [this, report](Bytes signature) {
             const consensus::SignedViewReport message{report.report, std::move(signature)};
             send_frame(report.to, encode_peer_message(ConsensusMessage{message, {}}));
         });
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
    // SECURITY: prices and terms go to listed nodes alone (docs/reference/visibility.md).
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
        if (index->value < membership_.validators.size()) {
            parts_.network.send(membership_.validators[index->value].name, Lane::kConsensus, frame);
        }
    } else {
        parts_.network.send(std::get<PeerNumber>(to), Lane::kConsensus, frame);
    }
}

}  // namespace sanquan::node
