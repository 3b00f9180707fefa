// Goal: a block sees its parent's values whether the worker is ahead, behind or absent, and the worker spares it the reads.
// Method: 200 assets below 70 MB of newer values, and one worker that the test can hold back.
#include "node/executor/read_ahead.h"

#include <future>
#include <string>

#include "ledger/codec/canonical.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/state/read_meter.h"
#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_store.h"
#include "tests/support/catch.h"
#include "tests/support/virtual_disk.h"

namespace sanquan::node {
namespace {

constexpr int kColdAssets = 200;

Bytes asset_named(const std::string& number) {
    wire::AssetRecord asset;
    asset.set_responsible_officer(number);
    return encode(asset);
}

std::unique_ptr<StateStore> store_with_cold_assets(Env& env) {
    StateOptions options;
    options.tombstones = std::make_shared<MemoryKvStore>();
    auto store = StateStore::open(env, "/state", options).value();
    for (std::uint64_t height = 1; height <= 8; ++height) {
        StateWrites writes;
        for (int i = 0; i < kColdAssets; ++i) {
            const std::string number = std::to_string(i);
            if (height == 1) {
                writes[keys::asset(number)] = asset_named(number);
            } else {
                writes["filler/" + std::to_string(height) + "/" + number] = Bytes(50'000, 'v');
            }
        }
        REQUIRE(store->commit(store->extend(store->head(), Height{height}, writes).value()));
    }
    return store;
}

// Returns the bytes that this thread had to read.
std::uint64_t read_all_assets(const ReadView& view) {
    const ReadAllowance meter(0);
    for (int i = 0; i < kColdAssets; ++i) {
        REQUIRE(view.get(keys::asset(std::to_string(i))) == asset_named(std::to_string(i)));
    }
    REQUIRE(view.share(keys::asset(std::to_string(kColdAssets))) == nullptr);
    return meter.bytes();
}

TEST_CASE("a block's records are read ahead, and nothing waits for that", "[node][read_ahead]") {
    tests::VirtualDisk disk;
    const auto store = store_with_cold_assets(disk);
    const auto state = store->head();
    Transaction sales;  // every asset twice, and one that does not exist
    for (int i = 0; i < 2 * kColdAssets + 1; ++i) {
        sales.body.add_operations()->mutable_trade_ownership()->set_asset(std::to_string(i / 2));
    }
    std::promise<void> released;
    std::promise<void> drained;
    WorkQueueLimits limits{};
    limits.back() = {8, 0};
    WorkerPool workers(1, limits);
    workers.post(WorkClass::kReadAhead, 0, [&] { released.get_future().wait(); });
    CHECK(read_all_assets(ReadAheadView(*state, {&sales}, KeptRecords(0), workers)) > 0);

    const ReadAheadView view(*state, {&sales}, KeptRecords(0), workers);
    workers.post(WorkClass::kReadAhead, 0, [&] { drained.set_value(); });
    released.set_value();
    read_all_assets(view);  // beside the worker
    REQUIRE(drained.get_future().wait_for(std::chrono::minutes(1)) == std::future_status::ready);
    CHECK(read_all_assets(view) == 0);
    CHECK(view.get("filler/2/0") == Bytes(50'000, 'v'));
}

}  // namespace
}  // namespace sanquan::node
