#include "ledger/state/chain_view.h"

#include <algorithm>

#include "ledger/base/assert.h"
#include "ledger/state/chain_cursor.h"
#include "ledger/state/spread.h"

namespace sanquan {

ChainView::ChainView(const StateVersion& version) : newest_(version.delta()), base_(*newest_.base) {
    for (const StateDelta* delta = &newest_; delta != nullptr; delta = delta->older()) {
        // A version that was folded into the base has no state of its own any more; it may only be
        // the base itself.
        SANQUAN_ASSERT(!delta->folded);
    }
}

std::size_t ChainView::depth() const {
    std::size_t count = 0;
    for (const StateDelta* delta = &newest_; delta != nullptr; delta = delta->older()) {
        ++count;
    }
    return count;
}

std::optional<StatePlaceInLog> ChainView::find(ByteView key) const {
    const std::uint64_t hash = spread(key);
    for (const StateDelta* delta = &newest_; delta != nullptr; delta = delta->older()) {
        if (const IndexChange* change = delta->filter.may_hold(hash) ? delta->find(key) : nullptr) {
            return change->alive ? std::optional(change->place) : std::nullopt;
        }
    }
    return base_.index().find(key);
}

Bytes ChainView::before(ByteView key) const {
    ChainCursor cursor(*this);
    cursor.seek(key);
    return Bytes(cursor.before().key);
}

std::optional<Bytes> ChainView::after(ByteView key) const {
    ChainCursor cursor(*this);
    cursor.seek(key);
    const ByteView next = cursor.after();
    return next.empty() ? std::nullopt : std::optional(Bytes(next));
}

TwigState ChainView::twig(std::uint64_t number) const {
    for (const StateDelta* delta = &newest_; delta != nullptr; delta = delta->older()) {
        const auto found = delta->twigs.find(number);
        if (found != delta->twigs.end()) {
            return found->second;
        }
    }
    return base_.twig(number);
}

bool ChainView::is_current(std::uint64_t position) const {
    for (const StateDelta* delta = &newest_; delta != nullptr; delta = delta->older()) {
        const auto found = delta->twigs.find(twig_of(position));
        if (found != delta->twigs.end()) {
            return bit(found->second.bitmap, slot_of(position));
        }
    }
    return base_.is_current(position);
}

Digest ChainView::upper(std::uint32_t level, std::uint64_t index) const {
    for (const StateDelta* delta = &newest_; delta != nullptr; delta = delta->older()) {
        if (level >= delta->upper.size()) {
            continue;
        }
        const UpperChanges& changes = delta->upper[level];
        const auto at = std::lower_bound(
            changes.begin(), changes.end(), index,
            [](const auto& change, std::uint64_t wanted) { return change.first < wanted; });
        if (at != changes.end() && at->first == index) {
            return at->second;
        }
    }
    return base_.upper(level, index);
}

ByteView ChainView::in_memory(std::uint64_t offset) const {
    for (const StateDelta* delta = &newest_; delta != nullptr; delta = delta->older()) {
        if (const ByteView bytes = delta->bytes_at(offset); !bytes.empty()) {
            return bytes;
        }
    }
    return {};
}

Result<Bytes> ChainView::read_log(std::uint64_t offset, std::size_t length) const {
    if (const ByteView bytes = in_memory(offset); !bytes.empty()) {
        return Bytes(bytes.substr(0, length));
    }
    return base_.log().read(offset, length);
}

LogWalk::Reader ChainView::reader() const {
    return [this](std::uint64_t offset, std::size_t length) { return read_log(offset, length); };
}

Result<std::unique_ptr<OwnedEntry>> load_entry(const LogBytes& log, std::uint64_t offset) {
    auto owned = std::make_unique<OwnedEntry>();
    SANQUAN_TRY_ASSIGN(owned->bytes, log.read(offset, kUsualEntryBytes));
    SANQUAN_TRY_ASSIGN(const std::size_t length, log_entry_bytes(owned->bytes));
    if (length > owned->bytes.size()) {
        SANQUAN_TRY_ASSIGN(owned->bytes, log.read(offset, length));
    }
    SANQUAN_TRY_ASSIGN(owned->entry, parse_log_entry(owned->bytes));
    return owned;
}

}  // namespace sanquan
