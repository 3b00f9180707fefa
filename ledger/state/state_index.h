// StateIndex: key to place of its current entry, ordered, in memory.
//
// It is a B+ tree of packed keys (sorted_keys.h). A search first tries the leaf where the last search for a similar key
// ended, so ordered passes and look-ups in small tables rarely descend the tree. Readers may share the index, and a
// writer needs it alone (StateBase locks).
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "ledger/base/bytes.h"
#include "ledger/state/sorted_keys.h"

namespace sanquan {

// Where an entry stands: its number, and its byte offset in the state log.
struct StatePlaceInLog {
    std::uint64_t position = 0;
    std::uint64_t offset = 0;

    // The index packs both numbers into 96 bits.
    [[nodiscard]] bool fits_index() const { return position >> 40U == 0 && offset >> 56U == 0; }
    bool operator==(const StatePlaceInLog&) const = default;
};

class StateIndex {
    struct Node;

  public:
    // Points at a key, or at nothing beyond either end. A change of the index invalidates it.
    struct Cursor {
        const Node* leaf = nullptr;
        std::size_t slot = 0;

        explicit operator bool() const { return leaf != nullptr; }
        [[nodiscard]] ByteView key(KeyBuffer& buffer) const { return leaf->keys.key(slot, buffer); }
        [[nodiscard]] StatePlaceInLog place() const;
        [[nodiscard]] Cursor next() const;
        [[nodiscard]] Cursor previous() const;
    };
    // A key and its neighbours.
    struct Around {
        Cursor below;
        Cursor at;
        Cursor above;
    };

    [[nodiscard]] std::optional<StatePlaceInLog> find(ByteView key) const;
    [[nodiscard]] Around around(ByteView key) const;
    // Inserts the key or moves it.
    void set(ByteView key, StatePlaceInLog place);
    // Removes the key, if it is there.
    void erase(ByteView key);
    // The key that stands `steps` (at least 1) places below `key`, or the smallest; nothing when none is below.
    [[nodiscard]] std::optional<Bytes> before_by(ByteView key, std::uint64_t steps) const;

    [[nodiscard]] std::uint64_t size() const { return size_; }
    [[nodiscard]] std::uint64_t memory_bytes() const { return root_->memory_bytes(); }

    // Calls visit(key, place) for up to `limit` keys from `from` on (inclusive), in order; returns
    // how many. The key's bytes last only for the call.
    template <typename Visit>
    std::size_t visit_from(ByteView from, std::size_t limit, Visit visit) const {
        const Around start = around(from);
        KeyBuffer buffer;
        std::size_t count = 0;
        for (Cursor at = start.at ? start.at : start.above; count < limit && at; at = at.next()) {
            visit(at.key(buffer), at.place());
            ++count;
        }
        return count;
    }

  private:
    using PackedPlace = std::array<std::uint32_t, 3>;

    // A leaf has a place for each key. A branch has a key between each two children, where the right one's range begins.
    // Only the root may be empty.
    struct Node {
        SortedKeys keys;
        std::vector<PackedPlace> places;
        std::vector<std::unique_ptr<Node>> children;
        Node* previous = nullptr;  // among the leaves
        Node* next = nullptr;

        [[nodiscard]] bool is_leaf() const { return children.empty(); }
        [[nodiscard]] std::size_t child_for(ByteView key) const;
        [[nodiscard]] std::uint64_t memory_bytes() const;
        void split_towards(ByteView key);
        void split_child(std::size_t number);
        // Whether it removed a node.
        bool shrink_towards(ByteView key);
        void remove_child(std::size_t number);
    };
    struct Found {
        Node* leaf = nullptr;  // whose range holds the key
        std::size_t slot = 0;
        bool exact = false;
    };

    [[nodiscard]] Found seek(ByteView key) const;

    std::unique_ptr<Node> root_ = std::make_unique<Node>();
    std::uint64_t size_ = 0;
    mutable std::array<std::atomic<Node*>, 1'024> last_leaves_{};  // by a key's first bytes
};

}  // namespace sanquan
