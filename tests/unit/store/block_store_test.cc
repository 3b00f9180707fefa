// Goal: a block is found by height, digest and transaction, its history proofs verify, and a lost
// batch loses it whole.
#include "ledger/store/block_store.h"

#include <unistd.h>

#include <filesystem>
#include <functional>
#include <utility>

#include "ledger/store/block_import.h"
#include "ledger/store/memory_kv_store.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

constexpr auto kBlockStoreHash = HashAlgorithm::kSha256;

TransactionId id_of(std::uint64_t number) {
    return TransactionId::from(hash(kBlockStoreHash, {"transaction", std::to_string(number)}));
}

FinalizedBlock make_block(std::uint64_t height) {
    FinalizedBlock block;
    block.height = Height{height};
    block.digest = BlockDigest::from(hash(kBlockStoreHash, {"block", std::to_string(height)}));
    block.block = "block " + std::to_string(height);
    block.certificate = "certificate " + std::to_string(height);
    for (std::uint64_t i = 0; i < height % 4; ++i) {
        block.receipts.push_back("receipt " + std::to_string(i));
        block.transactions.push_back(id_of(height * 10 + i));
    }
    block.extra = {{"height/" + std::to_string(height), "yes"}};
    return block;
}

// Lets a test keep hold of the store that the block store owns.
class SharedKv final : public KvStore {
  public:
    explicit SharedKv(std::shared_ptr<MemoryKvStore> kv) : kv_(std::move(kv)) {}
    Result<std::optional<Bytes>> get(ByteView key) const override {
        auto found = kv_->get(key);
        if (const auto once = std::exchange(after_next_read, {})) {
            once();
        }
        return found;
    }
    Status write(const KvBatch& batch, bool sync) override { return kv_->write(batch, sync); }
    Result<std::vector<std::pair<Bytes, Bytes>>> scan(const KvRange& range) const override {
        return kv_->scan(range);
    }

    mutable std::function<void()> after_next_read;

  private:
    std::shared_ptr<MemoryKvStore> kv_;
};

std::unique_ptr<BlockStore> open_blocks(std::unique_ptr<KvStore> kv) {
    auto store = BlockStore::open(std::move(kv), kBlockStoreHash);
    REQUIRE(store.has_value());
    return *std::move(store);
}

void check_blocks(const BlockStore& store, std::uint64_t last) {
    for (std::uint64_t height = 1; height <= last; ++height) {
        const FinalizedBlock block = make_block(height);
        REQUIRE(store.block(Height{height}) == block.block);
        REQUIRE(store.certificate(Height{height}) == block.certificate);
        REQUIRE(store.receipts(Height{height}) == block.receipts);
        REQUIRE(store.digest(Height{height}) == block.digest);
        REQUIRE(store.find_block(block.digest) == Height{height});
        for (std::uint32_t i = 0; i < block.transactions.size(); ++i) {
            REQUIRE(store.find_transaction(block.transactions[i]) ==
                    TransactionPlace{Height{height}, i});
        }
    }
}

TEST_CASE("a transaction is remembered as absent only until its block is stored",
          "[store][blocks]") {
    auto kv = std::make_unique<SharedKv>(std::make_shared<MemoryKvStore>());
    auto& after_next_read = kv->after_next_read;
    const auto store = open_blocks(std::move(kv));
    CHECK_FALSE(store->find_transaction(id_of(10)));
    bool has_read = false;
    after_next_read = [&] { has_read = true; };
    CHECK(store->find_transaction(id_of(10)).error().code == Code::kNotFound);
    CHECK_FALSE(has_read);
    REQUIRE(store->append(make_block(1)));
    CHECK(store->find_transaction(id_of(10)));

    after_next_read = [&] { CHECK(store->append(make_block(2))); };
    const auto overtaken = store->find_transaction(id_of(20));
    CHECK_FALSE(overtaken);
    CHECK(store->find_transaction(id_of(20)));
}

