#include "ledger/crypto/verdict_memory.h"

#include <algorithm>
#include <bit>
#include <cstring>
#include <mutex>
#include <utility>
#include <vector>

#include "ledger/crypto/digest.h"
#include "ledger/crypto/frequent_signers.h"
#include "ledger/crypto/random.h"

namespace sanquan {
namespace {

std::array<char, 8> length_octets(std::size_t length) {
    std::array<char, 8> octets{};
    for (std::size_t i = 0; i < octets.size(); ++i) {
        octets[i] = static_cast<char>(static_cast<std::uint8_t>(length >> (8 * i)));
    }
    return octets;
}

// A hash table in two flat arrays, so that neither adding a verdict nor dropping all of them calls
// the allocator while other threads wait.
class Generation {
  public:
    explicit Generation(std::size_t verdicts_max) : slots_(std::bit_ceil(2 * verdicts_max)) {
        verdicts_.reserve(verdicts_max);
    }

    [[nodiscard]] std::optional<Code> find(const VerdictKey& key) const {
        const std::uint32_t number = slots_[slot_of(key)];
        return number == 0 ? std::nullopt : std::optional(verdicts_[number - 1].second);
    }

    void put(const VerdictKey& key, Code verdict) {
        std::uint32_t& number = slots_[slot_of(key)];
        if (number == 0) {
            verdicts_.emplace_back(key, verdict);
            number = static_cast<std::uint32_t>(verdicts_.size());
        } else {
            verdicts_[number - 1].second = verdict;
        }
    }

    void clear() {
        verdicts_.clear();
        std::fill(slots_.begin(), slots_.end(), 0U);
    }

    [[nodiscard]] std::size_t size() const { return verdicts_.size(); }

  private:
    // The slot that holds `key`, or the free one that would.
    [[nodiscard]] std::size_t slot_of(const VerdictKey& key) const {
        std::uint64_t word = 0;
        std::memcpy(&word, key.octets.data(), sizeof(word));
        const std::size_t mask = slots_.size() - 1;
        std::size_t slot = ((word * salt_) >> 32U) & mask;
        while (slots_[slot] != 0 && verdicts_[slots_[slot] - 1].first != key) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    // SECURITY: salted, because senders choose the digests and could grind many into one slot.
    std::uint64_t salt_ = random_number() | 1U;
    std::vector<std::uint32_t> slots_;  // positions in verdicts_, from 1; at least half are 0
    std::vector<std::pair<VerdictKey, Code>> verdicts_;
};

}  // namespace

VerdictKey verdict_key(const PublicKey& key, ByteView message, ByteView signature) {
    const auto tag = static_cast<char>(key.algorithm);
    const auto key_length = length_octets(key.bytes.size());
    const auto signature_length = length_octets(signature.size());
    return VerdictKey::from(
        hash(HashAlgorithm::kSha256,
             {ByteView(&tag, 1), ByteView(key_length.data(), key_length.size()), key.bytes,
              ByteView(signature_length.data(), signature_length.size()), signature, message}));
}

struct VerdictMemory::State {
    State(std::size_t verdicts_max, TableAlarm* alarm)
        : generation_max(verdicts_max < 2 ? 1 : verdicts_max / 2),
          young(generation_max),
          old(generation_max) {
        if (alarm != nullptr) {
            signers.emplace(*alarm);
        }
    }

    const std::size_t generation_max;
    std::optional<FrequentSigners> signers;
    mutable std::mutex mutex;
    Generation young;  // protected by mutex, as all below
    Generation old;
    Counters counters;

    std::optional<Code> find(const VerdictKey& key) {
        for (const Generation* generation : {&young, &old}) {
            if (const auto found = generation->find(key)) {
                return found;
            }
        }
        return std::nullopt;
    }
};

VerdictMemory::VerdictMemory(std::size_t verdicts_max, TableAlarm* alarm)
    : state_(std::make_unique<State>(verdicts_max, alarm)) {}
VerdictMemory::~VerdictMemory() = default;

std::optional<Code> VerdictMemory::find(const VerdictKey& key) {
    const std::lock_guard lock(state_->mutex);
    const auto verdict = state_->find(key);
    ++(verdict ? state_->counters.hits : state_->counters.misses);
    return verdict;
}

void VerdictMemory::remember(const VerdictKey& key, Code verdict) {
    const std::lock_guard lock(state_->mutex);
    if (state_->young.size() >= state_->generation_max) {
        std::swap(state_->old, state_->young);
        state_->young.clear();
    }
    state_->young.put(key, verdict);
}

Status VerdictMemory::verify(const PublicKey& key, ByteView message, ByteView signature) {
    const VerdictKey digest = verdict_key(key, message, signature);
    if (const auto known = find(digest)) {
        return *known == Code::kOk ? Status() : Status(fail(*known));
    }
    Status verdict = state_->signers ? state_->signers->verify(key, message, signature)
                                     : sanquan::verify(key, message, signature);
    remember(digest, verdict ? Code::kOk : verdict.error().code);
    return verdict;
}

VerdictMemory::Counters VerdictMemory::counters() const {
    const std::lock_guard lock(state_->mutex);
    return state_->counters;
}

std::size_t VerdictMemory::size() const {
    const std::lock_guard lock(state_->mutex);
    return state_->young.size() + state_->old.size();
}

}  // namespace sanquan
