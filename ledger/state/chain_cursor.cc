#include "ledger/state/chain_cursor.h"

#include <algorithm>

#include "ledger/base/assert.h"

namespace sanquan {
namespace {

// Drops the changes below `key`. The steps double, so a near key costs few comparisons.
std::span<const IndexChange> skip_to(std::span<const IndexChange> changes, ByteView key) {
    std::size_t step = 1;
    for (; step <= changes.size() && changes[step - 1].key < key; step *= 2) {
        changes = changes.subspan(step);
    }
    const auto near = changes.first(std::min(step - 1, changes.size()));
    return {std::ranges::lower_bound(near, key, {}, &IndexChange::key), changes.end()};
}

}  // namespace

ChainCursor::ChainCursor(const ChainView& view) : index_(view.base().index()) {
    for (const StateDelta* delta = &view.newest(); delta != nullptr; delta = delta->older()) {
        if (!delta->keys.empty()) {
            layers_.push_back({delta->keys, {}, delta->keys});
        }
    }
    std::ranges::reverse(layers_);
}

std::optional<StatePlaceInLog> ChainCursor::seek(ByteView key) {
    around_ = index_.around(key);
    auto place = around_.at ? std::optional(around_.at.place()) : std::nullopt;
    for (auto& [all, below, above] : layers_) {
        above = skip_to(above, key);
        below = all.first(all.size() - above.size());
        if (!above.empty() && above.front().key == key) {
            place = above.front().alive ? std::optional(above.front().place) : std::nullopt;
            above = above.subspan(1);
        }
    }
    return place;
}

IndexChange ChainCursor::before() {
    for (;;) {
        SANQUAN_ASSERT(around_.below.leaf != nullptr);  // the sentinel is always there
        const ByteView indexed = around_.below.key(buffer_);
        IndexChange nearest{indexed, around_.below.place(), true};
        for (const Layer& layer : layers_) {
            if (!layer.below.empty() && layer.below.back().key >= nearest.key) {
                nearest = layer.below.back();
            }
        }
        if (nearest.alive) {
            return nearest;
        }
        if (indexed == nearest.key) {
            around_.below = around_.below.previous();
        }
        for (Layer& layer : layers_) {
            if (!layer.below.empty() && layer.below.back().key == nearest.key) {
                layer.below = layer.below.first(layer.below.size() - 1);
            }
        }
    }
}

ByteView ChainCursor::after() {
    for (;;) {
        const ByteView indexed = around_.above ? around_.above.key(buffer_) : ByteView();
        IndexChange nearest{indexed, {}, true};
        for (const Layer& layer : layers_) {
            if (!layer.above.empty() &&
                (nearest.key.empty() || layer.above.front().key <= nearest.key)) {
                nearest = layer.above.front();
            }
        }
        if (nearest.alive) {
            return nearest.key;
        }
        if (around_.above && indexed == nearest.key) {
            around_.above = around_.above.next();
        }
        for (Layer& layer : layers_) {
            if (!layer.above.empty() && layer.above.front().key == nearest.key) {
                layer.above = layer.above.subspan(1);
            }
        }
    }
}

}  // namespace sanquan
