#include "tests/sim/witness.h"

#include <algorithm>
#include <string>

namespace sanquan::sim {

using namespace consensus;

void Witness::on_certificate(NodeId node, const Vote& subject) {
    View& view = views_[node][subject.epoch];
    view = std::max(view, subject.view.next());
}

// The bounds that SPEC 12 promises, stated again on purpose.
void Witness::on_seen(NodeId node, const BlockDigest& digest, TimeMs clock) {
    const Block& block = world_->block(digest);
    const std::uint64_t least = world_->block(block.facts.parent).time.value + 1;
    const std::uint64_t time = block.time.value;
    const bool in_bounds =
        time >= std::max(least, clock.value - 4'000) && time <= std::max(least, clock.value + 500);
    if (checker_->honest(node) && (in_bounds || (time == least && block.transactions.empty()))) {
        timely_.insert(digest);
    }
}

void Witness::on_vote(NodeId node, const Vote& vote) {
    if (!checker_->honest(node)) {
        return;
    }
    const Place place{vote.epoch, vote.view};
    voted_.insert(place);
    if (vote.kind == VoteKind::kNullify) {
        given_up_.insert(place);
    }
    if (vote.kind == VoteKind::kFinalize && place > last_word_at_) {
        last_word_at_ = place;
        last_word_ = vote.digest;
    }
    View& highest = signed_[node][vote.epoch];
    highest = std::max(highest, vote.view);
    if (const auto loss = losses_.find(node); loss != losses_.end()) {
        loss->second.returned.emplace(vote.epoch, vote.view);
        if (vote.view <= loss->second.earlier_life[vote.epoch]) {
            checker_->violation("recovery: node " + std::to_string(node) + " votes in view " +
                                std::to_string(vote.view.value) +
                                ", which its earlier life had reached");
        }
    }
}

void Witness::on_query(NodeId node, Epoch epoch) {
    if (checker_->honest(node) && !may_wait(node, epoch)) {
        checker_->violation("recovery: node " + std::to_string(node) +
                            " abstains without a reason");
    }
}

void Witness::on_final(const BlockDigest& digest) {
    const Block& block = world_->block(digest);
    const BlockFacts& facts = block.facts;
    transactions_.insert(block.transactions.begin(), block.transactions.end());
    if (!timely_.contains(digest)) {
        checker_->violation("time: no honest clock agreed with the block at height " +
                            std::to_string(facts.height.value));
    }
    // The epoch was still making blocks after the node's return, so its earlier life never left it.
    for (auto& [node, loss] : losses_) {
        const auto returned = loss.returned.find(facts.epoch);
        if (!loss.sure_after && returned != loss.returned.end() && facts.view >= returned->second) {
            loss.sure_after = facts.epoch;
        }
    }
}

bool Witness::may_wait(NodeId node, Epoch epoch) const {
    const auto loss = losses_.find(node);
    return loss != losses_.end() && !loss->second.returned.contains(epoch) &&
           epoch <= loss->second.sure_after.value_or(epoch);
}

}  // namespace sanquan::sim
