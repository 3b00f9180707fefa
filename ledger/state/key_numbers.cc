#include "ledger/state/key_numbers.h"

#include <utility>

#include "ledger/base/assert.h"
#include "ledger/state/spread.h"

namespace sanquan {
namespace {

// BOUND: places that one look-up tries.
constexpr std::size_t kPlacesTriedMax = 16;

}  // namespace

std::uint32_t KeyNumbers::find(ByteView key) const {
    return find(key, static_cast<std::uint32_t>(spread(key)));
}

std::uint32_t KeyNumbers::find(ByteView key, std::uint32_t hash) const {
    for (std::size_t i = 0; i < kPlacesTriedMax; ++i) {
        const Place& tried = places_[(hash + i) & (places_.size() - 1)];
        if (tried.number == kAbsent || (tried.hash == hash && key_at(tried) == key)) {
            return tried.number;
        }
    }
    const auto found = crowded_.find(key);
    return found == crowded_.end() ? kAbsent : found->second.number;
}

[[gnu::flatten]] std::uint32_t KeyNumbers::find_and_remember(ByteView key) {
    last_.hash = static_cast<std::uint32_t>(spread(key));
    last_.number = find(key, last_.hash);
    last_.size = kAbsent;
    if (!key.empty() && key.size() <= last_key_.size()) {
        last_.size = static_cast<std::uint32_t>(key.size());
        std::memcpy(last_key_.data(), key.data(), key.size());
    }
    return last_.number;
}

std::uint32_t KeyNumbers::add(ByteView key) {
    if (const std::uint32_t known = find_again(key); known != kAbsent) {
        return known;
    }
    if (size_ >= places_.size() / 2) {
        grow();
    }
    SANQUAN_ASSERT(keys_.size() + key.size() < kAbsent);
    last_.number = size_++;
    const auto start = static_cast<std::uint32_t>(keys_.size());
    keys_.append(key);
    place({last_.hash, last_.number, start, static_cast<std::uint32_t>(key.size())});
    return last_.number;
}

void KeyNumbers::place(const Place& entry) {
    for (std::size_t i = 0; i < kPlacesTriedMax; ++i) {
        Place& tried = places_[(entry.hash + i) & (places_.size() - 1)];
        if (tried.number == kAbsent) {
            tried = entry;
            return;
        }
    }
    crowded_.emplace(key_at(entry), entry);
}

void KeyNumbers::grow() {
    const auto crowded = std::exchange(crowded_, {});
    for (const Place& entry : std::exchange(places_, std::vector<Place>(4 * places_.size()))) {
        if (entry.number != kAbsent) {
            place(entry);
        }
    }
    for (const auto& [key, entry] : crowded) {
        place(entry);
    }
}

}  // namespace sanquan
