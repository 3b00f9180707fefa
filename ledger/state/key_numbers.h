// KeyNumbers: numbers state keys 0, 1, 2, … as they are added, and finds them again by hash.
//
// The hash decides no number, so no result depends on it. Single-threaded.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "ledger/base/bytes.h"

namespace sanquan {

class KeyNumbers {
  public:
    static constexpr std::uint32_t kAbsent = ~0U;

    [[nodiscard]] std::uint32_t find(ByteView key) const;
    // The same for a caller that has the low half of spread(key).
    [[nodiscard]] std::uint32_t find(ByteView key, std::uint32_t hash) const;
    // The key's number. A new key gets the next one.
    std::uint32_t add(ByteView key);
    [[nodiscard]] std::size_t size() const { return starts_.size() - 1; }

  private:
    struct Place {
        std::uint32_t hash = 0;
        std::uint32_t number = kAbsent;
    };

    [[nodiscard]] ByteView key_at(std::uint32_t number) const;
    void place(Place entry);
    void grow();

    Bytes keys_;  // end to end
    std::vector<std::size_t> starts_{0};
    std::vector<Place> places_ = std::vector<Place>(64);  // a power of two, at most half full
    // SECURITY: senders choose keys and can make them collide. A key with no free place nearby goes here.
    std::map<Bytes, Place, std::less<>> crowded_;
};

}  // namespace sanquan
