#include "ledger/crypto/ed25519_point.h"

#include <array>
#include <cstddef>
#include <cstdint>

#include "ledger/base/assert.h"

namespace sanquan::ed25519 {
namespace {

constexpr unsigned kScalarBits = 253;
constexpr unsigned kDigitBitsMin = 4;
constexpr unsigned kPlacesMax = kScalarBits / kDigitBitsMin + 1;

const Element& curve_d() {
    static const Element d = (element(0) - element(121'665)) * invert(element(121'666));
    return d;
}

// The last step of an addition, with the letters of RFC 8032, 5.1.4.
Point combine(const Factor& e, const Factor& f, const Factor& g, const Factor& h) {
    return {e * f, g * h, f * g, e * h};
}

// 1 / (2 z) of every point, for the price of one inversion. No point has z = 0.
std::vector<Element> half_inverses(const std::vector<Point>& points) {
    std::vector<Element> inverses;
    inverses.reserve(points.size());
    Element product = element(1);
    for (const Point& point : points) {
        inverses.push_back(product);
        product = product * point.z;
    }
    Element inverse = invert(product + product);
    for (std::size_t i = points.size(); i-- > 0;) {
        inverses[i] = inverses[i] * inverse;
        inverse = inverse * points[i].z;
    }
    return inverses;
}

// At most 8 bits of `scalar`, beginning at bit `first`.
unsigned bits_at(const Octets& scalar, unsigned first, unsigned count) {
    const std::size_t at = first / 8;
    const unsigned next = at + 1 < scalar.size() ? scalar[at + 1] : 0U;
    return (((next << 8U) | scalar[at]) >> (first % 8)) & ((1U << count) - 1);
}

}  // namespace

Point base_point() { return decode_point(encode(element(4) * invert(element(5)))).value(); }

Point operator+(const Point& left, const Point& right) {
    const Element a = (left.y - left.x) * (right.y - right.x);
    const Element b = (left.y + left.x) * (right.y + right.x);
    const Element c = (left.t + left.t) * right.t * curve_d();
    const Element d = (left.z + left.z) * right.z;
    return combine(b - a, d - c, d + c, b + a);
}

Point operator-(const Point& point) {
    return {reduce(element(0) - point.x), point.y, point.z, reduce(element(0) - point.t)};
}

std::optional<Point> decode_point(const Octets& octets) {
    const Element one = element(1);
    const Element y = decode_element(octets);
    const auto x = square_root((square(y) - one) * invert(curve_d() * square(y) + one));
    if (!x) {
        return std::nullopt;
    }
    const Point first{*x, y, one, *x * y};
    for (const Point& point : {first, -first}) {
        if (encode(point) == octets) {
            return point;
        }
    }
    return std::nullopt;
}

Octets encode(const Point& point) {
    const Element inverse = invert(point.z);
    Octets octets = encode(point.y * inverse);
    octets.back() |= static_cast<std::uint8_t>((encode(point.x * inverse).front() & 1U) << 7U);
    return octets;
}

Multiples::Multiples(const Point& point, unsigned digit_bits)
    : digit_bits_(digit_bits),
      digit_max_(1U << (digit_bits - 1)),
      places_(kScalarBits / digit_bits + 1) {  // a spare bit takes the last carry
    SANQUAN_ASSERT(digit_bits >= kDigitBitsMin && digit_bits <= 8);
    std::vector<Point> points;
    points.reserve(places_ * digit_max_);
    for (unsigned place = 0; place < places_; ++place) {
        const Point unit = place == 0 ? point : points.back() + points.back();
        points.push_back(unit);
        for (unsigned digit = 2; digit <= digit_max_; ++digit) {
            points.push_back(points.back() + unit);
        }
    }
    const std::vector<Element> halves = half_inverses(points);
    entries_.reserve(points.size());
    for (std::size_t i = 0; i < points.size(); ++i) {
        const Point& p = points[i];
        entries_.push_back({(p.y + p.x) * halves[i], (p.y - p.x) * halves[i],
                            (p.t + p.t) * halves[i] * curve_d()});
    }
}

Point Multiples::add_product(Point sum, const Octets& scalar) const {
    SANQUAN_ASSERT(scalar.back() < (1U << (kScalarBits % 8)));
    struct Term {
        const Entry* entry = nullptr;  // none for the digit 0
        bool negative = false;
    };
    // A busy node rarely has the entries in its cache, so ask for all before adding the first.
    std::array<Term, kPlacesMax> terms{};
    bool borrowed = false;
    for (unsigned place = 0; place < places_; ++place) {
        const unsigned value =
            bits_at(scalar, place * digit_bits_, digit_bits_) + (borrowed ? 1U : 0U);
        borrowed = value > digit_max_;
        if (const unsigned digit = borrowed ? 2 * digit_max_ - value : value; digit != 0) {
            const Entry& entry = entries_[place * digit_max_ + digit - 1];
            __builtin_prefetch(&entry.half_sum);
            __builtin_prefetch(&entry.product);
            terms[place] = {&entry, borrowed};
        }
    }
    for (const auto& [entry, negative] : terms) {
        if (entry == nullptr) {
            continue;
        }
        // This is operator+ with a, b, c and d halved. Negation swaps the halves and negates c.
        const Element a = (sum.y - sum.x) * (negative ? entry->half_sum : entry->half_difference);
        const Element b = (sum.y + sum.x) * (negative ? entry->half_difference : entry->half_sum);
        const Element c = sum.t * entry->product;
        const Factor less = sum.z - c;
        const Factor more = sum.z + c;
        sum = combine(b - a, negative ? more : less, negative ? less : more, b + a);
    }
    return sum;
}

}  // namespace sanquan::ed25519
