#include "ledger/state/key_numbers.h"

#include <utility>

#include "ledger/state/spread.h"

namespace sanquan {
namespace {

// BOUND: places that one look-up tries.
constexpr std::size_t kPlacesTriedMax = 16;

}  // namespace

std::uint32_t KeyNumbers::find(ByteView key) const {
    return find(key, static_cast<std::uint32_t>(spread(key)));
}

[[gnu::flatten]] std::uint32_t KeyNumbers::find(ByteView key, std::uint32_t hash) const {
    for (std::size_t i = 0; i < kPlacesTriedMax; ++i) {
        const Place& tried = places_[(hash + i) & (places_.size() - 1)];
        if (tried.number == kAbsent || (tried.hash == hash && key_at(tried.number) == key)) {
            return tried.number;
        }
    }
    const auto found = crowded_.find(key);
    return found == crowded_.end() ? kAbsent : found->second.number;
}

std::uint32_t KeyNumbers::add(ByteView key) {
    const auto hash = static_cast<std::uint32_t>(spread(key));
    if (const std::uint32_t known = find(key, hash); known != kAbsent) {
        return known;
    }
    const auto number = static_cast<std::uint32_t>(starts_.size() - 1);
    if (number >= places_.size() / 2) {
        grow();
    }
    starts_.push_back(keys_.append(key).size());
    place({hash, number});
    return number;
}

ByteView KeyNumbers::key_at(std::uint32_t number) const {
    return {keys_.data() + starts_[number], keys_.data() + starts_[number + 1]};
}

void KeyNumbers::place(Place entry) {
    for (std::size_t i = 0; i < kPlacesTriedMax; ++i) {
        Place& tried = places_[(entry.hash + i) & (places_.size() - 1)];
        if (tried.number == kAbsent) {
            tried = entry;
            return;
        }
    }
    crowded_.emplace(key_at(entry.number), entry);
}

void KeyNumbers::grow() {
    const auto crowded = std::exchange(crowded_, {});
    for (const Place entry : std::exchange(places_, std::vector<Place>(4 * places_.size()))) {
        if (entry.number != kAbsent) {
            place(entry);
        }
    }
    for (const auto& [key, entry] : crowded) {
        place(entry);
    }
}

}  // namespace sanquan
