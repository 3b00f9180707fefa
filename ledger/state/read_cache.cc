#include "ledger/state/read_cache.h"

#include "ledger/state/spread.h"

namespace sanquan {

ReadCache::ReadCache(const ReadView& parent) : parent_(parent), places_(kPlaces) {}

std::optional<Bytes> ReadCache::get(ByteView key) const {
    const std::uint64_t hash = spread(key);
    std::size_t place = hash % kPlaces;
    // Colliding keys make this walk over at most kAnswersMax places.
    for (; places_[place] != 0; place = (place + 1) % kPlaces) {
        const Answer& known = answers_[places_[place] - 1U];
        if (known.hash == hash && known.key == key) {
            return known.value;
        }
    }
    if (answers_.size() >= kAnswersMax) {
        answers_.clear();
        places_.assign(kPlaces, 0);
        place = hash % kPlaces;
    }
    answers_.push_back({hash, Bytes(key), parent_.get(key)});
    places_[place] = static_cast<std::uint16_t>(answers_.size());
    return answers_.back().value;
}

}  // namespace sanquan
