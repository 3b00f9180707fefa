// Arithmetic modulo p = 2^255 - 19, for the tables of ed25519_table.h (D15). Any thread may call it.
//
// SECURITY: use it for public data only, because its running time may depend on its input.
// Two types carry the bounds of the limbs, so an expression that compiles cannot overflow.
#pragma once

#include <array>
#include <cstdint>
#include <optional>

namespace sanquan::ed25519 {

using Octets = std::array<std::uint8_t, 32>;  // a little-endian number

constexpr unsigned kLimbBits = 51;
constexpr std::uint64_t kLimbMask = (std::uint64_t{1} << kLimbBits) - 1;

// The sum of limbs[i] * 2^(51 i), with each limb below 2^54. It can only be multiplied.
struct Factor {
    std::array<std::uint64_t, 5> limbs{};
};

// A factor with each limb below 2^52, which leaves room for one addition or subtraction.
struct Element : Factor {};

constexpr Element element(std::uint32_t value) { return {{{value, 0, 0, 0, 0}}}; }

inline Factor operator+(const Element& left, const Element& right) {
    const auto& a = left.limbs;
    const auto& b = right.limbs;
    return {{a[0] + b[0], a[1] + b[1], a[2] + b[2], a[3] + b[3], a[4] + b[4]}};
}

// Adds 4p first, so that no limb falls below zero.
inline Factor operator-(const Element& left, const Element& right) {
    constexpr std::uint64_t kLowest = 4 * (kLimbMask - 18);
    constexpr std::uint64_t kOther = 4 * kLimbMask;
    const auto& a = left.limbs;
    const auto& b = right.limbs;
    return {{a[0] + kLowest - b[0], a[1] + kOther - b[1], a[2] + kOther - b[2],
             a[3] + kOther - b[3], a[4] + kOther - b[4]}};
}

Element operator*(const Factor& left, const Factor& right);
Element square(const Factor& value);
// The same number with smaller limbs.
Element reduce(const Factor& value);
// 1 / value; zero for zero.
Element invert(const Factor& value);
// One of the two roots, or nothing when `value` is not a square.
std::optional<Element> square_root(const Element& value);

// Reads the lower 255 bits.
Element decode_element(const Octets& octets);
// The canonical form, which is below p.
Octets encode(const Factor& value);

}  // namespace sanquan::ed25519
