// KeyNumbers: numbers state keys 0, 1, 2, … as they are added, and finds them again by hash.
//
// The hash decides no number, so no result depends on it. Single-threaded.
#pragma once

#include <array>
#include <cstdint>
#include <cstring>
#include <functional>
#include <map>
#include <vector>

#include "ledger/base/bytes.h"

namespace sanquan {

class KeyNumbers {
  public:
    static constexpr std::uint32_t kAbsent = ~0U;

    [[nodiscard]] std::uint32_t find(ByteView key) const;
    // The same for a caller that often repeats its last question.
    [[nodiscard]] std::uint32_t find_again(ByteView key) {
        return is_last(key) ? last_.number : find_and_remember(key);
    }
    // The key's number. A new key gets the next one.
    std::uint32_t add(ByteView key);
    [[nodiscard]] std::size_t size() const { return size_; }

  private:
    struct Place {
        std::uint32_t hash = 0;
        std::uint32_t number = kAbsent;
        std::uint32_t start = 0;  // in keys_
        std::uint32_t size = 0;
    };

    [[nodiscard]] bool is_last(ByteView key) const {
        return key.size() == last_.size &&
               std::memcmp(key.data(), last_key_.data(), key.size()) == 0;
    }
    std::uint32_t find_and_remember(ByteView key);
    [[nodiscard]] std::uint32_t find(ByteView key, std::uint32_t hash) const;
    [[nodiscard]] ByteView key_at(const Place& entry) const {
        return {keys_.data() + entry.start, entry.size};
    }
    void place(const Place& entry);
    void grow();

    Place last_{.size = kAbsent};  // the last answer of find_again(); no key has that size
    std::array<char, 80> last_key_{};
    std::uint32_t size_ = 0;
    Bytes keys_;                                          // end to end
    std::vector<Place> places_ = std::vector<Place>(64);  // a power of two, at most half full
    // SECURITY: senders choose keys and can make them collide. A key with no free place nearby goes here.
    std::map<Bytes, Place, std::less<>> crowded_;
};

}  // namespace sanquan
