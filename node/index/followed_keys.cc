#include "node/index/followed_keys.h"

#include <set>

#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

// BOUND: for one question. With more writes than these in the log, it is cheaper to list the keys again.
constexpr std::size_t kFollowedKeysReadMax = 20'000;
constexpr std::size_t kFollowedWritesReadMax = 50'000;
constexpr std::size_t kFollowedKeysPerRange = 1'000;

}  // namespace

bool FollowedKeys::catch_up() {
    // SECURITY: older rows would still count what has just been hidden.
    if (is_listed() && !follow_changes()) {
        interest_.clear();
        prefix_ = 0;
    }
    return is_listed() || list_keys();
}

bool FollowedKeys::follow_changes() {
    const Height head = ledger_.state().height;
    if (level_ >= head) {
        return true;
    }
    std::set<Bytes> written;
    std::size_t read = 0;
    Height reached = level_;
    const Status walked =
        ledger_.walk_changes(level_.next(), [&](Height height, const StateWrites& writes) {
            for (const Bytes& prefix : interest_.watched) {
                for (auto write = writes.lower_bound(prefix);
                     write != writes.end() && write->first.starts_with(prefix); ++write) {
                    written.insert(write->first);
                }
            }
            read += writes.size() + 1;
            reached = height;
            return Result<bool>(height < head && read < kFollowedWritesReadMax);
        });
    if (!walked || reached < head) {
        return false;
    }
    const StateSnapshot state = ledger_.state();
    for (const Bytes& key : written) {
        interest_.read(state, key, state.view->get(key).value_or(Bytes()));
    }
    level_ = reached;
    return true;
}

// What changes meanwhile is left to follow_changes, which starts at the height of the first range.
bool FollowedKeys::list_keys() {
    const bool is_resumed = has_begun();
    for (std::size_t read = 0; !is_listed() && read < kFollowedKeysReadMax;) {
        const StateRange range =
            read_range(ledger_, interest_.listed[prefix_], read_to_, kFollowedKeysPerRange);
        if (!has_begun()) {
            level_ = range.state.height;
        }
        for (const auto& [key, value] : range.records) {
            interest_.read(range.state, key, value);
        }
        read += range.records.size();
        if (range.records.size() < kFollowedKeysPerRange) {
            ++prefix_;
            read_to_.clear();
        } else {
            read_to_ = range.records.back().first;
        }
    }
    return is_listed() && (!is_resumed || follow_changes());
}

}  // namespace sanquan::node
