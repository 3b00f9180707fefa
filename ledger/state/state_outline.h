// StateOutline: a state without its entries: what is current in each twig, and the node over its
// leaves. What a snapshot begins with.
//
// It leads to the state root, and every entry that is handed over later is judged by it
// (state_chunk.h). About 300 bytes per twig that holds something current, 40 per other one. Made by
// a node that serves a snapshot, checked and filled by one that takes it; a value, no lock.
//
//   twigs := (leaves (32) ‖ (00 | 01 ‖ bitmap (256)))*       00: nothing in the twig is current
#pragma once

#include <map>
#include <vector>

#include "ledger/state/state_base.h"
#include "ledger/state/state_version.h"

namespace sanquan {

struct StateOutline {
    Height height;
    std::uint64_t entries = 0;
    std::uint64_t floor = 0;
    Digest upper;                 // root of the upper tree
    std::vector<TwigRoot> twigs;  // `start` is a place in this node's log, no part of the snapshot
    std::map<std::uint64_t, Bitmap> bitmaps;  // of the twigs that hold something current

    // Whether entries of the twig are handed over: something in it is current, or it is the last one,
    // to which the next block may append.
    [[nodiscard]] bool is_kept(std::uint64_t twig) const {
        return twig + 1 == twig_count(entries) || bitmaps.contains(twig);
    }
    [[nodiscard]] bool is_current(std::uint64_t position) const {
        const auto found = bitmaps.find(twig_of(position));
        return found != bitmaps.end() && bit(found->second, slot_of(position));
    }
    [[nodiscard]] StateRoot root(const StateHasher& hasher) const {
        return hasher.root(entries, floor, upper);
    }
};

// The root of the upper tree that the twigs lead to.
Digest upper_of(const StateHasher& hasher, const StateOutline& outline);

// The twigs from `first` on, until `bytes_max` is reached.
Bytes encode_twigs(const StateOutline& outline, std::uint64_t first, std::size_t bytes_max);
// Appends encoded twigs to an outline whose `entries` is set; kBadEncoding, kTooLong when they are
// more than its entries fill.
Status append_twigs(ByteView encoded, StateOutline& outline);

// The offset from which on the log holds all that was current after block `at` or later; errors as below.
Result<std::uint64_t> offset_needed_at(const StateBase& base, Height at);

// The outline after block `at`, from that of a durable version and the log since: whatever a later
// entry replaced was current. kNotFound, kHistoryPruned; kTooLong when the log grew by more than
// `bytes_max` since; kIo, kCorrupt.
Result<StateOutline> outline_at(const StateVersion& version, Height at, std::uint64_t bytes_max);

}  // namespace sanquan
