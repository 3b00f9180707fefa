// Goal: what the executor says of a commit is what a restart will find, and it does not start on stores that do not
// belong together. Method: blocks are built on the sample genesis, with the stores in memory.
#include "node/executor/executor.h"

#include <future>

#include "consensus/leader_schedule.h"
#include "contracts/genesis_state.h"
#include "ledger/base/amount.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/store/memory_kv_store.h"
#include "node/service/full_check.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"
#include "tests/support/virtual_disk.h"

namespace sanquan::node {
namespace {

constexpr auto kPatience = std::chrono::seconds(20);

struct Bench {
    Genesis genesis = testing::decoded_sample();
    tests::VirtualDisk disk;
    std::unique_ptr<StateStore> state;
    std::unique_ptr<BlockStore> blocks;
    TxPool pool{TxPoolLimits{}};
    WorkerPool workers{
        1, {WorkLimits{8, 1U << 20U}, WorkLimits{8, 1U << 20U}, WorkLimits{8, 1U << 20U}}};
    std::unique_ptr<Executor> executor;

    Bench() {
        StateOptions options;
        options.hash = genesis.chain.hash;
        options.tombstones = std::make_shared<MemoryKvStore>();
        state = *StateStore::open(disk, "/state", options);
        lose_blocks();
    }
    ~Bench() { stop(); }
    Bench(const Bench&) = delete;
    Bench& operator=(const Bench&) = delete;

