#include "node/runtime/evidence_book.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>
#include <variant>

#include "node/base/log.h"
#include "node/net/peer_message.h"

namespace sanquan::node {
namespace {

using Origin = std::tuple<Epoch, View, std::optional<ReplicaIndex>>;

Origin origin_of(const consensus::SignedVote& half) {
    return {half.vote.epoch, half.vote.view, half.signer};
}
Origin origin_of(const consensus::SignedProposal& half) {
    return {half.proposal.epoch, half.proposal.view, half.proposal.leader};
}
Origin origin_of(const consensus::Certificate& half) {
    return {half.subject.epoch, half.subject.view, std::nullopt};
}

const char* evidence_word(consensus::EvidenceKind kind) {
    switch (kind) {
        case consensus::EvidenceKind::kTwoNotarizes:
            return "two_notarize_votes";
        case consensus::EvidenceKind::kTwoFinalizes:
            return "two_finalize_votes";
        case consensus::EvidenceKind::kNullifyAndFinalize:
            return "nullify_and_finalize";
        case consensus::EvidenceKind::kTwoProposals:
            return "two_proposals";
        case consensus::EvidenceKind::kConflictingCertificates:
            break;
    }
    return "conflicting_certificates";
}

}  // namespace

void EvidenceBook::add(const consensus::Evidence& evidence, const EpochMembership& membership) {
    EvidenceEntry entry;
    entry.kind = evidence_word(evidence.kind);
    std::optional<ReplicaIndex> signer;
    std::visit(
        [&](const auto& halves) {
            std::tie(entry.epoch, entry.view, signer) = origin_of(halves.first);
            entry.first =
                *encode_peer_message(ConsensusMessage{consensus::Message{halves.first}, {}});
            entry.second =
                *encode_peer_message(ConsensusMessage{consensus::Message{halves.second}, {}});
        },
        evidence.proof);
    // In another epoch, the same index may belong to an innocent validator.
    if (signer && entry.epoch == membership.epoch && signer->value < membership.count()) {
        entry.validator = membership.validators[signer->value].name;
    }
    // The line holds both signed halves, so that its reader can check them without this node.
    log(LogLevel::kError, "evidence",
        {{"kind", static_cast<std::uint64_t>(evidence.kind)},
         {"first", to_hex(entry.first)},
         {"second", to_hex(entry.second)},
         {"validator", entry.validator},
         {"what", entry.kind},
         {"action", "run sanquan audit evidence, and tell the leading group"}});
    const std::lock_guard lock(mutex_);
    const auto known = std::ranges::find_if(entries_, [&](const EvidenceEntry& one) {
        return one.validator == entry.validator && one.kind == entry.kind;
    });
    if (known == entries_.end()) {
        entries_.push_back(std::move(entry));
    } else {
        ++known->count;
    }
}

std::vector<EvidenceEntry> EvidenceBook::entries() const {
    const std::lock_guard lock(mutex_);
    return entries_;
}

}  // namespace sanquan::node
