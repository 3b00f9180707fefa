#include "ledger/state/state_index.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "ledger/base/assert.h"
#include "ledger/state/spread.h"

namespace sanquan {
namespace {

constexpr std::size_t kNodeKeysMax = 127;
// A leaf with fewer keys joins its neighbour when both fit well.
constexpr std::size_t kMergeBelow = 32;
// So many bytes tell most tables apart.
constexpr std::size_t kTableBytes = 8;

std::array<std::uint32_t, 3> pack(StatePlaceInLog place) {
    SANQUAN_ASSERT(place.fits_index());
    return {static_cast<std::uint32_t>(place.position), static_cast<std::uint32_t>(place.offset),
            static_cast<std::uint32_t>(place.offset >> 32U << 8U | place.position >> 32U)};
}

template <typename Item>
auto nth(std::vector<Item>& items, std::size_t number) {
    return items.begin() + static_cast<std::ptrdiff_t>(number);
}

template <typename Item>
std::vector<Item> cut_from(std::vector<Item>& items, std::size_t number) {
    std::vector<Item> rest(std::make_move_iterator(nth(items, number)),
                           std::make_move_iterator(items.end()));
    items.resize(number);
    items.shrink_to_fit();
    return rest;
}

}  // namespace

StatePlaceInLog StateIndex::Cursor::place() const {
    const auto [position, offset, high] = leaf->places[slot];
    return {std::uint64_t{high & 0xFFU} << 32U | position,
            std::uint64_t{high >> 8U} << 32U | offset};
}

StateIndex::Cursor StateIndex::Cursor::next() const {
    return slot + 1 < leaf->keys.size() ? Cursor{leaf, slot + 1} : Cursor{leaf->next, 0};
}

StateIndex::Cursor StateIndex::Cursor::previous() const {
    if (slot > 0) {
        return {leaf, slot - 1};
    }
    const Node* left = leaf->previous;
    return left == nullptr ? Cursor{} : Cursor{left, left->keys.size() - 1};
}

std::size_t StateIndex::Node::child_for(ByteView key) const {
    const auto [slot, exact] = keys.search(key);
    return exact ? slot + 1 : slot;
}

std::uint64_t StateIndex::Node::memory_bytes() const {
    std::uint64_t total =
        sizeof(Node) + keys.heap_bytes() + places.capacity() * sizeof(PackedPlace);
    for (const auto& child : children) {
        total += sizeof(child) + child->memory_bytes();
    }
    return total;
}

void StateIndex::Node::split_towards(ByteView key) {
    if (is_leaf()) {
        return;
    }
    const std::size_t number = child_for(key);
    children[number]->split_towards(key);
    if (children[number]->keys.size() > kNodeKeysMax) {
        split_child(number);
    }
}

void StateIndex::Node::split_child(std::size_t number) {
    Node& left = *children[number];
    auto right = std::make_unique<Node>();
    const std::size_t half = left.keys.size() / 2;
    KeyBuffer buffer;
    ByteView border = left.keys.key(half, buffer);
    if (left.is_leaf()) {
        KeyBuffer last;
        border = border.substr(0, shared_prefix(border, left.keys.key(half - 1, last)).size() + 1);
        right->keys = left.keys.slice(half, left.keys.size());
        right->places = cut_from(left.places, half);
        right->previous = &left;
        right->next = std::exchange(left.next, right.get());
        if (right->next != nullptr) {
            right->next->previous = right.get();
        }
    } else {
        right->keys = left.keys.slice(half + 1, left.keys.size());
        right->children = cut_from(left.children, half + 1);
    }
    left.keys = left.keys.slice(0, half);
    keys.insert(number, border);
    children.insert(nth(children, number + 1), std::move(right));
}

bool StateIndex::Node::shrink_towards(ByteView key) {
    if (is_leaf()) {
        return false;
    }
    const std::size_t number = child_for(key);
    Node& child = *children[number];
    const bool removed = child.shrink_towards(key);
    if (!child.is_leaf()) {
        return removed;
    }
    // A branch that lost its last child counts as an empty leaf.
    if (child.keys.size() == 0) {
        remove_child(number);
        return true;
    }
    if (number + 1 == children.size() ||
        child.keys.size() + child.next->keys.size() > kNodeKeysMax * 3 / 4) {
        return false;
    }
    KeyBuffer buffer;
    for (std::size_t slot = 0; slot < child.next->keys.size(); ++slot) {
        child.keys.insert(child.keys.size(), child.next->keys.key(slot, buffer));
        child.places.push_back(child.next->places[slot]);
    }
    remove_child(number + 1);
    return true;
}

// The child's range goes to its left sibling, if it has one.
void StateIndex::Node::remove_child(std::size_t number) {
    const Node& child = *children[number];
    if (child.previous != nullptr) {
        child.previous->next = child.next;
    }
    if (child.next != nullptr) {
        child.next->previous = child.previous;
    }
    children.erase(nth(children, number));
    if (!children.empty()) {
        keys.erase(number == 0 ? 0 : number - 1);
    }
}

StateIndex::Found StateIndex::seek(ByteView key) const {
    auto& last = last_leaves_[spread(key.substr(0, kTableBytes)) % last_leaves_.size()];
    if (Node* leaf = last.load(std::memory_order_relaxed)) {
        const auto [slot, exact] = leaf->keys.search(key);
        if (exact || (slot > 0 && (slot < leaf->keys.size() || leaf->next == nullptr))) {
            return {leaf, slot, exact};
        }
    }
    Node* node = root_.get();
    while (!node->is_leaf()) {
        node = node->children[node->child_for(key)].get();
        node->keys.prefetch();
    }
    last.store(node, std::memory_order_relaxed);
    const auto [slot, exact] = node->keys.search(key);
    return {node, slot, exact};
}

std::optional<StatePlaceInLog> StateIndex::find(ByteView key) const {
    const auto [leaf, slot, exact] = seek(key);
    return exact ? std::optional(Cursor{leaf, slot}.place()) : std::nullopt;
}

StateIndex::Around StateIndex::around(ByteView key) const {
    const auto [leaf, slot, exact] = seek(key);
    const Cursor at{leaf, slot};
    return {at.previous(), exact ? at : Cursor{},
            exact || slot == leaf->keys.size() ? at.next() : at};
}

void StateIndex::set(ByteView key, StatePlaceInLog place) {
    const auto [leaf, slot, exact] = seek(key);
    if (exact) {
        leaf->places[slot] = pack(place);
        return;
    }
    leaf->keys.insert(slot, key);
    reserve_tightly(leaf->places, 1);
    leaf->places.insert(nth(leaf->places, slot), pack(place));
    ++size_;
    if (leaf->keys.size() > kNodeKeysMax) {
        root_->split_towards(key);
    }
    if (root_->keys.size() > kNodeKeysMax) {
        auto full = std::exchange(root_, std::make_unique<Node>());
        root_->children.push_back(std::move(full));
        root_->split_child(0);
    }
}

void StateIndex::erase(ByteView key) {
    const auto [leaf, slot, exact] = seek(key);
    if (!exact) {
        return;
    }
    leaf->keys.erase(slot);
    leaf->places.erase(nth(leaf->places, slot));
    --size_;
    if (leaf->keys.size() < kMergeBelow && root_->shrink_towards(key)) {
        for (auto& last : last_leaves_) {
            last.store(nullptr, std::memory_order_relaxed);
        }
    }
}

std::optional<Bytes> StateIndex::before_by(ByteView key, std::uint64_t steps) const {
    SANQUAN_ASSERT(steps > 0);
    Cursor at = around(key).below;
    if (!at) {
        return std::nullopt;
    }
    while (steps > at.slot + 1 && at.leaf->previous != nullptr) {
        steps -= at.slot + 1;
        at = Cursor{at.leaf, 0}.previous();
    }
    at.slot -= std::min<std::uint64_t>(at.slot, steps - 1);
    KeyBuffer buffer;
    return Bytes(at.key(buffer));
}

}  // namespace sanquan
