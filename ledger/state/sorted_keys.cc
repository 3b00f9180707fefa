#include "ledger/state/sorted_keys.h"

#include <algorithm>

#include "ledger/base/assert.h"

namespace sanquan {
namespace {

constexpr std::size_t kKeyHeadBytes = 4;
constexpr std::size_t kHexTailBytesMin = 16;
constexpr ByteView kTailDigits = "0123456789abcdef";

std::uint32_t head_of(ByteView rest) {
    const auto octet = [&](std::size_t at) -> std::uint32_t {
        return at < rest.size() ? static_cast<std::uint8_t>(rest[at]) : 0U;
    };
    return octet(0) << 24U | octet(1) << 16U | octet(2) << 8U | octet(3);
}

ByteView tail_of(ByteView rest) { return rest.substr(std::min(rest.size(), kKeyHeadBytes)); }

// Digits and letters alternate at random, so a branch between them would be slow.
unsigned nibble_of(char digit) {
    const unsigned octet = static_cast<std::uint8_t>(digit);
    return (octet + 9 * (octet >> 6U)) & 15U;
}

bool is_hex_tail(ByteView tail) {
    return tail.size() >= kHexTailBytesMin &&
           std::ranges::all_of(tail, [](char c) { return kTailDigits[nibble_of(c)] == c; });
}

void unpack_digits(ByteView packed, std::size_t digits, char* out) {
    for (std::size_t i = 0; i < digits / 2; ++i) {
        const unsigned octet = static_cast<std::uint8_t>(packed[i]);
        out[2 * i] = kTailDigits[octet >> 4U];
        out[2 * i + 1] = kTailDigits[octet & 15U];
    }
    out[digits - 1] = kTailDigits[static_cast<std::uint8_t>(packed.back()) & 15U];
}

// An odd last digit is stored twice.
ByteView pack_digits(ByteView digits, KeyBuffer& out) {
    for (std::size_t i = 0; i < digits.size(); i += 2) {
        const char second = digits[std::min(i + 1, digits.size() - 1)];
        out[i / 2] = static_cast<char>(nibble_of(digits[i]) << 4U | nibble_of(second));
    }
    return {out.data(), (digits.size() + 1) / 2};
}

}  // namespace

ByteView shared_prefix(ByteView left, ByteView right) {
    return {left.begin(), std::ranges::mismatch(left, right).in1};
}

ByteView SortedKeys::stored_tail(Slot slot) const {
    const std::size_t length = std::max<std::size_t>(slot.length, kKeyHeadBytes) - kKeyHeadBytes;
    return {bytes_.data() + slot.tail_at, slot.is_hex ? (length + 1) / 2 : length};
}

int SortedKeys::compare_tail(Slot slot, ByteView rest) const {
    if (slot.length <= kKeyHeadBytes) {
        return slot.length < rest.size() ? -1 : static_cast<int>(slot.length - rest.size());
    }
    if (!slot.is_hex) {
        return stored_tail(slot).compare(tail_of(rest));
    }
    KeyBuffer digits;
    unpack_digits(stored_tail(slot), slot.length - kKeyHeadBytes, digits.data());
    return ByteView(digits.data(), slot.length - kKeyHeadBytes).compare(tail_of(rest));
}

void SortedKeys::prefetch() const {
    constexpr std::size_t kSlotsPerCacheLine = 64 / sizeof(Slot);
    __builtin_prefetch(bytes_.data());
    for (std::size_t slot = 0; slot < slots_.size(); slot += kSlotsPerCacheLine) {
        __builtin_prefetch(slots_.data() + slot);
    }
}

SortedKeys::Found SortedKeys::search(ByteView wanted) const {
    if (const int order = wanted.substr(0, prefix_bytes_).compare(prefix()); order != 0) {
        return {order < 0 ? 0 : size(), false};
    }
    const ByteView rest = wanted.substr(prefix_bytes_);
    const std::uint32_t head = head_of(rest);
    std::size_t low = 0;
    for (std::size_t high = size(); low < high;) {
        const std::size_t middle = (low + high) / 2;
        const Slot slot = slots_[middle];
        bool is_below = slot.head < head;
        if (slot.head == head) {
            const int order = compare_tail(slot, rest);
            if (order == 0) {
                return {middle, true};
            }
            is_below = order < 0;
        }
        low = is_below ? middle + 1 : low;
        high = is_below ? high : middle;
    }
    return {low, false};
}

ByteView SortedKeys::key(std::size_t slot, KeyBuffer& buffer) const {
    const Slot packed = slots_[slot];
    char* out = std::ranges::copy(prefix(), buffer.data()).out;
    for (std::size_t i = 0; i < kKeyHeadBytes && i < packed.length; ++i) {
        *out++ = static_cast<char>(packed.head >> (24 - 8 * i));
    }
    if (packed.is_hex) {
        unpack_digits(stored_tail(packed), packed.length - kKeyHeadBytes, out);
    } else {
        std::ranges::copy(stored_tail(packed), out);
    }
    return {buffer.data(), prefix_bytes_ + packed.length};
}

SortedKeys::Slot SortedKeys::pack(ByteView rest) {
    SANQUAN_ASSERT(bytes_.size() <= UINT16_MAX);
    const Slot slot{head_of(rest), static_cast<std::uint16_t>(bytes_.size()),
                    static_cast<std::uint8_t>(rest.size()), is_hex_tail(tail_of(rest))};
    KeyBuffer buffer;
    const ByteView tail = slot.is_hex ? pack_digits(tail_of(rest), buffer) : tail_of(rest);
    reserve_tightly(bytes_, tail.size());
    bytes_.insert(bytes_.end(), tail.begin(), tail.end());
    return slot;
}

SortedKeys SortedKeys::repack(std::size_t begin, std::size_t end, ByteView shared) const {
    SortedKeys packed;
    packed.slots_.reserve(end - begin);
    packed.bytes_.reserve(bytes_.size());
    packed.bytes_.assign(shared.begin(), shared.end());
    packed.prefix_bytes_ = shared.size();
    KeyBuffer buffer;
    for (std::size_t slot = begin; slot < end; ++slot) {
        packed.slots_.push_back(packed.pack(key(slot, buffer).substr(shared.size())));
    }
    packed.bytes_.shrink_to_fit();
    return packed;
}

SortedKeys SortedKeys::slice(std::size_t begin, std::size_t end) const {
    KeyBuffer first;
    KeyBuffer last;
    return repack(begin, end, shared_prefix(key(begin, first), key(end - 1, last)));
}

void SortedKeys::insert(std::size_t slot, ByteView new_key) {
    SANQUAN_ASSERT(new_key.size() <= limits::kStateKeyBytesMax);
    if (!new_key.starts_with(prefix())) {
        *this = repack(0, size(), shared_prefix(new_key, prefix()));
    }
    reserve_tightly(slots_, 1);
    slots_.insert(slots_.begin() + static_cast<std::ptrdiff_t>(slot),
                  pack(new_key.substr(prefix_bytes_)));
}

void SortedKeys::erase(std::size_t slot) {
    const std::uint16_t at = slots_[slot].tail_at;
    const std::ptrdiff_t freed = std::ssize(stored_tail(slots_[slot]));
    bytes_.erase(bytes_.begin() + at, bytes_.begin() + at + freed);
    slots_.erase(slots_.begin() + static_cast<std::ptrdiff_t>(slot));
    for (Slot& other : slots_) {
        other.tail_at =
            static_cast<std::uint16_t>(other.tail_at - (other.tail_at > at ? freed : 0));
    }
    if (bytes_.size() < bytes_.capacity() / 2) {
        bytes_.shrink_to_fit();
    }
}

std::size_t SortedKeys::heap_bytes() const {
    return slots_.capacity() * sizeof(Slot) + bytes_.capacity();
}

}  // namespace sanquan
