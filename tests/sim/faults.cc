// What the simulator does to clocks, disks and whole machines.
#include <algorithm>
#include <array>
#include <string>

#include "tests/sim/simulator.h"

namespace sanquan::sim {

using namespace consensus;

void Simulator::set_clocks(std::int64_t offset_ms) {
    note("all clocks are off by " + std::to_string(offset_ms));
    for (const auto& node : nodes_) {
        node->clock_offset_ms = offset_ms;
        node->frozen_clock.reset();
    }
}

void Simulator::disturb_clock() {
    constexpr std::array<std::int64_t, 8> kOffsets{-kHourMs, -6'000, -1'000, 0,
                                                   700,      5'000,  12'000, kHourMs};
    const std::int64_t offset = kOffsets.at(random_.below(kOffsets.size()));
    if (random_.percent(30)) {
        set_clocks(offset);
        return;
    }
    SimNode& node = *nodes_[random_.below(nodes_.size())];
    node.frozen_clock.reset();
    node.clock_offset_ms = offset;
    if (random_.percent(25)) {
        node.frozen_clock = node.clock();
    }
    note("clock " + std::to_string(node.id()) +
         (node.frozen_clock ? " freezes at " : " steps to ") + std::to_string(offset));
}

void Simulator::pause(std::uint64_t ticks) {
    note("pause");
    now_ += ticks * kUnitsPerTick;
    for (const auto& node : nodes_) {
        for (std::uint64_t i = 0; i < ticks; ++i) {
            node->tick(/*missed=*/true);
        }
    }
}

void Simulator::stop(NodeId id) {
    note("stop " + std::to_string(id));
    if (nodes_[id]->up()) {
        nodes_[id]->crash(false);
    }
    ++lives_[id];
}

void Simulator::start(NodeId id) {
    note("start " + std::to_string(id));
    witness_.on_start(id);
    nodes_[id]->start();
    hint_isolated(id);
    for (std::uint32_t i = 0; i < transactions_; ++i) {
        nodes_[id]->add_transaction(i);
    }
}

Epoch Simulator::latest_epoch() const {
    Epoch latest;
    for (const auto& node : nodes_) {
        if (checker_.honest(node->id())) {
            latest = std::max(latest, node->epoch());
        }
    }
    return latest;
}

// The f of the smallest validator set.
std::uint64_t Simulator::tolerated() const {
    std::size_t smallest = options_.nodes;
    for (const auto& set : world_.options().sets) {
        smallest = std::min(smallest, set.size());
    }
    return (smallest - 1) / 3;
}

bool Simulator::is_excused(NodeId id, Epoch epoch) const {
    return !checker_.honest(id) || gone_.contains(id) || witness_.may_wait(id, epoch);
}

// Whether one more node can fail and leave a quorum, now and in later epochs.
bool Simulator::can_spare_one() const {
    const Epoch epoch = world_.options().epoch_blocks == 0 ? latest_epoch() : latest_epoch().next();
    const auto excused = std::ranges::count_if(
        nodes_, [&](const auto& node) { return is_excused(node->id(), epoch); });
    return static_cast<std::uint64_t>(excused) < tolerated();
}

bool Simulator::lacks_quorum() const {
    const Epoch epoch = latest_epoch();
    const auto seats = world_.validators(epoch);
    const auto excused =
        std::ranges::count_if(seats, [&](NodeId id) { return is_excused(id, epoch); });
    return 3 * static_cast<std::size_t>(excused) >= seats.size();
}

// What no other node has is gone for good, whatever the protocol does.
bool Simulator::is_stored_elsewhere(NodeId id) const {
    return std::ranges::any_of(nodes_, [&](const auto& other) {
        return other->id() != id && checker_.honest(other->id()) && !gone_.contains(other->id()) &&
               other->chain().size() >= nodes_[id]->chain().size();
    });
}

void Simulator::damage_disk(NodeId id) {
    if (calm_ || !checker_.honest(id) || !(reckless_ || can_spare_one()) ||
        !random_.percent(amnesia_percent_)) {
        return;
    }
    SimNode& node = *nodes_[id];
    // A SimNode cannot catch up across a restart order.
    const bool blocks_may_go =
        can_spare_one() && is_stored_elsewhere(id) && result_.restart_orders == 0;
    const std::uint64_t how = random_.below(blocks_may_go ? 5 : 2);
    note("node " + std::to_string(id) + " loses its " +
         (how < 2    ? "log"
          : how == 2 ? "disk"
                     : "last blocks"));
    blocks_lost_ = blocks_lost_ || how >= 2;
    if (how > 2) {
        node.prune_log();
        node.lose_blocks(Height{random_.below(node.chain().size())});
        return;
    }
    witness_.on_loss(id);
    ++result_.lost_logs;
    if (how == 0) {
        node.lose_log();
    } else if (how == 1) {
        node.restore_log(random_.below(node.log().size() + 1));
    } else {
        node.lose_disk();
    }
}

void Simulator::retire_some() {
    for (std::uint64_t i = 0; i < tolerated(); ++i) {
        const auto id = static_cast<NodeId>(random_.below(nodes_.size()));
        if (random_.percent(50) && checker_.honest(id) &&
            (reckless_ ? villains_.size() + gone_.size() < tolerated() : can_spare_one()) &&
            is_stored_elsewhere(id)) {
            stop(id);
            gone_.insert(id);
        }
    }
}

// Decision 0014: the operators stop all nodes and open the next epoch, with fresh keys for those that lost a log.
void Simulator::order_restart() {
    const Block* parent = &world_.block(witness_.last_word());
    for (const auto& node : nodes_) {
        if (node->chain().back().facts.height > parent->facts.height) {
            parent = &world_.block(node->chain().back().digest);  // an earlier order
        }
    }
    const BlockFacts& below = parent->facts;
    const BlockFacts facts{below.boundary ? below.epoch.next() : below.epoch, View{},
                           below.height.next(), parent->digest, /*boundary=*/true};
    const BlockDigest restart = world_.create(facts, {}, 0).digest;
    note("restart order");
    ++result_.restart_orders;
    checker_.on_restart(restart);
    for (const auto& node : nodes_) {
        if (!gone_.contains(node->id()) && checker_.violations().empty()) {
            stop(node->id());
            node->follow_restart(restart, witness_.has_lost(node->id()));
            witness_.on_fresh_key(node->id());
            start(node->id());
        }
    }
}

}  // namespace sanquan::sim
