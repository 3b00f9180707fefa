// Goal: a table never changes a verdict. Method: compare the field with big integers at the bounds
// of its limbs, products with doubling and adding, and verdicts with Crypto++ on seeded signatures:
// honest, damaged, of mixed order, of small order and non-canonical.
#include "ledger/crypto/ed25519_table.h"

#include <cryptopp/integer.h>
#include <openssl/sha.h>

#include <algorithm>
#include <array>
#include <random>
#include <string>
#include <vector>

#include "ledger/crypto/ed25519.h"
#include "tests/support/catch.h"

namespace sanquan::ed25519 {
namespace {

using CryptoPP::Integer;
using Dice = std::mt19937_64;

template <std::size_t Size>
Integer integer_of(const std::array<std::uint8_t, Size>& octets) {
    return {octets.data(), Size, Integer::UNSIGNED, CryptoPP::LITTLE_ENDIAN_ORDER};
}

Integer integer_of(const Factor& value) {
    Integer sum;
    for (std::size_t i = 0; i < value.limbs.size(); ++i) {
        sum += Integer(Integer::POSITIVE, value.limbs[i]) << (kLimbBits * i);
    }
    return sum;
}

Octets octets_of(const Integer& value) {
    Octets octets{};
    for (std::size_t i = 0; i < octets.size(); ++i) {
        octets[i] = value.GetByte(i);
    }
    return octets;
}

Bytes bytes_of(const Octets& octets) { return Bytes(as_view(octets.data(), octets.size())); }
Integer prime() { return Integer::Power2(255) - 19; }
Integer order() { return integer_of(kEd25519Order); }

Octets draw_octets(Dice& dice) {
    Octets octets{};
    std::generate(octets.begin(), octets.end(), [&] { return static_cast<std::uint8_t>(dice()); });
    return octets;
}

Integer draw_scalar(Dice& dice) { return integer_of(draw_octets(dice)) % order(); }

// Limbs below 2^bits, most of them at a bound. Runs of equal limbs make the longest carries.
Factor draw_factor(Dice& dice, unsigned bits) {
    const std::uint64_t top = (std::uint64_t{1} << bits) - 1;
    const std::array<std::uint64_t, 8> choices{
        0, 1, kLimbMask - 19, kLimbMask - 18, kLimbMask, kLimbMask + 1, top, dice() & top};
    const std::uint64_t usual = choices[dice() % choices.size()];
    Factor value;
    for (std::uint64_t& limb : value.limbs) {
        limb = dice() % 3 == 0 ? choices[dice() % choices.size()] : usual;
    }
    return value;
}

bool holds(const Factor& value, const Integer& expected, unsigned bits) {
    return std::ranges::max(value.limbs) >> bits == 0 &&
           encode(value) == octets_of(expected % prime());
}

Point double_and_add(const Integer& scalar, const Point& point) {
    Point sum;
    for (unsigned bit = scalar.BitCount(); bit-- > 0;) {
        sum = scalar.GetBit(bit) ? sum + sum + point : sum + sum;
    }
    return sum;
}

// Entry i is i times a point of order 8.
std::array<Point, 8> torsion_points() {
    std::array<Point, 8> points{};
    for (std::uint8_t y = 2; y < 50 && encode(points[4]) == encode(Point{}); ++y) {
        const Point step = double_and_add(order(), decode_point({y}).value_or(Point{}));
        for (std::size_t i = 1; i < points.size(); ++i) {
            points[i] = points[i - 1] + step;
        }
    }
    REQUIRE(encode(points[4]) != encode(Point{}));
    return points;
}

// The points of small order and every y from p upwards, each with both signs.
std::vector<Bytes> forbidden_encodings() {
    std::vector<Bytes> encodings;
    const auto add = [&](Octets octets) {
        encodings.push_back(bytes_of(octets));
        octets.back() ^= 0x80U;
        encodings.push_back(bytes_of(octets));
    };
    for (const Point& point : torsion_points()) {
        add(encode(point));
    }
    for (long excess = 0; excess < 19; ++excess) {
        add(octets_of(prime() + excess));
    }
    return encodings;
}

Integer challenge_of(const Bytes& r, const Bytes& key, const Bytes& message) {
    const Bytes input = r + key + message;
    std::array<std::uint8_t, 64> digest{};
    SHA512(as_octets(input), input.size(), digest.data());
    return integer_of(digest) % order();
}

// Checks one key's signatures with and without a table, and requires the same answer.
struct BothPaths {
    Bytes key;
    Ed25519Table table{key};

