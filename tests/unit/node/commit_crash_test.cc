// Goal: whatever write or sync of a commit is the last before the power goes, the node starts again on a state and blocks of
// one height, with all that it had reported as stored, and ends where a node ends that never stopped. Method: state log, index
// checkpoints, tombstones and blocks lie on one virtual disk, so that their writes have one order; the power goes at each in
// turn, then at each of the recovery. LevelDB writes past that disk: in its place stands a log of batches that keeps what
// LevelDB promises (each batch whole or not at all, none without those before it), to which ../store/leveldb_test.cc holds
// the real one.
#include <algorithm>
#include <future>

#include "contracts/genesis_state.h"
#include "ledger/base/checksum.h"
#include "ledger/model/state_keys.h"
#include "ledger/proof/big_endian.h"
#include "tests/support/catch.h"
#include "tests/support/logged_errors.h"
#include "tests/unit/contracts/signed_transaction.h"
#include "tests/unit/node/executor_bench.h"

namespace sanquan::testing {
namespace {

using Loss = tests::VirtualDisk::Loss;
using Range = std::vector<node::SharedBlock>;

void append_text(Bytes& out, ByteView text) {
    append_u32(out, static_cast<std::uint32_t>(text.size()));
    out.append(text);
}

Bytes take_text(ByteView& in) {
    const ByteView text = in.substr(4, load_u32(in));
    in.remove_prefix(4 + text.size());
    return Bytes(text);
}

// log := (checksum of the batch (4) ‖ its length (4) ‖ batch)*; batch := (is it put? (1) ‖ key ‖ value)*
class LoggedKv final : public KvStore {
  public:
    static Result<std::unique_ptr<KvStore>> open(tests::VirtualDisk& disk,
                                                 const std::string& directory) {
        const std::string path = directory + "/log";
        const bool is_new = !disk.exists(path);
        auto store = std::make_unique<LoggedKv>();
        SANQUAN_TRY_ASSIGN(store->log_, disk.open_append(path));
        if (is_new) {
            SANQUAN_TRY(disk.sync_directory(directory));
        }
        const Bytes log = disk.content(path);
        SANQUAN_TRY_ASSIGN(const std::size_t whole, store->replay(log));
        if (whole < log.size()) {
            SANQUAN_TRY(disk.truncate_file(path, whole));
        }
        return std::unique_ptr<KvStore>(std::move(store));
    }

    Result<std::optional<Bytes>> get(ByteView key) const override { return kv_.get(key); }
    Result<std::vector<std::pair<Bytes, Bytes>>> scan(const KvRange& range) const override {
        return kv_.scan(range);
    }
    Status write(const KvBatch& batch, bool sync) override {
        Bytes body;
        for (const KvBatch::Item& item : batch.items()) {
            body.push_back(item.is_put ? '\1' : '\0');
            append_text(body, item.key);
            append_text(body, item.value);
        }
        Bytes record;
        append_u32(record, crc32c(body));
        append_text(record, body);
        SANQUAN_TRY(log_->append(record));
        if (sync) {
            SANQUAN_TRY(log_->sync());
        }
        return kv_.write(batch, sync);
    }

  private:
    // Applies the batches before the first that is not whole; the bytes that they take.
    Result<std::size_t> replay(ByteView log) {
        ByteView rest = log;
        while (rest.size() > 8) {
            const std::uint32_t length = load_u32(rest.substr(4));
            ByteView body = rest.substr(8, length);
            // A length of zero is what a lost sector says.
            if (length == 0 || body.size() < length || crc32c(body) != load_u32(rest)) {
                break;
            }
            rest.remove_prefix(8 + body.size());
            KvBatch batch;
            while (!body.empty()) {
                const bool is_put = body.front() != '\0';
                body.remove_prefix(1);
                const Bytes key = take_text(body);
                const Bytes value = take_text(body);
                is_put ? batch.put(key, value) : batch.erase(key);
            }
            SANQUAN_TRY(kv_.write(batch, /*sync=*/true));
        }
        return log.size() - rest.size();
    }

    std::unique_ptr<AppendFile> log_;
    MemoryKvStore kv_;
};

struct StartedNode {
    std::unique_ptr<StateStore> state;
    std::unique_ptr<BlockStore> blocks;
    node::TxPool pool{{}};
    node::WorkerPool workers{1, {}};
    std::unique_ptr<node::Executor> executor;

    // In the order of Node::open().
    Status open(tests::VirtualDisk& disk, const Chain& chain, const node::GenesisBlock& genesis,
                std::uint64_t segment_bytes) {
        StateOptions options;
        options.hash = chain.hash;
        // An index checkpoint whenever there is something new for one.
        options.checkpoint_bytes = 1;
        options.segment_bytes = segment_bytes;
        SANQUAN_TRY_ASSIGN(options.tombstones, LoggedKv::open(disk, "/tombstones"));
        SANQUAN_TRY_ASSIGN(state, StateStore::open(disk, "/state", options));
        SANQUAN_TRY_ASSIGN(auto kv, LoggedKv::open(disk, "/blocks"));
        SANQUAN_TRY_ASSIGN(blocks, BlockStore::open(std::move(kv), chain.hash));
        executor = std::make_unique<node::Executor>(
            node::ExecutorParts{chain,
                                *state,
                                *blocks,
                                pool,
                                workers,
                                [](const PublicKey&, ByteView, ByteView) { return true; },
                                {},
                                std::chrono::milliseconds(1),
                                [] { return TimeMs{}; }},
            node::ExecutorEvents{[](const node::SharedExecution&) {}, [](const auto&) {},
                                 [](const Error&, const node::ExecutedBlock&) {},
                                 [](const Error&) {}});
        SANQUAN_TRY(executor->recover(genesis));
        executor->start();
        return {};
    }

