// Goal: reading ahead asks the disk for exactly what a later read needs, and only for old values.
// Method: a state of 80 MB on a disk that notes hints and reads.
#include <memory>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_store.h"
#include "tests/support/catch.h"
#include "tests/support/virtual_disk.h"

namespace sanquan {
namespace {

using Accesses = std::vector<std::tuple<std::string, std::uint64_t, std::size_t>>;

class NotingDisk final : public tests::VirtualDisk {
  public:
    Result<std::unique_ptr<RandomFile>> open_random(const std::string& path) override {
        auto file = std::make_unique<File>();
        SANQUAN_TRY_ASSIGN(file->inner, VirtualDisk::open_random(path));
        file->disk = this;
        file->path = path;
        return std::unique_ptr<RandomFile>(std::move(file));
    }

    Accesses hints;
    Accesses reads;

  private:
    struct File final : RandomFile {
        [[nodiscard]] Result<Bytes> read(std::uint64_t offset, std::size_t length) const override {
            disk->reads.emplace_back(path, offset, length);
            return inner->read(offset, length);
        }
        void read_ahead(std::uint64_t offset, std::size_t length) const override {
            disk->hints.emplace_back(path, offset, length);
        }

        std::unique_ptr<RandomFile> inner;
        NotingDisk* disk = nullptr;
        std::string path;
    };
};

TEST_CASE("only old values are read ahead", "[store][read_ahead]") {
    NotingDisk disk;
    StateOptions options;
    options.tombstones = std::make_shared<MemoryKvStore>();
    options.segment_bytes = 1U << 20U;
    const auto store = StateStore::open(disk, "/state", options).value();
    for (std::uint64_t height = 1; height <= 40; ++height) {
        const std::string block = std::to_string(100 + height);
        StateWrites writes{{block + "-small", "value"}, {block + "-tail", ""}};
        for (int i = 0; i < 40; ++i) {
            writes[block + "-large" + std::to_string(i)] = Bytes(50'000, 'v');
        }
        REQUIRE(store->commit(store->extend(store->head(), Height{height}, writes).value()));
        CHECK(store->head()->has_cold_entries() == (height >= 34));
    }
    const auto state = store->head();
    for (const char* key : {"130-small", "140-small", "absent", ""}) {
        state->read_ahead(key);
    }
    CHECK(disk.hints.empty());
    disk.reads.clear();
    state->read_ahead("103-small");
    CHECK(disk.reads.empty());
    CHECK(state->get("103-small") == "value");
    REQUIRE(disk.hints.size() == 1);
    REQUIRE(disk.reads.size() == 1);
    const auto& [path, offset, length] = disk.reads.front();
    CHECK(std::get<0>(disk.hints.front()) == path);
    CHECK(std::get<1>(disk.hints.front()) == offset);
    CHECK(std::get<2>(disk.hints.front()) >= length);
}

}  // namespace
}  // namespace sanquan
