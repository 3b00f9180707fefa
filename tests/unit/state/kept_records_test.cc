// Goal: keys that are split into table and id stay apart, and what is kept is never stale, however often room is made.
// Method: seeded random reads and writes, against a plain map.
#include "ledger/state/kept_records.h"

#include <map>
#include <random>

#include "tests/support/catch.h"

namespace sanquan {

TEST_CASE("a key is split into its table and the rest, and nothing is lost", "[state]") {
    for (std::size_t number = 0; number < number_of(StateTable::kNone); ++number) {
        const Bytes key = Bytes(kTablePrefixes[number]) + "a/b";
        CHECK(number_of(split_key(key).table) == number);
        CHECK(split_key(key).id == "a/b");
    }
    for (const ByteView key : {"", "/", "//", "asset", "assets/1", "/asset/1", "\xff/1"}) {
        CHECK(split_key(key).table == StateTable::kNone);
        CHECK(split_key(key).joined() == key);
    }
}

TEST_CASE("kept records answer as the state does, or not at all", "[state]") {
    constexpr std::array<ByteView, 4> kPrefixes = {"asset/", "order/", "unknown/", ""};
    std::mt19937 random(54);  // NOLINT(cert-msc32-c,cert-msc51-cpp)
    std::map<Bytes, std::optional<Bytes>> state;
    KeptRecords kept(40);
    std::size_t hits = 0;
    for (int step = 0; step < 5'000; ++step) {
        const Bytes key =
            Bytes(kPrefixes[random() % kPrefixes.size()]) + std::to_string(random() % 20);
        std::optional<Bytes>& value = state[key];
        if (random() % 3 == 0) {
            value = step % 4 == 0 ? std::nullopt : std::optional(std::to_string(step));
            kept.update(split_key(key), value_from(value));
        } else if (const SharedValue* known = kept.find(split_key(key))) {
            ++hits;
            REQUIRE(bytes_in(*known) == value);
        } else {
            kept.add(split_key(key), value_from(value));
        }
    }
    CHECK(hits > 500);
}

}  // namespace sanquan
