#include "ledger/crypto/ed25519_field.h"

#include <cstddef>

namespace sanquan::ed25519 {
namespace {

__extension__ using Wide = unsigned __int128;

Wide times(std::uint64_t a, std::uint64_t b) { return Wide{a} * b; }
std::uint64_t low(Wide column) { return static_cast<std::uint64_t>(column) & kLimbMask; }
std::uint64_t high(Wide column) { return static_cast<std::uint64_t>(column >> kLimbBits); }
std::uint64_t high(std::uint64_t limb) { return limb >> kLimbBits; }

// Moves each column's excess into the next, twice; the last wraps round, since 2^255 = 19.
// The columns of a product stay below 77 * 2^108 and the last below 5 * 2^108, so 64 bits suffice.
[[gnu::always_inline]] inline Element carry(Wide c0, Wide c1, Wide c2, Wide c3, Wide c4) {
    const std::uint64_t r0 = low(c0) + 19 * high(c4);
    const std::uint64_t r1 = low(c1) + high(c0);
    const std::uint64_t r2 = low(c2) + high(c1);
    const std::uint64_t r3 = low(c3) + high(c2);
    const std::uint64_t r4 = low(c4) + high(c3);
    return {{{low(r0) + 19 * high(r4), low(r1) + high(r0), low(r2) + high(r1), low(r3) + high(r2),
              low(r4) + high(r3)}}};
}

// value^(2^count). Flattened, so that the limbs stay in registers.
[[gnu::flatten]] Element square_times(Element value, unsigned count) {
    for (unsigned i = 0; i < count; ++i) {
        value = square(value);
    }
    return value;
}

// value^(2^250 - 1), with which every exponent in this file begins. onesN is value^(2^N - 1).
Element power_of_250_ones(const Factor& value) {
    const Element ones2 = square(value) * value;
    const Element ones5 = square(square_times(ones2, 2) * ones2) * value;
    const Element ones10 = square_times(ones5, 5) * ones5;
    const Element ones25 = square_times(square_times(ones10, 10) * ones10, 5) * ones5;
    const Element ones50 = square_times(ones25, 25) * ones25;
    const Element ones100 = square_times(ones50, 50) * ones50;
    return square_times(square_times(ones100, 100) * ones100, 50) * ones50;
}

}  // namespace

Element operator*(const Factor& left, const Factor& right) {
    const auto& [a0, a1, a2, a3, a4] = left.limbs;
    const auto& [b0, b1, b2, b3, b4] = right.limbs;
    // The limbs as they count in a term that wraps round.
    const std::uint64_t w1 = 19 * b1;
    const std::uint64_t w2 = 19 * b2;
    const std::uint64_t w3 = 19 * b3;
    const std::uint64_t w4 = 19 * b4;
    return carry(times(a0, b0) + times(a1, w4) + times(a2, w3) + times(a3, w2) + times(a4, w1),
                 times(a0, b1) + times(a1, b0) + times(a2, w4) + times(a3, w3) + times(a4, w2),
                 times(a0, b2) + times(a1, b1) + times(a2, b0) + times(a3, w4) + times(a4, w3),
                 times(a0, b3) + times(a1, b2) + times(a2, b1) + times(a3, b0) + times(a4, w4),
                 times(a0, b4) + times(a1, b3) + times(a2, b2) + times(a3, b1) + times(a4, b0));
}

Element square(const Factor& value) {
    const auto& [a0, a1, a2, a3, a4] = value.limbs;
    const std::uint64_t w3 = 19 * a3;
    const std::uint64_t w4 = 19 * a4;
    return carry(times(a0, a0) + times(2 * a1, w4) + times(2 * a2, w3),
                 times(2 * a0, a1) + times(2 * a2, w4) + times(a3, w3),
                 times(2 * a0, a2) + times(a1, a1) + times(2 * a3, w4),
                 times(2 * a0, a3) + times(2 * a1, a2) + times(a4, w4),
                 times(2 * a0, a4) + times(2 * a1, a3) + times(a2, a2));
}

Element reduce(const Factor& value) {
    const auto& [a0, a1, a2, a3, a4] = value.limbs;
    return carry(a0, a1, a2, a3, a4);
}

// Fermat's exponent is p - 2 = (2^250 - 1) * 32 + 11.
Element invert(const Factor& value) {
    const Element second = square(value);
    return square_times(power_of_250_ones(value), 5) * square_times(second, 2) * second * value;
}

// RFC 8032, 5.1.1: the root is value^((p + 3) / 8), or that times 2^((p - 1) / 4).
std::optional<Element> square_root(const Element& value) {
    const Element first = square_times(power_of_250_ones(value), 2) * square(value);
    const Element root_of_minus_one = square_times(power_of_250_ones(element(2)), 3) * element(8);
    for (const Element& root : {first, first * root_of_minus_one}) {
        if (encode(square(root)) == encode(value)) {
            return root;
        }
    }
    return std::nullopt;
}

Element decode_element(const Octets& octets) {
    Element value;
    for (unsigned bit = 0; bit < 255; ++bit) {
        const std::uint64_t octet = octets[bit / 8];
        value.limbs[bit / kLimbBits] |= ((octet >> (bit % 8)) & 1U) << (bit % kLimbBits);
    }
    return value;
}

Octets encode(const Factor& value) {
    const auto limbs = reduce(value).limbs;
    // The number is now below 2p, and it is at least p exactly when adding 19 reaches 2^255.
    std::uint64_t excess = 19;
    for (const std::uint64_t limb : limbs) {
        excess = (limb + excess) >> kLimbBits;
    }
    // Adding 19 and dropping bit 255 subtracts p.
    std::uint64_t pending = 19 * excess;
    unsigned pending_bits = 0;
    Octets octets{};
    std::size_t written = 0;
    for (const std::uint64_t limb : limbs) {
        pending += limb << pending_bits;
        for (pending_bits += kLimbBits; pending_bits >= 8; pending_bits -= 8) {
            octets[written++] = static_cast<std::uint8_t>(pending);
            pending >>= 8U;
        }
    }
    octets.back() = static_cast<std::uint8_t>(pending & 0x7fU);
    return octets;
}

}  // namespace sanquan::ed25519