    // Makes each range final with one commit, but for what is stored already, until one fails; the last height that was
    // reported as stored.
    Height commit(const std::vector<Range>& ranges) {
        Height reported;
        for (const Range& range : ranges) {
            auto done = std::make_shared<std::promise<Status>>();
            auto status = done->get_future();
            executor->append_certified(range, "certificate", [done](Status stored) {
                done->set_value(std::move(stored));
            });
            REQUIRE(status.wait_for(std::chrono::seconds(20)) == std::future_status::ready);
            if (!status.get()) {
                break;
            }
            reported = range.back()->header.height;
        }
        return reported;
    }
};

wire::Operation redemption_of(const wire::IssueMoney& issued) {
    wire::Operation operation;
    auto& redeemed = *operation.mutable_redeem_money();
    redeemed.set_from(issued.to());
    *redeemed.mutable_money() = issued.money();
    redeemed.set_reference(issued.reference());
    return operation;
}

// The node that never stops: it makes the blocks, and says which state belongs to each height.
struct Original : ExecutorBench {
    std::vector<Range> ranges;

    Original() {
        commit(tip);
        Range more;
        for (const char* reference : {"one", "two"}) {
            const wire::Operation issued = issue("X-BANK", 7, reference);
            // Its balance comes and goes, so that there are tombstones.
            for (const auto& operation : {issued, redemption_of(issued.issue_money())}) {
                const StateRoot before = state->root();
                const Bytes raw =
                    sign(genesis, body_of(genesis, "X-BANK", {operation}), {"X-BANK"});
                more.push_back(finalize(raw, executor->head()->header.view.next()));
                REQUIRE(state->root() != before);
            }
        }
        ranges = {{final_block}, {tip}, {more[0], more[1], more[2]}, {more[3]}};
    }
};

}  // namespace

TEST_CASE("a crash at every step of committing blocks", "[node][executor][crash]") {
    const Loss loss = GENERATE(Loss::kNothing, Loss::kUnsynced, Loss::kTorn, Loss::kReordered);
    // With a segment for each record, no records share a sync.
    const std::uint64_t segment_bytes = GENERATE(1U, 1U << 20U);
    logged_errors();  // from now on the log, which tells of every crash, goes to a file
    const Original original;
    const std::vector<Range>& ranges = original.ranges;
    const Height last = ranges.back().back()->header.height;
    const Chain& chain = original.genesis.chain;
    const node::GenesisBlock genesis{original.genesis.bytes, genesis_header(original.genesis),
                                     contracts::genesis_state(original.genesis).value()};
    for (std::uint64_t step = 1;; ++step) {
        tests::VirtualDisk disk;
        disk.arm(step);
        Height reported;
        {
            StartedNode first;
            if (first.open(disk, chain, genesis, segment_bytes)) {
                reported = first.commit(ranges);
            }
        }
        INFO("step " << step << ", reported " << reported.value);
        if (!disk.power_is_off()) {
            CHECK(reported == last);
            CHECK(step > (segment_bytes == 1 ? 60U : 40U));
            break;
        }
        disk.restart(loss, step);

        // The power goes again and again, one step later each time, until a start ends before it does.
        std::unique_ptr<StartedNode> started;
        for (std::uint64_t again = 1; started == nullptr; ++again) {
            disk.arm(again);
            started = std::make_unique<StartedNode>();
            const Status opened = started->open(disk, chain, genesis, segment_bytes);
            if (disk.power_is_off()) {
                started.reset();
                disk.restart(loss, step + again);
                continue;
            }
            INFO("start " << again << (opened ? "" : ": " + to_string(opened.error())));
            REQUIRE(opened.has_value());
        }
        disk.arm(0);

        // What becomes final at once is there as a whole or not at all.
        const auto next = std::find_if(ranges.begin(), ranges.end(), [&](const Range& range) {
            return range.back()->header.height > reported;
        });
        REQUIRE(next != ranges.end());
        const Height height = started->state->height();
        REQUIRE((height == reported || height == next->back()->header.height));
        REQUIRE(started->blocks->height() == height);
        REQUIRE(started->blocks->verify());
        REQUIRE(started->executor->head()->digest == original.blocks->digest(height).value());
        REQUIRE(started->state->root() == original.state->root_at(height).value());

        REQUIRE(started->commit(ranges) == last);
        REQUIRE(started->blocks->height() == last);
        REQUIRE(started->state->root() == original.state->root());
        const Bytes balance = keys::balance("X-BANK", "CNY");
        for (Height at{1}; at <= last; at = at.next()) {
            REQUIRE(started->state->head()->get_at(balance, at).value() ==
                    original.state->head()->get_at(balance, at).value());
        }
    }
}

}  // namespace sanquan::testing