    [[nodiscard]] bool accept(const Bytes& message, const Bytes& signature) const {
        CAPTURE(to_hex(key), to_hex(message), to_hex(signature));
        const Status expected = ed25519_verify(key, message, signature);
        const Status found = table.verify(message, signature);
        REQUIRE(found.has_value() == expected.has_value());
        if (!found) {
            REQUIRE(found.error().code == expected.error().code);
            REQUIRE(found.error().context == expected.error().context);
        }
        return found.has_value();
    }
};

TEST_CASE("the field agrees with big integers at the bounds of its limbs", "[crypto][ed25519]") {
    Dice dice(1);
    for (int i = 0; i < 10'000; ++i) {
        const Factor a = draw_factor(dice, 54);
        const Factor b = draw_factor(dice, 54);
        const Element c{draw_factor(dice, 52)};
        const Element d{draw_factor(dice, 52)};
        CAPTURE(i);
        REQUIRE(holds(a, integer_of(a), 54));
        REQUIRE(holds(reduce(a), integer_of(a), 52));
        REQUIRE(holds(a * b, integer_of(a) * integer_of(b), 52));
        REQUIRE(holds(square(a), integer_of(a).Squared(), 52));
        REQUIRE(holds(c + d, integer_of(c) + integer_of(d), 54));
        REQUIRE(holds(c - d, integer_of(c) - integer_of(d), 54));
    }
    for (long offset = -20; offset < 19; ++offset) {
        REQUIRE(holds(decode_element(octets_of(prime() + offset)), offset, 52));
    }
}

TEST_CASE("inverses and roots agree with big integers", "[crypto][ed25519]") {
    Dice dice(2);
    for (int i = 0; i < 200; ++i) {
        const Factor a = draw_factor(dice, 54);
        const Integer value = integer_of(a) % prime();
        CAPTURE(i);
        REQUIRE(holds(invert(a), a_exp_b_mod_c(value, prime() - 2, prime()), 52));
        const bool is_square = a_exp_b_mod_c(value, prime() >> 1, prime()) <= Integer::One();
        const auto root = square_root(reduce(a));
        REQUIRE(root.has_value() == is_square);
        REQUIRE((!root || holds(square(*root), value, 52)));
    }
}

TEST_CASE("multiples are right for every digit in every place", "[crypto][ed25519]") {
    const Point point = base_point() + torsion_points()[1];
    for (unsigned bits = 4; bits <= 8; ++bits) {
        const Multiples multiples(point, bits);
        const Integer ones = Integer::Power2(64 * bits) / (Integer::Power2(bits) - 1);
        for (long digit = 0; digit < (1L << bits); ++digit) {
            const Integer scalar = ones * digit % Integer::Power2(253);
            CAPTURE(bits, digit);
            REQUIRE(encode(multiples.add_product({}, octets_of(scalar))) ==
                    encode(double_and_add(scalar, point)));
        }
    }
}

TEST_CASE("a table accepts honest signatures and refuses damaged ones", "[crypto][ed25519]") {
    Dice dice(3);
    for (std::size_t signer = 0; signer < 16; ++signer) {
        const Bytes seed = bytes_of(draw_octets(dice));
        const BothPaths paths{ed25519_public_key(seed)};
        for (std::size_t bit = signer; bit < 512; bit += 16) {
            const Bytes message(bit, 'm');
            Bytes signature = ed25519_sign(seed, paths.key, message);
            CHECK(paths.accept(message, signature));
            CHECK_FALSE(paths.accept(message + 'm', signature));
            CHECK_FALSE(paths.accept(message, signature + '\0'));
            CHECK_FALSE(paths.accept(message, signature.substr(0, bit / 8)));
            signature[bit / 8] = static_cast<char>(signature[bit / 8] ^ (1 << (bit % 8)));
            CHECK_FALSE(paths.accept(message, signature));
        }
    }
}

TEST_CASE("a table accepts mixed orders only when the torsion cancels", "[crypto][ed25519]") {
    Dice dice(4);
    const auto torsion = torsion_points();
    for (std::size_t in_key = 0; in_key < 8; ++in_key) {
        const Integer secret = draw_scalar(dice);
        const BothPaths paths{
            bytes_of(encode(double_and_add(secret, base_point()) + torsion[in_key]))};
        int accepted = 0;
        for (std::size_t in_r = 0; in_r < 8; ++in_r) {
            const Integer nonce = draw_scalar(dice);
            const Bytes r = bytes_of(encode(double_and_add(nonce, base_point()) + torsion[in_r]));
            for (int i = 0; i < 24; ++i) {
                const Bytes message = std::to_string(i);
                const Integer h = challenge_of(r, paths.key, message);
                const Integer s = (nonce + h * secret) % order();
                const bool cancels = (in_r + h.GetByte(0) * in_key) % 8 == 0;
                CHECK(paths.accept(message, r + bytes_of(octets_of(s))) == cancels);
                CHECK_FALSE(paths.accept(message, r + bytes_of(octets_of(s + order()))));
                accepted += cancels ? 1 : 0;
            }
        }
        CHECK(accepted > 0);
    }
}

TEST_CASE("a table refuses small orders and non-canonical encodings", "[crypto][ed25519]") {
    Dice dice(5);
    const Integer secret = draw_scalar(dice);
    const Point point = double_and_add(secret, base_point());
    const BothPaths mixed{bytes_of(encode(point + torsion_points()[1]))};
    const Bytes keyless = bytes_of(encode(point)) + bytes_of(octets_of(secret));
    for (const Bytes& encoding : forbidden_encodings()) {
        const BothPaths forbidden{encoding};
        // With a point of small order, the bare equation holds for at least one message in eight.
        for (int i = 0; i < 24; ++i) {
            const Bytes message = std::to_string(i);
            const Integer s = challenge_of(encoding, mixed.key, message) * secret % order();
            CHECK_FALSE(mixed.accept(message, encoding + bytes_of(octets_of(s))));
            CHECK_FALSE(forbidden.accept(message, keyless));
        }
    }
    // About half of all encodings are off the curve.
    for (int i = 0; i < 16; ++i) {
        CHECK_FALSE(BothPaths{bytes_of(draw_octets(dice))}.accept("message", keyless));
    }
    CHECK_FALSE(BothPaths{"short"}.accept("message", keyless));
}

}  // namespace
}  // namespace sanquan::ed25519
