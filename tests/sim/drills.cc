#include "tests/sim/drills.h"

#include <dlfcn.h>
#include <malloc.h>

#include <algorithm>
#include <array>
#include <memory>
#include <set>
#include <variant>

namespace sanquan::sim {
namespace {

using namespace consensus;

constexpr std::uint64_t kMinuteTicks = 60'000 / kTickMs;

// Until every running node has stored a block above all that were final; gives up after ten minutes.
std::uint64_t ms_to_next_block(Simulator& sim) {
    const TimeMs start = sim.now();
    sim.load(1, 10 * kMinuteTicks);
    return sim.now().value - start.value;
}

NodeId leader(Simulator& sim) { return sim.node(0).replica().status().leader.value; }

// Lets what is in flight become final, so that the next block is a new one.
void drain(Simulator& sim) { sim.run_for(20); }

// Loses all votes of one kind.
void suppress(Simulator& sim, VoteKind kind) {
    sim.loses = [kind](NodeId, NodeId, const NetMessage& net) {
        const Message* message = net.message ? &*net.message : nullptr;
        const auto* vote = std::get_if<SignedVote>(message);
        return vote != nullptr && vote->vote.kind == kind;
    };
}

void split(Simulator& sim) {
    sim.loses = [](NodeId from, NodeId to, const NetMessage&) { return from % 2 != to % 2; };
}

std::uint64_t clocks_corrected(Simulator& sim) {
    sim.set_clocks(kHourMs);
    sim.load(8, kMinuteTicks);
    drain(sim);
    sim.set_clocks(0);
    return ms_to_next_block(sim);
}

// Nobody is told that the connection is gone.
std::uint64_t leader_killed(Simulator& sim) {
    drain(sim);
    sim.stop(leader(sim));
    return ms_to_next_block(sim);
}

std::uint64_t partition_healed(Simulator& sim) {
    split(sim);
    sim.submit();
    sim.run_for(kMinuteTicks + sim.dice().below(100));
    sim.loses = nullptr;
    return ms_to_next_block(sim);
}

std::uint64_t all_restarted(Simulator& sim) {
    for (NodeId id = 0; id < sim.size(); ++id) {
        sim.stop(id);
    }
    sim.run_for(sim.dice().percent(50) ? 20 : kMinuteTicks);
    for (NodeId id = 0; id < sim.size(); ++id) {
        sim.start(id);
    }
    return ms_to_next_block(sim);
}

std::uint64_t all_paused(Simulator& sim) {
    const std::uint64_t before = sim.witness().views_given_up();
    sim.pause(1'200 / kTickMs);
    sim.load(4, kMinuteTicks);
    return sim.witness().views_given_up() - before;
}

void stop_all_but_a_quorum(Simulator& sim) {
    for (NodeId id = 1; 3 * id < sim.size(); ++id) {
        sim.stop(id);
    }
}

template <std::int64_t OffsetMs>
std::uint64_t wrong_clock(Simulator& sim) {
    stop_all_but_a_quorum(sim);
    sim.node(0).clock_offset_ms = OffsetMs;
    const TimeMs start = sim.now();
    sim.load(50, 10 * kMinuteTicks);
    return (sim.now().value - start.value) / 50;
}

// A validator misses an hour of refused proposals. How long until it has been sent their nullifications?
std::uint64_t long_absence(Simulator& sim) {
    drain(sim);
    sim.stop(0);
    for (NodeId id = 0; id < sim.size(); ++id) {
        sim.node(id).build_invalid = true;
    }
    const std::uint64_t before = sim.witness().views_given_up();
    sim.submit();
    sim.run_for(60 * kMinuteTicks);
    const std::uint64_t missed = sim.witness().views_given_up() - before - 1;
    std::set<View> sent;
    sim.loses = [&sent](NodeId, NodeId to, const NetMessage& net) {
        const auto* certificate = net.message ? std::get_if<Certificate>(&*net.message) : nullptr;
        if (to == 0 && certificate != nullptr) {
            sent.insert(certificate->subject.view);
        }
        return false;
    };
    sim.start(0);
    std::uint64_t ticks = 0;
    for (; sent.size() < missed && ticks < kMinuteTicks; ++ticks) {
        sim.run_for(1);
    }
    sim.loses = nullptr;
    return ticks * kTickMs;
}

// AddressSanitizer brings its own allocator, which mallinfo2 does not see.
std::size_t heap_bytes() {
    using Counter = std::size_t (*)();
    static const auto sanitized =
        reinterpret_cast<Counter>(dlsym(RTLD_DEFAULT, "__sanitizer_get_current_allocated_bytes"));
    return sanitized != nullptr ? sanitized() : mallinfo2().uordblks;
}

// The heap that a copy of the replica takes.
std::uint64_t replica_bytes(const SimNode& node) {
    const std::size_t before = heap_bytes();
    const auto copy = std::make_unique<Replica>(node.replica());
    return std::max(before, heap_bytes()) - before;
}

// Memory plus vote log, with the blocks that are not final. A block with transactions counts as 1 MiB.
std::uint64_t footprint(const World& world, const SimNode& node) {
    std::uint64_t bytes = replica_bytes(node) + node.log_bytes();
    for (const BlockDigest& digest : node.blocks()) {
        const Block& block = world.block(digest);
        if (block.facts.height > node.chain().back().facts.height) {
            const std::uint64_t size = block.transactions.empty() ? 512 : 1U << 20U;
            bytes += node.has_durable_block(digest) ? 2 * size : size;
        }
    }
    return bytes;
}

constexpr std::uint64_t kDayKilobytesMax = 50'000;

// The largest footprint of so many hours, after which the ledger must go on.
template <int Hours>
std::uint64_t peak_kilobytes(Simulator& sim) {
    std::uint64_t peak = 0;
    for (int hour = 0; hour < Hours && peak <= kDayKilobytesMax; ++hour) {
        sim.run_for(60 * kMinuteTicks);
        peak = std::max(peak, footprint(sim.world(), sim.node(0)) / 1'000);
        sim.node(0).prune_log();
    }
    sim.loses = nullptr;
    if (!sim.load(2, kMinuteTicks)) {
        sim.checker().violation("liveness: no block in the minute after the stall");
    }
    return peak;
}

template <VoteKind Kind, int Hours>
std::uint64_t without_votes(Simulator& sim) {
    drain(sim);
    suppress(sim, Kind);
    sim.submit();
    return peak_kilobytes<Hours>(sim);
}

// No two clocks agree, so only an anchor can become final.
std::uint64_t scattered_clocks(Simulator& sim) {
    drain(sim);
    for (NodeId id = 0; id < sim.size(); ++id) {
        sim.node(id).clock_offset_ms = id * kHourMs;
    }
    const TimeMs start = sim.now();
    sim.load(2, 20 * kMinuteTicks);
    return (sim.now().value - start.value) / 2 / 60'000;
}

constexpr std::array kDrills{
    Drill{"clocks_corrected", "ms", 5'000, clocks_corrected},
    Drill{"leader_killed", "ms", 2'500, leader_killed},
    Drill{"partition_healed", "ms", 5'000, partition_healed},
    Drill{"all_restarted", "ms", 2'000, all_restarted},
    Drill{"all_paused", "views lost", 0, all_paused},
    Drill{"slow_clock", "ms a block", 500, wrong_clock<-1'000>},
    Drill{"fast_clock", "ms a block", 1'500, wrong_clock<1'000>},
    Drill{"long_absence", "ms", 5'000, long_absence},
    Drill{"scattered_clocks", "minutes a block", 8, scattered_clocks},
    Drill{"hour_unfinalized", "kB", 10'000, without_votes<VoteKind::kFinalize, 1>},
    Drill{"hour_unnotarized", "kB", kDayKilobytesMax, without_votes<VoteKind::kNotarize, 1>},
    Drill{"day_idle", "kB", kDayKilobytesMax, peak_kilobytes<24>},
    Drill{"day_unfinalized", "kB", kDayKilobytesMax, without_votes<VoteKind::kFinalize, 24>},
    Drill{"day_unnotarized", "kB", kDayKilobytesMax, without_votes<VoteKind::kNotarize, 24>},
};

}  // namespace

std::span<const Drill> drills() { return kDrills; }

}  // namespace sanquan::sim
