// Goal: readers on other threads see one consistent state while blocks are committed and folded.
// Method: every block sets all keys to its height; readers check that a snapshot shows one height everywhere, and that
// its proofs verify against its own root. Run under the thread sanitizer by ./check --sanitize.
#include <atomic>
#include <thread>

#include "ledger/proof/state_proof.h"
#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_store.h"
#include "tests/support/catch.h"
#include "tests/support/virtual_disk.h"

namespace sanquan {
namespace {

constexpr std::uint64_t kRacedKeys = 40;
constexpr std::uint64_t kRacedBlocks = 250;

Bytes raced_key(std::uint64_t number) { return "k" + std::to_string(number); }

enum class Seen { kConsistent, kMovedOn, kWrong };

// What one snapshot shows; catch macros are not for other threads. A reader that the scheduler leaves waiting for more
// than StateStore::kHeldVersionsMax blocks can only read key by key, and is told so.
Seen read_once(const StateStore& store, std::uint64_t turn) {
    const auto version = store.snapshot();
    const std::string height = std::to_string(version->height().value);
    if (version->height().value == 0) {
        return Seen::kConsistent;
    }
    const Bytes key = raced_key(turn % kRacedKeys);
    if (version->get(key) != height || version->get(raced_key(kRacedKeys)) != std::nullopt) {
        return Seen::kWrong;
    }
    const auto all = version->try_scan("k", "", kRacedKeys + 1);
    if (all && all->size() != kRacedKeys) {
        return Seen::kWrong;
    }
    const auto held = version->prove_held(key);
    const auto absent = version->prove_absent(raced_key(kRacedKeys));
    const auto past = version->prove_held_at(key, Height{1});
    const auto moved_on = [](const Result<Bytes>& proof) {
        return !proof && proof.error().code == Code::kNotSealed;
    };
    if (!all || moved_on(held) || moved_on(absent) || moved_on(past)) {
        return Seen::kMovedOn;
    }
    if (!held || !absent || !past) {
        return Seen::kWrong;
    }
    const auto shown = verify_held(HashAlgorithm::kSha256, version->root(), key, *held);
    return shown && shown->value == height &&
                   verify_absent(HashAlgorithm::kSha256, version->root(), raced_key(kRacedKeys),
                                 *absent)
               ? Seen::kConsistent
               : Seen::kWrong;
}

TEST_CASE("readers beside the executor", "[store][threads]") {
    tests::VirtualDisk disk;
    StateOptions options;
    options.tombstones = std::make_shared<MemoryKvStore>();
    options.checkpoint_bytes = 64U << 10U;
    const auto store = *StateStore::open(disk, "/state", options);
    std::atomic<bool> done = false;
    std::atomic<std::uint64_t> reads = 0;
    std::atomic<std::uint64_t> wrong = 0;
    std::vector<std::thread> readers;
    for (std::uint64_t r = 0; r < 3; ++r) {
        readers.emplace_back([&, r] {
            for (std::uint64_t turn = r; !done || reads < 20; ++turn) {
                const Seen seen = read_once(*store, turn);
                wrong += seen == Seen::kWrong ? 1U : 0U;
                reads += seen == Seen::kConsistent ? 1U : 0U;
            }
        });
    }
    for (std::uint64_t height = 1; height <= kRacedBlocks; ++height) {
        StateWrites writes;
        for (std::uint64_t i = 0; i < kRacedKeys; ++i) {
            writes[raced_key(i)] = std::to_string(height);
        }
        const auto version = store->extend(store->head(), Height{height}, writes);
        REQUIRE(version.has_value());
        REQUIRE(store->commit(*version));
        static_cast<void>(store->figures());
    }
    done = true;
    for (std::thread& reader : readers) {
        reader.join();
    }
    CHECK(wrong == 0);
    CHECK(reads >= 20);
}

}  // namespace
}  // namespace sanquan
