// KeyFilter: a Bloom filter that rules a key out with one memory access, given its hash (spread.h).
//
// About one absent key in a hundred passes. Keys that were chosen to collide cost only the search that follows.
#pragma once

#include <bit>
#include <cstdint>
#include <vector>

namespace sanquan {

class KeyFilter {
  public:
    explicit KeyFilter(std::size_t keys) : words_(std::bit_ceil(keys / 4)) {}

    void add(std::uint64_t hash) { words_[hash & (words_.size() - 1)] |= bits_of(hash); }
    [[nodiscard]] bool may_hold(std::uint64_t hash) const {
        return (bits_of(hash) & ~words_[hash & (words_.size() - 1)]) == 0;
    }

  private:
    static std::uint64_t bits_of(std::uint64_t hash) {
        const auto one = [&](unsigned from) { return std::uint64_t{1} << (hash >> from & 63U); };
        return one(46) | one(52) | one(58);
    }

    std::vector<std::uint64_t> words_;
};

}  // namespace sanquan
