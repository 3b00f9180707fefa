#include "ledger/state/state_version.h"

#include <cstdlib>

#include "ledger/base/assert.h"
#include "ledger/base/limits.h"
#include "ledger/state/chain_cursor.h"
#include "ledger/state/chain_view.h"
#include "ledger/state/read_meter.h"
#include "ledger/state/state_outline.h"
#include "ledger/state/state_prover.h"

namespace sanquan {
namespace {

// The end of the log was written lately, so asking for it ahead would only cost a system call.
constexpr std::uint64_t kWarmLogBytes = 64U << 20U;

bool is_cold(const StateTip& tip, std::uint64_t offset) {
    return offset + kWarmLogBytes < tip.end_offset;
}

[[noreturn]] void stop_for_damage(const StateBase& base, const Error& error) {
    base.environment().on_damage(error);
    std::abort();  // the handler returned: nothing may be answered from damaged state
}

Bytes value_or_stop(const StateBase& base, Result<StoredValue> stored) {
    if (!stored) {
        stop_for_damage(base, stored.error());
    }
    return std::move(stored->value);
}

bool is_key(ByteView key) { return !key.empty() && key.size() <= limits::kStateKeyBytesMax; }

// Keeps a version from being folded; false when it has been already.
class ReadPin {
  public:
    explicit ReadPin(const StateDelta& delta) : delta_(delta) {
        const std::shared_lock lock(delta.base->mutex());
        held_ = !delta.folded;
        delta_.pins += held_ ? 1U : 0U;
    }
    ReadPin(const ReadPin&) = delete;
    ReadPin& operator=(const ReadPin&) = delete;
    ~ReadPin() { delta_.pins -= held_ ? 1U : 0U; }
    explicit operator bool() const { return held_; }

  private:
    const StateDelta& delta_;
    bool held_ = false;
};

template <typename Prove>
Result<Bytes> prove_pinned(const StateVersion& version, ByteView key, Prove prove) {
    if (!is_key(key)) {
        return fail(Code::kBadLength, "not a state key");
    }
    const ReadPin pin(version.delta());
    return pin ? prove(StateProver(version))
               : fail(Code::kNotSealed, "the state moved on meanwhile; ask again");
}

}  // namespace

StateVersion::StateVersion(std::unique_ptr<StateDelta> delta) : delta_(std::move(delta)) {}
StateVersion::~StateVersion() = default;

std::optional<Bytes> StateVersion::get(ByteView key) const {
    const StateBase& base = *delta_->base;
    if (!is_key(key)) {
        return std::nullopt;
    }
    count_records(1);
    std::optional<StatePlaceInLog> place;
    bool folded = false;
    {
        const std::shared_lock lock(base.mutex());
        folded = delta_->folded;
        if (!folded) {
            const ChainView view(*this);
            place = view.find(key);
            if (!place) {
                return std::nullopt;
            }
            if (const ByteView bytes = view.in_memory(place->offset); !bytes.empty()) {
                return value_or_stop(base, parse_stored_value(bytes, key));
            }
        }
    }
    if (folded) {
        auto value = value_in_history(base, key, height(), Steps::kAll);
        if (!value) {
            stop_for_damage(base, value.error());
        }
        return *std::move(value);
    }
    return value_or_stop(base, base.entry_cache().load(base.log(), key, place->offset));
}

bool StateVersion::may_hold(ByteView prefix) const {
    const std::shared_lock lock(delta_->base->mutex());
    if (delta_->folded || !is_key(prefix)) {
        return true;
    }
    const ChainView view(*this);
    ChainCursor cursor(view);
    return cursor.seek(prefix).has_value() || cursor.after().starts_with(prefix);
}

bool StateVersion::has_cold_entries() const {
    return is_cold(delta_->tip, delta_->tip.floor.offset);
}

void StateVersion::read_ahead(ByteView key) const {
    const StateBase& base = *delta_->base;
    std::shared_lock lock(base.mutex());
    // The base is enough: a key that a later block has written is in memory anyway.
    const auto place = is_key(key) ? base.index().find(key) : std::nullopt;
    lock.unlock();
    if (place && is_cold(delta_->tip, place->offset)) {
        base.log().read_ahead(place->offset, kUsualEntryBytes);
    }
}

std::vector<std::pair<Bytes, Bytes>> StateVersion::scan(ByteView prefix, ByteView after,
                                                        std::size_t limit) const {
    auto found = try_scan(prefix, after, limit);
    SANQUAN_ASSERT(found.has_value());
    return *std::move(found);
}

std::optional<std::vector<std::pair<Bytes, Bytes>>> StateVersion::try_scan(
    ByteView prefix, ByteView after, std::size_t limit) const {
    const ReadPin pin(*delta_);
    if (!pin) {
        return std::nullopt;
    }
    std::vector<std::pair<Bytes, Bytes>> found;
    const auto matches = [&](ByteView key) { return key.substr(0, prefix.size()) == prefix; };
    Bytes at(std::max(prefix, after));
    if (after < prefix && is_key(at)) {
        if (std::optional<Bytes> value = get(at); value && limit > 0) {
            found.emplace_back(at, *std::move(value));
        }
    }
    while (found.size() < limit) {
        std::optional<Bytes> next;
        {
            const std::shared_lock lock(delta_->base->mutex());
            next = ChainView(*this).after(at);
        }
        if (!next || !matches(*next)) {
            break;
        }
        at = *std::move(next);
        std::optional<Bytes> value = get(at);
        SANQUAN_ASSERT(value.has_value());
        found.emplace_back(at, *std::move(value));
    }
    return found;
}

Height StateVersion::height() const { return delta_->tip.height; }
const StateRoot& StateVersion::root() const { return delta_->tip.root; }
std::uint64_t StateVersion::live_keys() const { return delta_->tip.live - 1; }
std::uint64_t StateVersion::entries() const { return delta_->tip.entries; }

Result<Bytes> StateVersion::prove_held(ByteView key) const {
    return prove_pinned(*this, key, [&](const StateProver& prover) { return prover.held(key); });
}

Result<Bytes> StateVersion::prove_absent(ByteView key) const {
    return prove_pinned(*this, key, [&](const StateProver& prover) { return prover.absent(key); });
}

Result<Bytes> StateVersion::prove_held_at(ByteView key, Height at) const {
    return prove_pinned(*this, key,
                        [&](const StateProver& prover) { return prover.held_at(key, at); });
}

Result<Bytes> StateVersion::prove_absent_at(ByteView key, Height at) const {
    return prove_pinned(*this, key,
                        [&](const StateProver& prover) { return prover.absent_at(key, at); });
}

Result<std::optional<Bytes>> StateVersion::get_at(ByteView key, Height at) const {
    if (!is_key(key)) {
        return fail(Code::kBadLength, "not a state key");
    }
    const ReadPin pin(*delta_);
    if (pin) {
        return StateProver(*this).value_at(key, at);
    }
    return at > height() ? fail(Code::kNotFound, "that height lies ahead")
                         : value_in_history(*delta_->base, key, at, Steps::kBounded);
}

Result<StateOutline> StateVersion::outline_at(Height at, std::uint64_t bytes_max) const {
    const ReadPin pin(*delta_);
    return pin ? sanquan::outline_at(*this, at, bytes_max)
               : fail(Code::kNotSealed, "the state moved on meanwhile; ask again");
}

}  // namespace sanquan
