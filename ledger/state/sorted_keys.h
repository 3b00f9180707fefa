// SortedKeys: the keys of one node of the key index, packed so that they are small and quick to search.
//
//   key := prefix ‖ head (4 bytes) ‖ tail
//
// All keys share the prefix, which is stored once. Heads compare as numbers and decide most comparisons.
// Many keys end in a digest, so a long hexadecimal tail is stored in half its length. The caller locks.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "ledger/base/bytes.h"
#include "ledger/base/limits.h"

namespace sanquan {

// Room for one unpacked key.
using KeyBuffer = std::array<char, limits::kStateKeyBytesMax>;

// Makes room for `more` items. Growth by doubling would leave a third of the index unused.
template <typename Item>
void reserve_tightly(std::vector<Item>& items, std::size_t more) {
    if (items.size() + more > items.capacity()) {
        items.reserve(items.size() + more + items.size() / 8);
    }
}

class SortedKeys {
  public:
    struct Found {
        std::size_t slot = 0;  // of the first key that is not below the wanted one
        bool exact = false;
    };

    [[nodiscard]] Found search(ByteView wanted) const;
    // Asks the processor for all that search() may need, so that its cache misses overlap.
    void prefetch() const;
    // Unpacks a key into `buffer`.
    [[nodiscard]] ByteView key(std::size_t slot, KeyBuffer& buffer) const;
    // A copy of the keys in [begin, end), which must not be empty, under their longest prefix.
    [[nodiscard]] SortedKeys slice(std::size_t begin, std::size_t end) const;
    [[nodiscard]] std::size_t size() const { return slots_.size(); }
    [[nodiscard]] std::size_t heap_bytes() const;

    // The key must belong at `slot`. There is room for 256 keys.
    void insert(std::size_t slot, ByteView new_key);
    void erase(std::size_t slot);

  private:
    struct Slot {
        std::uint32_t head = 0;  // big-endian, padded with zeros
        std::uint16_t tail_at = 0;
        std::uint8_t length = 0;  // of head and tail, unpacked
        bool is_hex = false;
    };

    [[nodiscard]] ByteView prefix() const { return {bytes_.data(), prefix_bytes_}; }
    [[nodiscard]] ByteView stored_tail(Slot slot) const;
    [[nodiscard]] int compare_tail(Slot slot, ByteView rest) const;
    [[nodiscard]] SortedKeys repack(std::size_t begin, std::size_t end, ByteView shared) const;
    Slot pack(ByteView rest);

    std::vector<Slot> slots_;
    std::vector<char> bytes_;  // the prefix, then the tails in any order
    std::size_t prefix_bytes_ = 0;
};

// The longest prefix of `left` that `right` has too.
ByteView shared_prefix(ByteView left, ByteView right);

}  // namespace sanquan