TEST_CASE("blocks are found by height, digest and transaction", "[store][blocks]") {
    const bool on_disk = GENERATE(false, true);
    const std::string directory =
        std::filesystem::temp_directory_path() / ("sanquan_blocks_" + std::to_string(::getpid()));
    std::filesystem::remove_all(directory);
    const auto memory = std::make_shared<MemoryKvStore>();
    const auto make_kv = [&]() -> std::unique_ptr<KvStore> {
        if (on_disk) {
            auto kv = open_leveldb(directory);
            REQUIRE(kv.has_value());
            return *std::move(kv);
        }
        return std::make_unique<SharedKv>(memory);
    };
    {
        const auto store = open_blocks(make_kv());
        CHECK_FALSE(store->height().has_value());
        for (std::uint64_t height = 1; height <= 40; ++height) {
            REQUIRE(store->append(make_block(height)));
        }
        std::vector<FinalizedBlock> at_once;
        for (std::uint64_t height = 41; height <= 50; ++height) {
            at_once.push_back(make_block(height));
        }
        REQUIRE(store->append(at_once));
        if (on_disk) {
            const auto second = open_leveldb(directory);
            REQUIRE_FALSE(second.has_value());
            CHECK(second.error().code == Code::kDirectoryLocked);
        }
    }
    const auto store = open_blocks(make_kv());
    CHECK(store->height() == Height{50});
    CHECK(store->first_height() == Height{1});
    check_blocks(*store, 50);
    CHECK(store->verify());
    CHECK(store->block(Height{51}).error().code == Code::kNotFound);
    CHECK(store->find_transaction(id_of(7)).error().code == Code::kNotFound);
    CHECK(store->extra("height/7") == "yes");
    const auto page = store->scan_extra({"height/4", {}, 100, false});
    REQUIRE(page.has_value());
    CHECK(page->size() == 11);
    const auto backward = store->scan_extra({"height/", "height/4", 2, true});
    REQUIRE(backward.has_value());
    CHECK((*backward)[0].first == "height/39");
    CHECK((*backward)[1].first == "height/38");
    std::filesystem::remove_all(directory);
}

TEST_CASE("history proofs verify", "[store][blocks]") {
    const auto store = open_blocks(std::make_unique<MemoryKvStore>());
    std::vector<MerkleTreeHead> heads{store->history()};
    for (std::uint64_t height = 1; height <= 20; ++height) {
        REQUIRE(store->append(make_block(height)));
        heads.push_back(store->history());
    }
    for (std::uint64_t size = 1; size <= 20; ++size) {
        REQUIRE(store->history_root(size) == heads[size].root);
        for (std::uint64_t index = 0; index < size; ++index) {
            const auto proof = store->history_inclusion(index, size);
            REQUIRE(proof.has_value());
            const Digest leaf =
                merkle_leaf_hash(kBlockStoreHash, make_block(index + 1).digest.view());
            REQUIRE(verify_inclusion(kBlockStoreHash, leaf, index, size, *proof, heads[size].root));
        }
        for (std::uint64_t older = 1; older <= size; ++older) {
            const auto proof = store->history_consistency(older, size);
            REQUIRE(proof.has_value());
            REQUIRE(verify_consistency(kBlockStoreHash, heads[older], heads[size], *proof));
        }
    }
    CHECK(store->history_root(21).error().code == Code::kNotFound);
}

// As a node's own store: genesis stands at height 0, so that a block's height is its place in the history.
std::unique_ptr<BlockStore> filled_to(std::uint64_t last) {
    auto store = open_blocks(std::make_unique<MemoryKvStore>());
    for (std::uint64_t height = 0; height <= last; ++height) {
        REQUIRE(store->append(make_block(height)));
    }
    return store;
}

std::vector<PastBlock> past_blocks(std::uint64_t first, std::uint64_t last) {
    std::vector<PastBlock> blocks;
    for (std::uint64_t height = first; height <= last; ++height) {
        PastBlock& past = blocks.emplace_back();
        past.block = make_block(height);
        past.receipts_root = merkle_root_of_leaves(kBlockStoreHash, past.block.receipts);
        past.block.receipts.clear();
        past.block.certificate = height % 2 == 0 ? "" : past.block.certificate;
    }
    return blocks;
}

