// The state as it was after an earlier block, read from a later version's history.
//
// Rules count on what one record says of another and cannot be stopped half-way. So after a read that history cannot answer
// the present stands in for the rest: it has every record that another one names. Nobody may take that for a fact: ask
// failure() after the last read, before anything that the rules have said. Thread-safe.
#pragma once

#include <array>
#include <memory>
#include <mutex>
#include <optional>

#include "ledger/base/result.h"
#include "ledger/model/state_keys.h"
#include "ledger/state/chain_view.h"
#include "ledger/state/read_view.h"
#include "ledger/state/state_version.h"
#include "ledger/store/storage_faults.h"

namespace sanquan::node {

class PastView final : public ReadView {
  public:
    // kHistoryPruned when this node has nothing of that time, kIo, kCorrupt.
    static Result<std::shared_ptr<const PastView>> open(std::shared_ptr<const StateVersion> version,
                                                        Height at) {
        // Any key tells: history begins at one height for all of them.
        SANQUAN_TRY(version->get_at(keys::network(), at).or_else(note_state_damage));
        return std::shared_ptr<const PastView>(new PastView(std::move(version), at));
    }

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        // Most keys that the rules ask for never existed, and need no search through the deletions.
        if (!may_hold(key)) {
            return std::nullopt;
        }
        if (failure()) {
            auto value = version_->get_at(key, at_);
            if (value) {
                return std::move(*value);
            }
            note_state_damage(value.error());
            const std::lock_guard lock(mutex_);
            failure_ = tl::unexpected(std::move(value).error());
        }
        return version_->get(key);
    }

    // A key of that time is still there, or has been deleted since.
    [[nodiscard]] bool may_hold(ByteView prefix) const override {
        return may_have_deletions(split_key(prefix).table) || version_->may_hold(prefix);
    }

    // Why a read could not be answered; kTooLong (ledger/state/read_meter.h), kIo, kCorrupt.
    [[nodiscard]] Status failure() const {
        const std::lock_guard lock(mutex_);
        return failure_;
    }

  private:
    PastView(std::shared_ptr<const StateVersion> version, Height at)
        : version_(std::move(version)), at_(at) {}

    [[nodiscard]] bool may_have_deletions(StateTable table) const {
        const StateBase& base = *version_->delta().base;
        const TombstoneIndex* tombstones = base.environment().tombstones;
        if (table == StateTable::kNone || tombstones == nullptr) {
            return true;
        }
        const std::lock_guard lock(mutex_);
        std::optional<bool>& known = deletions_[number_of(table)];
        if (!known) {
            Bytes end(prefix_of(table));
            ++end.back();
            const auto last = tombstones->key_before(end);
            // ORDER: the height is checked last, because pruning takes deletions away.
            known = !last || last->value_or(Bytes()).starts_with(prefix_of(table)) ||
                    at_ < *base.history_from();
        }
        return *known;
    }

    std::shared_ptr<const StateVersion> version_;
    Height at_;
    mutable std::mutex mutex_;
    mutable Status failure_;
    mutable std::array<std::optional<bool>, kStateTables> deletions_;
};

}  // namespace sanquan::node
