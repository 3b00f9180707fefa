// Goal: a state that was handed over as a snapshot gives the roots, values and proofs that the original gives from then
// on; a byte that is not the state's is refused; a crash at any step leaves what the import goes on with.
// Method: seeded random blocks on one store, a snapshot of an earlier block, the same later blocks on both.
#include <random>

#include "ledger/proof/state_proof.h"
#include "ledger/state/state_chunk.h"
#include "ledger/state/state_outline.h"
#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_import.h"
#include "ledger/store/state_store.h"
#include "ledger/store/verify_data.h"
#include "tests/support/catch.h"
#include "tests/support/virtual_disk.h"

namespace sanquan {
namespace {

using tests::VirtualDisk;
constexpr auto kSnapshotHash = HashAlgorithm::kSha256;
constexpr std::uint64_t kAnyLogBytes = UINT64_MAX;
const StateHasher& kHasher = state_hasher(kSnapshotHash);

StateOptions snapshot_options() {
    StateOptions options;
    options.tombstones = std::make_shared<MemoryKvStore>();
    options.segment_bytes = 64U << 10U;
    options.checkpoint_bytes = 256U << 10U;
    return options;
}

std::unique_ptr<StateStore> open_folder(Env& env, const std::string& directory) {
    auto store = StateStore::open(env, directory, snapshot_options());
    INFO((store ? "" : to_string(store.error())));
    REQUIRE(store.has_value());
    return *std::move(store);
}

StateWrites snapshot_writes(std::uint64_t height, std::uint64_t keys, std::size_t count) {
    std::mt19937_64 random(height);
    StateWrites writes;
    for (std::size_t i = random() % (count + 1); i > 0; --i) {
        const Bytes key = "k" + std::to_string(random() % keys);
        writes[key] = random() % 4 == 0
                          ? std::nullopt
                          : std::optional(Bytes(random() % 60, 'v') + std::to_string(height));
    }
    return writes;
}

void commit(StateStore& store, std::uint64_t height, const StateWrites& writes) {
    const auto version = store.extend(store.head(), Height{height}, writes);
    INFO((version ? "" : to_string(version.error())));
    REQUIRE(version.has_value());
    REQUIRE(store.commit(*version));
}

StateOutline outline_of(const StateStore& store, std::uint64_t height) {
    auto outline = store.outline_at(Height{height}, kAnyLogBytes);
    INFO((outline ? "" : to_string(outline.error())));
    REQUIRE(outline.has_value());
    return *std::move(outline);
}

// What the other node makes of the outline's bytes.
StateOutline sent(const StateOutline& outline, std::size_t page_bytes) {
    StateOutline received;
    received.height = outline.height;
    received.entries = outline.entries;
    received.floor = outline.floor;
    received.upper = outline.upper;
    while (received.twigs.size() < outline.twigs.size()) {
        REQUIRE(append_twigs(encode_twigs(outline, received.twigs.size(), page_bytes), received));
    }
    REQUIRE(upper_of(kHasher, received) == outline.upper);
    return received;
}

// Goes on with the import until it is done or the disk fails.
Status import(Env& env, const StateStore& from, const StateOutline& outline,
              std::size_t chunk_bytes) {
    SANQUAN_TRY_ASSIGN(const auto import,
                       StateImport::open(env, "/joined", kSnapshotHash, sent(outline, 1'000)));
    while (const auto next = import->next()) {
        SANQUAN_TRY_ASSIGN(const StateChunk chunk, from.chunk(outline, *next, chunk_bytes));
        SANQUAN_TRY(import->add(chunk));
    }
    return import->finish();
}

struct Load {
    std::uint64_t keys = 0;
    std::size_t writes = 0;
    std::uint64_t blocks = 0;
};

TEST_CASE("a state goes on from a snapshot as the original does", "[store][snapshot]") {
    // A few hot keys leave whole twigs without a current entry above the floor.
    const Load load = GENERATE(Load{6, 12, 2'500}, Load{60, 40, 400}, Load{3'000, 500, 120});
    VirtualDisk disk;
    const auto store = open_folder(disk, "/state");
    std::vector<StateRoot> roots{store->root()};
    for (std::uint64_t height = 1; height <= load.blocks; ++height) {
        commit(*store, height, snapshot_writes(height, load.keys, load.writes));
        roots.push_back(store->root());
    }
    for (const std::uint64_t at :
         {load.blocks, load.blocks - 1, load.blocks / 2, std::uint64_t{1}}) {
        const StateOutline outline = outline_of(*store, at);
        REQUIRE(outline.root(kHasher) == roots[at]);
        const Status status = import(disk, *store, outline, at % 2 == 0 ? 700 : 1U << 20U);
        INFO((status ? "" : to_string(status.error())));
        REQUIRE(status);
        auto joined = open_folder(disk, "/joined");
        REQUIRE(joined->height() == Height{at});
        REQUIRE(joined->root() == roots[at]);
        for (std::uint64_t height = at + 1; height <= load.blocks; ++height) {
            commit(*joined, height, snapshot_writes(height, load.keys, load.writes));
            REQUIRE(joined->root() == roots[height]);
            if (height % 97 == 0) {
                joined.reset();
                joined = open_folder(disk, "/joined");
            }
        }
        CHECK(joined->head()->scan("", "", 10'000) == store->head()->scan("", "", 10'000));
        const auto checked = verify_state(disk, "/joined", {kSnapshotHash, nullptr, {}});
        INFO((checked ? "" : to_string(checked.error())));
        CHECK(checked);
        joined.reset();
        for (const std::string& file : disk.files()) {
            if (file.starts_with("/joined/")) {
                disk.lose_file(file);
            }
        }
    }
}

TEST_CASE("a state that began as a snapshot proves what it has and says what it lacks",
          "[store][snapshot]") {
    VirtualDisk disk;
    const auto store = open_folder(disk, "/state");
    for (std::uint64_t height = 1; height <= 100; ++height) {
        commit(*store, height, snapshot_writes(height, 500, 100));
    }
    commit(*store, 101, {{"gone", "1"}, {"kept", "1"}});
    commit(*store, 102, {{"gone", std::nullopt}});
    REQUIRE(import(disk, *store, outline_of(*store, 102), 4'000));
    const auto joined = open_folder(disk, "/joined");
    commit(*joined, 103, {{"kept", "2"}});
    commit(*store, 103, {{"kept", "2"}});
    const StateRoot root = store->root();
    REQUIRE(joined->root() == root);
    const auto held = joined->head()->prove_held("kept");
    REQUIRE(held.has_value());
    CHECK(verify_held(kSnapshotHash, root, "kept", *held));
    const auto before = joined->head()->prove_held_at("kept", Height{102});
    REQUIRE(before.has_value());
    CHECK(verify_held_at(kSnapshotHash, root, Height{103}, "kept", Height{102}, *before));
    CHECK(joined->head()->get_at("kept", Height{102}).value() == "1");
    CHECK(joined->head()->get_at("gone", Height{102}).value() == std::nullopt);
    CHECK(joined->head()->get_at("gone", Height{101}).error().code == Code::kHistoryPruned);
    CHECK(joined->head()->prove_absent_at("gone", Height{50}).error().code == Code::kHistoryPruned);
    CHECK(joined->outline_at(Height{50}, kAnyLogBytes).error().code == Code::kHistoryPruned);
    CHECK(joined->outline_at(Height{104}, kAnyLogBytes).error().code == Code::kNotFound);
    CHECK(store->outline_at(Height{50}, 100).error().code == Code::kTooLong);

    SECTION("and hands over a snapshot in its turn") {
        const StateOutline outline = outline_of(*joined, 103);
        CHECK(encode_twigs(outline, 0, SIZE_MAX) ==
              encode_twigs(outline_of(*store, 103), 0, SIZE_MAX));
        for (std::uint64_t twig = 0; twig < outline.twigs.size(); ++twig) {
            if (outline.is_kept(twig)) {
                const auto chunk = joined->chunk(outline, twig << kTwigDepth, SIZE_MAX);
                REQUIRE(chunk.has_value());
                CHECK(check_chunk(kHasher, outline, *chunk));
            }
        }
    }
}

TEST_CASE("no flipped bit of a snapshot passes", "[store][snapshot]") {
    VirtualDisk disk;
    const auto store = open_folder(disk, "/state");
    for (std::uint64_t height = 1; height <= 40; ++height) {
        commit(*store, height, snapshot_writes(height, 3'000, 200));
    }
    const StateOutline outline = outline_of(*store, 39);
    const auto flip = [](Bytes& bytes, std::size_t at) {
        bytes[at] = static_cast<char>(bytes[at] ^ (1 << (at % 8)));
    };
    const Bytes twigs = encode_twigs(outline, 0, SIZE_MAX);
    for (std::size_t at = 0; at < twigs.size(); ++at) {
        Bytes bad = twigs;
        flip(bad, at);
        StateOutline received = outline;
        received.twigs.clear();
        received.bitmaps.clear();
        const Status status = append_twigs(bad, received);
        REQUIRE((!status || received.twigs.size() != outline.twigs.size() ||
                 upper_of(kHasher, received) != outline.upper));
    }
    // From the middle of a full twig on, so that there are siblings.
    std::uint64_t twig = 0;
    while (!outline.is_kept(twig)) {
        ++twig;
    }
    REQUIRE((twig + 1) << kTwigDepth <= outline.entries);
    const auto good = store->chunk(outline, (twig << kTwigDepth) + 1'024, 2'000);
    REQUIRE(good.has_value());
    REQUIRE(good->leaves.size() < 1'024);
    REQUIRE(check_chunk(kHasher, outline, *good));
    for (std::size_t i = 0; i < good->leaves.size(); ++i) {
        for (std::size_t at = 0; at < good->leaves[i].size(); ++at) {
            StateChunk bad = *good;
            flip(bad.leaves[i], at);
            REQUIRE(check_chunk(kHasher, outline, bad).error().code == Code::kProofInvalid);
        }
    }
    const auto refused = [&](const auto& change) {
        StateChunk bad = *good;
        change(bad);
        const Status status = check_chunk(kHasher, outline, bad);
        return !status && status.error().code == Code::kProofInvalid;
    };
    CHECK(refused([](StateChunk& chunk) { chunk.siblings.front().octets[0] ^= 1U; }));
    CHECK(refused([](StateChunk& chunk) { chunk.siblings.pop_back(); }));
    CHECK(refused([](StateChunk& chunk) { chunk.siblings.emplace_back(); }));
    CHECK(refused([](StateChunk& chunk) { chunk.leaves.pop_back(); }));
    CHECK(refused([](StateChunk& chunk) { chunk.leaves.clear(); }));
    CHECK(refused([](StateChunk& chunk) { chunk.leaves.resize(2'000); }));
    CHECK(refused([](StateChunk& chunk) { chunk.first += 1; }));
    CHECK(refused([](StateChunk& chunk) { chunk.first = UINT64_MAX; }));
}

TEST_CASE("an import goes on after a crash at any step", "[store][snapshot][crash]") {
    const tests::VirtualDisk::Loss loss =
        GENERATE(tests::VirtualDisk::Loss::kNothing, tests::VirtualDisk::Loss::kUnsynced,
                 tests::VirtualDisk::Loss::kTorn, tests::VirtualDisk::Loss::kReordered);
    VirtualDisk source;
    const auto store = open_folder(source, "/state");
    for (std::uint64_t height = 1; height <= 60; ++height) {
        commit(*store, height, snapshot_writes(height, 200, 200));
    }
    const StateOutline outline = outline_of(*store, 58);
    for (std::uint64_t step = 1;; ++step) {
        VirtualDisk disk;
        disk.arm(step);
        const Status first = import(disk, *store, outline, 6'000);
        if (!disk.power_is_off()) {
            REQUIRE(first);
            CHECK(step > 20);
            break;
        }
        disk.restart(loss, step);
        const Status again = import(disk, *store, outline, 6'000);
        INFO("step " << step << (again ? "" : to_string(again.error())));
        REQUIRE(again);
        REQUIRE(open_folder(disk, "/joined")->root() == outline.root(kHasher));
    }
}

TEST_CASE("a joined state opens after a restart cut off all that one commit made final",
          "[store][snapshot]") {
    VirtualDisk disk;
    const auto store = open_folder(disk, "/state");
    commit(*store, 1, {{"a", "1"}});
    REQUIRE(import(disk, *store, outline_of(*store, 1), 4'000));
    StateOptions options = snapshot_options();
    options.checkpoint_bytes = 1;  // one for each block
    const auto joined = StateStore::open(disk, "/joined", options).value();
    for (std::uint64_t height = 2; height <= 9; ++height) {
        commit(*joined, height, {{"a", std::to_string(height)}});
    }
    REQUIRE(joined->truncate_to(Height{2}));
    CHECK(joined->head()->get("a") == "2");
}

TEST_CASE("a state that is only half here is not opened", "[store][snapshot]") {
    VirtualDisk disk;
    const auto store = open_folder(disk, "/state");
    commit(*store, 1, {{"a", "1"}});
    const StateOutline outline = outline_of(*store, 1);
    const auto import = StateImport::open(disk, "/joined", kSnapshotHash, outline);
    REQUIRE(import.has_value());
    REQUIRE((*import)->add(*store->chunk(outline, 0, SIZE_MAX)));
    const auto opened = StateStore::open(disk, "/joined", snapshot_options());
    REQUIRE_FALSE(opened.has_value());
    CHECK(opened.error().code == Code::kCorrupt);
}

}  // namespace
}  // namespace sanquan