TEST_CASE("a store that begins late goes on as a whole one does", "[store][blocks]") {
    const std::uint64_t first = GENERATE(1U, 13U, 16U, 29U);
    const auto whole = filled_to(30);
    const auto kv = std::make_shared<MemoryKvStore>();
    const auto before = [&](std::uint64_t size) { return whole->history_frontier(size).value(); };
    {
        const auto import = BlockImport::open(std::make_unique<SharedKv>(kv), kBlockStoreHash);
        REQUIRE(import.has_value());
        CHECK_FALSE((*import)->first_height().has_value());
        REQUIRE((*import)->add(past_blocks(30, 30), before(30)));
    }
    CHECK_FALSE(open_blocks(std::make_unique<SharedKv>(kv))->height().has_value());
    {
        // After a stop it goes on below what is there.
        const auto import = BlockImport::open(std::make_unique<SharedKv>(kv), kBlockStoreHash);
        REQUIRE(import.has_value());
        CHECK((*import)->first_height() == Height{30});
        REQUIRE((*import)->add(past_blocks(first, 29), before(first)));
        CHECK((*import)->finish(make_block(0), {31, MerkleRoot{}}).error().code == Code::kCorrupt);
        REQUIRE((*import)->finish(make_block(0), whole->history()));
    }
    const auto late = open_blocks(std::make_unique<SharedKv>(kv));
    CHECK(late->first_height() == Height{first});
    CHECK(late->height() == Height{30});
    CHECK(late->verify());
    for (std::uint64_t height = 31; height <= 40; ++height) {
        REQUIRE(whole->append(make_block(height)));
        REQUIRE(late->append(make_block(height)));
        REQUIRE(late->history() == whole->history());
    }
    CHECK(late->verify());
    for (std::uint64_t height = first; height <= 40; ++height) {
        const auto same = [&](const auto& part) { return part(*late) == part(*whole); };
        const Height at{height};
        REQUIRE(same([&](const BlockStore& store) { return store.block(at).value(); }));
        REQUIRE(same([&](const BlockStore& store) { return store.receipts_root(at).value(); }));
        REQUIRE(same([&](const BlockStore& store) { return store.history_root(height).value(); }));
        REQUIRE(same(
            [&](const BlockStore& store) { return store.history_inclusion(height, 41).value(); }));
        REQUIRE(same([&](const BlockStore& store) {
            return store.history_consistency(height, 41).value();
        }));
    }
    CHECK(late->block(Height{0}).value() == whole->block(Height{0}).value());
    CHECK(late->receipts(Height{30}).error().code == Code::kHistoryPruned);
    CHECK(late->certificate(Height{30}).error().code == Code::kHistoryPruned);
    CHECK(late->find_transaction(id_of(301)) == TransactionPlace{Height{30}, 1});
    if (first > 1) {
        CHECK(late->block(Height{first - 1}).error().code == Code::kHistoryPruned);
        CHECK(late->history_inclusion(0, 41).error().code == Code::kHistoryPruned);
        CHECK(late->find_block(make_block(first - 1).digest).error().code == Code::kNotFound);
    }
}

TEST_CASE("damage is found", "[store][blocks]") {
    const auto memory = std::make_shared<MemoryKvStore>();
    const auto store = open_blocks(std::make_unique<SharedKv>(memory));
    for (std::uint64_t height = 1; height <= 9; ++height) {
        REQUIRE(store->append(make_block(height)));
    }
    REQUIRE(store->verify());
    const auto all = memory->scan({"", {}, 10'000, false});
    REQUIRE(all.has_value());
    std::size_t found = 0;
    for (const auto& [key, value] : *all) {
        KvBatch lost;
        lost.erase(key);
        REQUIRE(memory->write(lost, true));
        // Only the caller's own entries cannot be missed by the store itself.
        const bool own = key[0] == 'x' || key[0] == 'M' || key[0] == 'H';
        const Status status = store->verify();
        CHECK(status.has_value() == own);
        found += status ? 0U : 1U;
        KvBatch back;
        back.put(key, value);
        REQUIRE(memory->write(back, true));
    }
    CHECK(found > 40);
}

TEST_CASE("a store is opened with the hash algorithm that it records", "[store][blocks]") {
    const auto memory = std::make_shared<MemoryKvStore>();
    const auto again = [&memory] {
        return BlockStore::open_recorded(std::make_unique<SharedKv>(memory));
    };
    CHECK(again().error().code == Code::kCorrupt);  // an empty one records none
    const auto hash = GENERATE(HashAlgorithm::kSha256, HashAlgorithm::kSm3);
    const auto other = hash == HashAlgorithm::kSm3 ? HashAlgorithm::kSha256 : HashAlgorithm::kSm3;
    const auto store = BlockStore::open(std::make_unique<SharedKv>(memory), hash);
    REQUIRE(store);
    REQUIRE((*store)->append(make_block(1)));
    const auto opened = again();
    REQUIRE(opened);
    CHECK((*opened)->verify());
    CHECK((*opened)->history() == (*store)->history());
    CHECK(BlockStore::open(std::make_unique<SharedKv>(memory), other).error().code ==
          Code::kUnsupported);
    KvBatch later;
    later.put("M", "SQBS of a later version");
    REQUIRE(memory->write(later, true));
    CHECK(again().error().code == Code::kUnsupported);
    // A store that has blocks and no version is no new one.
    KvBatch lost;
    lost.erase("M");
    REQUIRE(memory->write(lost, true));
    for (int start = 0; start < 2; ++start) {
        CHECK(BlockStore::open(std::make_unique<SharedKv>(memory), hash).error().code ==
              Code::kCorrupt);
    }
}

}  // namespace
}  // namespace sanquan
