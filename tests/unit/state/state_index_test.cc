// Goal: the packed index behaves as an ordered map, through splits, merges and removals.
// Method: seeded random operations beside a std::map, with keys that share prefixes and keys of
// extreme lengths.
#include "ledger/state/state_index.h"

#include <map>
#include <random>

#include "tests/support/catch.h"

namespace sanquan {
namespace {

Bytes hex_digits(std::uint64_t seed, std::size_t count) {
    Bytes digits;
    while (digits.size() < count) {
        seed = seed * 6364136223846793005U + 1442695040888963407U;
        digits.push_back("0123456789abcdef"[seed >> 60U]);
    }
    return digits;
}

Bytes key_at(StateIndex::Cursor cursor) {
    KeyBuffer buffer;
    return Bytes(cursor ? cursor.key(buffer) : "none");
}

Bytes random_key(std::mt19937_64& random, std::uint64_t space) {
    const std::uint64_t number = random() % space;
    Bytes key = "k/" + std::to_string(number);
    if (number % 7 == 0) {
        key.append(number % 240, '\xff');
    } else if (number % 7 == 1) {
        // Hexadecimal tails of every length that begin alike, some with a last byte that is no digit.
        key = "d/" + hex_digits(number / 700, 1 + number % 253);
        key.back() = number % 3 == 0 ? static_cast<char>(number) : key.back();
    } else if (number % 7 == 2) {
        // Zeros look like the padding of a short key.
        key = std::to_string(number / 70) + Bytes(number % 10, '\0');
    }
    return key;
}

void check_equal(const StateIndex& index, const std::map<Bytes, StatePlaceInLog>& model) {
    REQUIRE(index.size() == model.size());
    auto expected = model.begin();
    index.visit_from("", model.size() + 1, [&](ByteView key, StatePlaceInLog place) {
        REQUIRE(expected != model.end());
        REQUIRE(expected->first == key);
        REQUIRE(expected->second == place);
        ++expected;
    });
    REQUIRE(expected == model.end());
}

TEST_CASE("the index agrees with a map", "[state][index]") {
    const std::uint64_t space = GENERATE(50U, 3'000U, 60'000U);
    std::mt19937_64 random(space);
    StateIndex index;
    std::map<Bytes, StatePlaceInLog> model;
    for (std::uint64_t i = 0; i < 120'000; ++i) {
        const Bytes key = random_key(random, space);
        // Phases of growth and of shrinking, so that leaves split and join.
        if (random() % 100 < ((i / 20'000) % 2 == 0 ? 25U : 75U)) {
            index.erase(key);
            model.erase(key);
        } else {
            const StatePlaceInLog place{random() >> 24U, random() >> 8U};
            index.set(key, place);
            model[key] = place;
        }
        if (i % 5 == 0) {
            const Bytes probe = random_key(random, space);
            const auto at = model.find(probe);
            REQUIRE(index.find(probe).has_value() == (at != model.end()));
            const auto lower = model.lower_bound(probe);
            const auto upper = model.upper_bound(probe);
            const Bytes above = upper == model.end() ? "none" : upper->first;
            REQUIRE(key_at(index.around(probe).above) == above);
            const Bytes below = lower == model.begin() ? "none" : std::prev(lower)->first;
            REQUIRE(key_at(index.around(probe).below) == below);
            auto far = lower;
            const std::uint64_t steps = 1 + i % 300;
            for (std::uint64_t step = 0; step < steps && far != model.begin(); ++step) {
                --far;
            }
            const Bytes some_below = lower == model.begin() ? "none" : far->first;
            REQUIRE(index.before_by(probe, steps).value_or("none") == some_below);
        }
    }
    check_equal(index, model);
    for (const auto& [key, place] : std::map(model)) {
        index.erase(key);
    }
    CHECK(index.size() == 0);
    CHECK_FALSE(index.find("k/1").has_value());
    CHECK(key_at(index.around("").above) == "none");
}

TEST_CASE("keys in order fill leaves", "[state][index]") {
    StateIndex index;
    std::map<Bytes, StatePlaceInLog> model;
    for (std::uint64_t i = 0; i < 100'000; ++i) {
        const Bytes number = std::to_string(i);
        const Bytes key = "asset/" + Bytes(12 - number.size(), '0') + number;
        index.set(key, {i, i});
        model[key] = {i, i};
    }
    check_equal(index, model);
    CHECK(index.memory_bytes() / index.size() < 30);
}

TEST_CASE("a key that ends in a digest takes less room than its digits", "[state][index]") {
    StateIndex index;
    for (std::uint64_t i = 0; i < 30'000; ++i) {
        index.set("digest/" + hex_digits(i, 64), {i, i});
    }
    CHECK(index.memory_bytes() / index.size() < 60);
}

}  // namespace
}  // namespace sanquan