    void stop() {
        if (executor != nullptr) {
            executor->stop();
        }
    }
    void lose_blocks() {
        stop();
        blocks = *BlockStore::open(std::make_unique<MemoryKvStore>(), genesis.chain.hash);
        restart();
    }
    void restart() {
        stop();
        executor.reset();
        executor = std::make_unique<Executor>(
            ExecutorParts{genesis.chain, *state, *blocks, pool, workers,
                          [](const PublicKey&, ByteView, ByteView) { return true; }, BatchLimits{},
                          std::chrono::seconds(1), [] { return TimeMs{2'000'000'000'000}; }},
            ExecutorEvents{[](const SharedExecution&) {},
                           [](const std::vector<std::pair<TransactionId, Error>>&) {},
                           [](const Error&, const ExecutedBlock&) {}, [](const Error&) {}});
    }
    Status recover(const StateWrites& besides = {}) {
        GenesisBlock block{genesis.bytes, genesis_header(genesis), {}};
        SANQUAN_TRY_ASSIGN(block.writes, contracts::genesis_state(genesis));
        block.writes.insert(besides.begin(), besides.end());
        return executor->recover(block);
    }
    SharedBlock build(std::uint64_t height, const BlockDigest& parent) {
        auto built = std::make_shared<std::promise<SharedBlock>>();
        executor->build({Epoch{}, View{height}, Height{height}, parent, View{height - 1}, false},
                        consensus::leader_of(Epoch{}, View{height}, 4),
                        [built](SharedBlock block) { built->set_value(block); });
        auto future = built->get_future();
        REQUIRE(future.wait_for(kPatience) == std::future_status::ready);
        const SharedBlock block = future.get();
        REQUIRE(block != nullptr);
        return block;
    }
    // Whether the block may be voted for.
    bool check(const SharedBlock& block) {
        const BlockHeader& header = block->header;
        auto done = std::make_shared<std::promise<bool>>();
        executor->check({header.epoch, header.view, block->digest, header.height, header.parent,
                         View{header.view.value - 1}, header.proposer},
                        block, [done](consensus::TimeVerdict verdict) {
                            done->set_value(verdict == consensus::TimeVerdict::kTimely);
                        });
        auto future = done->get_future();
        REQUIRE(future.wait_for(kPatience) == std::future_status::ready);
        return future.get();
    }
    bool commit(const std::vector<BlockDigest>& digests, const Bytes& certificate) {
        auto done = std::make_shared<std::promise<bool>>();
        executor->commit(digests, certificate, [done](bool stored) { done->set_value(stored); });
        auto future = done->get_future();
        REQUIRE(future.wait_for(kPatience) == std::future_status::ready);
        return future.get();
    }
    Status append(const std::vector<SharedBlock>& range, const Bytes& certificate) {
        auto done = std::make_shared<std::promise<Status>>();
        executor->append_certified(range, certificate,
                                   [done](Status status) { done->set_value(std::move(status)); });
        auto future = done->get_future();
        REQUIRE(future.wait_for(kPatience) == std::future_status::ready);
        return future.get();
    }
};

// SPEC 8.6 lets records go that lie at or below a *durable* finalization.
TEST_CASE("a commit tells whether its certificate is the stored one", "[node][executor]") {
    Bench bench;
    REQUIRE(bench.recover());
    bench.executor->start();
    const SharedBlock one = bench.build(1, genesis_block_digest(bench.genesis.chain));
    const SharedBlock two = bench.build(2, one->digest);
    const SharedBlock three = bench.build(3, two->digest);
    CHECK(bench.commit({one->digest}, "final 1"));
    CHECK(bench.commit({one->digest}, "final 1"));
    // Catching up stores block 2 with the certificate of a descendant before the replica commits it.
    REQUIRE(bench.append({two}, "final 3"));
    CHECK_FALSE(bench.commit({two->digest}, "final 2"));
    CHECK(*bench.blocks->certificate(Height{2}) == "final 3");
    CHECK(bench.commit({two->digest, three->digest}, "final 3"));
}

TEST_CASE("a new block stands at most 64 above what is stored (SPEC 1.5)", "[node][executor]") {
    Bench bench;
    REQUIRE(bench.recover());
    bench.executor->start();
    std::vector<SharedBlock> chain{bench.build(1, genesis_block_digest(bench.genesis.chain))};
    while (chain.size() < 65) {
        chain.push_back(bench.build(chain.size() + 1, chain.back()->digest));
    }
    CHECK(bench.check(chain[63]));
    CHECK_FALSE(bench.check(chain[64]));
    REQUIRE(bench.commit({chain[0]->digest}, "final 1"));
    CHECK(bench.check(chain[64]));
}

TEST_CASE("a bad block in a range holds up none before it", "[node][executor]") {
    Bench bench;
    REQUIRE(bench.recover());
    bench.executor->start();
    std::vector<SharedBlock> chain{bench.build(1, genesis_block_digest(bench.genesis.chain))};
    for (std::uint64_t height = 2; height <= 5; ++height) {
        chain.push_back(bench.build(height, chain.back()->digest));
    }
    REQUIRE(bench.append({chain[0]}, "final 1"));
    REQUIRE(bench.append({chain[0], chain[1], chain[2], chain[3]}, "final 4"));
    CHECK(*bench.blocks->certificate(Height{2}) == "final 4");

    auto bad = std::make_shared<Block>(*chain[4]);
    bad->header.height = Height{6};
    bad->header.parent = chain[4]->digest;
    bad->digest.octets[0] ^= 1;
    CHECK(bench.append({chain[4], bad}, "final 6").error().code == Code::kDiverged);
    CHECK(bench.executor->head()->digest == chain[4]->digest);
    CHECK(bench.blocks->height() == Height{5});
}

TEST_CASE("a block on a parent that is not here is not waited for", "[node][executor]") {
    Bench bench;
    REQUIRE(bench.recover());
    bench.executor->start();
    BlockDigest unknown;
    unknown.octets[0] = 1;
    auto built = std::make_shared<std::promise<SharedBlock>>();
    bench.executor->build({Epoch{}, View{2}, Height{2}, unknown, View{1}, false},
                          consensus::leader_of(Epoch{}, View{2}, 4),
                          [built](SharedBlock block) { built->set_value(std::move(block)); });
    auto future = built->get_future();
    REQUIRE(future.wait_for(kPatience) == std::future_status::ready);
    CHECK(future.get() == nullptr);
    // Nothing is left behind that a later head would call.
    const SharedBlock one = bench.build(1, genesis_block_digest(bench.genesis.chain));
    CHECK(bench.commit({one->digest}, "final 1"));
}

// What becomes final at once is stored with one batch, after all of its states.
TEST_CASE("a state that is some blocks ahead is cut back", "[node][executor]") {
    Bench bench;
    REQUIRE(bench.recover());
    bench.executor->start();
    const SharedBlock one = bench.build(1, genesis_block_digest(bench.genesis.chain));
    REQUIRE(bench.commit({one->digest}, "final 1"));
    const StateRoot root = bench.state->root();
    for (std::uint64_t height = 2; height <= 4; ++height) {
        const auto ahead = bench.state->extend(bench.state->head(), Height{height}, {{"a", "b"}});
        REQUIRE(ahead.has_value());
        REQUIRE(bench.state->commit(*ahead));
    }
    bench.restart();
    REQUIRE(bench.recover());
    CHECK(bench.state->height() == Height{1});
    CHECK(bench.state->root() == root);
}

TEST_CASE("a state that is ahead of lost blocks is not paired with genesis", "[node][executor]") {
    Bench bench;
    REQUIRE(bench.recover());
    // The first start may have ended between its two writes.
    bench.lose_blocks();
    REQUIRE(bench.recover());
    bench.executor->start();
    const SharedBlock one = bench.build(1, genesis_block_digest(bench.genesis.chain));
    REQUIRE(bench.commit({one->digest}, "final 1"));
    bench.lose_blocks();
    const Status status = bench.recover();
    REQUIRE_FALSE(status.has_value());
    CHECK(status.error().code == Code::kCorrupt);
    CHECK_FALSE(bench.blocks->height().has_value());
}

TEST_CASE("an audit node looks at the whole state now and then", "[node][executor]") {
    Bench bench;
    const auto in_a_day = FullCheck::Clock::now() + std::chrono::hours(24);
    std::promise<std::string> found;
    const auto tell = [&](const Error& error, Height height) {
        found.set_value(std::to_string(height.value) + " " + to_string(error));
    };
    SECTION("in order") {
        REQUIRE(bench.recover());
        bench.executor->start();
        const SharedBlock one = bench.build(1, genesis_block_digest(bench.genesis.chain));
        REQUIRE(bench.commit({one->digest}, "final 1"));
        FullCheck check(*bench.executor, std::chrono::hours(24), tell);
        CHECK(check.on_timer(FullCheck::Clock::now()) < in_a_day);  // not due yet
        CHECK(check.on_timer(in_a_day) == in_a_day + std::chrono::hours(24));
        REQUIRE(bench.commit({one->digest}, "final 1"));  // after the check on the same strand
        CHECK(check.height() == 1);
    }
    SECTION("money that nobody issued") {
        wire::BalanceRecord balance;
        balance.set_amount(Amount(5).encode());
        REQUIRE(bench.recover({{keys::balance("X-EX", "CNY"), encode(balance)}}));
        bench.executor->start();
        FullCheck check(*bench.executor, std::chrono::hours(24), tell);
        check.on_timer(in_a_day);
        auto answer = found.get_future();
        REQUIRE(answer.wait_for(kPatience) == std::future_status::ready);
        CHECK(answer.get().starts_with("0 INVARIANT_BREACH: money_conserved"));
        CHECK(check.height() == 0);
        bench.stop();
    }
    SECTION("never") {
        FullCheck check(*bench.executor, std::chrono::hours(0), tell);
        CHECK(check.on_timer(in_a_day) == FullCheck::Clock::time_point::max());
    }
}

}  // namespace
}  // namespace sanquan::node
