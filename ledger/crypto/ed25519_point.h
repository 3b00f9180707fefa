// Points of the curve -x^2 + y^2 = 1 + d x^2 y^2, and their precomputed multiples (D15).
//
// The addition law is complete: it holds for equal points and for points of any order.
// SECURITY: use it for public data only. Any thread may call it.
#pragma once

#include <optional>
#include <vector>

#include "ledger/crypto/ed25519_field.h"

namespace sanquan::ed25519 {

// The point (x / z, y / z), with t = x y / z (RFC 8032, 5.1.4). The default is the neutral point.
struct Point {
    Element x = element(0);
    Element y = element(1);
    Element z = element(1);
    Element t = element(0);
};

// The generator B.
Point base_point();
Point operator+(const Point& left, const Point& right);
Point operator-(const Point& point);

// Nothing unless `octets` are the canonical encoding of a point (RFC 8032, 5.1.3).
std::optional<Point> decode_point(const Octets& octets);
Octets encode(const Point& point);

// Holds every digit times every place value of a point, so a product takes one addition per digit.
class Multiples {
  public:
    // `digit_bits` is 4 to 8. Each further bit nearly doubles the memory.
    Multiples(const Point& point, unsigned digit_bits);

    // sum + scalar * point, for a scalar below 2^253.
    [[nodiscard]] Point add_product(Point sum, const Octets& scalar) const;

  private:
    // A point in the form that is cheapest to add. It fills two cache lines.
    struct alignas(64) Entry {
        Element half_sum;         // (y + x) / 2
        Element half_difference;  // (y - x) / 2
        Element product;          // d x y
    };

    unsigned digit_bits_;
    unsigned digit_max_;  // digits are signed, which halves the entries
    unsigned places_;
    std::vector<Entry> entries_;  // by place, then by digit from 1
};

}  // namespace sanquan::ed25519
