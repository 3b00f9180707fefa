// Goal: the index of deletions comes back whole after whatever a power cut or a hand took from it.
// Method: a state store on real files deletes keys before and after a checkpoint; a part of the index goes; values and
// absence in the past are asked for after the next opening.
#include "ledger/store/tombstone_store.h"

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "ledger/proof/state_proof.h"
#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_store.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kDiskSectorBytes = 512;
constexpr std::uint64_t kKeys = 800;

class StateFolder {
  public:
    StateFolder() { fs::remove_all(path_); }
    ~StateFolder() { fs::remove_all(path_); }
    StateFolder(const StateFolder&) = delete;
    StateFolder& operator=(const StateFolder&) = delete;

    [[nodiscard]] std::string path() const { return path_.string(); }
    [[nodiscard]] fs::path tombstones() const { return path_ / "tombstones"; }
    [[nodiscard]] fs::path tombstone_log() const {
        for (const auto& entry : fs::directory_iterator(tombstones())) {
            if (entry.path().extension() == ".log") {
                return entry.path();
            }
        }
        FAIL("no log");
        return {};
    }

  private:
    fs::path path_ =
        fs::temp_directory_path() / ("sanquan_tombstones_" + std::to_string(::getpid()));
};

Bytes numbered_key(std::uint64_t number) { return "key/" + std::to_string(1'000 + number); }

void commit_block(StateStore& store, std::uint64_t height, const StateWrites& writes) {
    const auto version = store.extend(store.head(), Height{height}, writes);
    REQUIRE(version.has_value());
    REQUIRE(store.commit(*version));
}

// Blocks 2 to 9 delete a hundred keys each; the checkpoint after block 6 leaves the first of them to the index alone.
// Answers how long the index's log was then.
std::uint64_t delete_all(const StateFolder& folder) {
    const auto store = StateStore::open(posix_env(), folder.path(), {}).value();
    StateWrites writes{{"a", "first"}};
    for (std::uint64_t i = 0; i < kKeys; ++i) {
        writes[numbered_key(i)] = "value";
    }
    commit_block(*store, 1, writes);
    std::uint64_t synced = 0;
    for (std::uint64_t height = 2; height <= 9; ++height) {
        writes.clear();
        for (std::uint64_t i = 0; i < kKeys / 8; ++i) {
            writes[numbered_key((height - 2) * (kKeys / 8) + i)] = std::nullopt;
        }
        commit_block(*store, height, writes);
        if (height == 6) {
            REQUIRE(store->checkpoint());
            synced = fs::file_size(folder.tombstone_log());
        }
    }
    return synced;
}

void zero_sector(const fs::path& path, std::uint64_t sector) {
    REQUIRE(fs::file_size(path) > (sector + 2) * kDiskSectorBytes);
    std::fstream file(path, std::ios::binary | std::ios::in | std::ios::out);
    file.seekp(static_cast<std::streamoff>(sector * kDiskSectorBytes));
    file << Bytes(kDiskSectorBytes, '\0');
}

TEST_CASE("the first deletion in a table is found after a search that found none", "[store]") {
    const auto kv = std::make_shared<MemoryKvStore>();
    TombstoneStore tombstones(kv);
    CHECK_FALSE(tombstones.first_after("draft/1", Height{1}).value().has_value());
    tombstones.add("draft/1", Height{2}, {7, 70});
    REQUIRE(tombstones.write());
    CHECK(tombstones.first_after("draft/1", Height{1}).value().has_value());
    CHECK(TombstoneStore(kv).first_after("draft/1", Height{1}).value().has_value());
}

TEST_CASE("a lost part of the tombstones comes again from the state log", "[store][state]") {
    const StateFolder folder;
    const std::uint64_t synced = delete_all(folder);
    SECTION("a page of an early write") { zero_sector(folder.tombstone_log(), 1); }
    SECTION("a page of a write after the checkpoint") {
        zero_sector(folder.tombstone_log(), synced / kDiskSectorBytes + 1);
    }
    SECTION("all writes after the checkpoint") { fs::resize_file(folder.tombstone_log(), synced); }
    SECTION("the folder") { fs::remove_all(folder.tombstones()); }
    SECTION("what a crash kept from being made") {
        fs::remove_all(folder.tombstones());
        REQUIRE(open_leveldb(folder.tombstones().string()));
    }
    const auto store = StateStore::open(posix_env(), folder.path(), {});
    INFO((store ? "" : to_string(store.error())));
    REQUIRE(store.has_value());
    CHECK(has_tombstones(posix_env(), folder.path()));
    const auto head = (*store)->head();
    for (std::uint64_t i = 0; i < kKeys; ++i) {
        const Bytes key = numbered_key(i);
        const Height deleted{2 + i / (kKeys / 8)};
        REQUIRE(head->get_at(key, Height{1}).value() == "value");
        REQUIRE(head->get_at(key, deleted).value() == std::nullopt);
        const auto proof = head->prove_absent_at(key, deleted);
        INFO(key << (proof ? "" : to_string(proof.error())));
        REQUIRE(proof.has_value());
        REQUIRE(verify_absent_at(HashAlgorithm::kSha256, head->root(), head->height(), key, deleted,
                                 *proof));
    }
}

}  // namespace
}  // namespace sanquan
