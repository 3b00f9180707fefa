// Goal: what a node remembers between blocks answers only for the state or the block that it belongs to.
// Method: forks of a real state store, and traces of known size.
#include "node/executor/carried_records.h"

#include <memory>

#include "contracts/block_trace.h"
#include "ledger/state/read_cache.h"
#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_store.h"
#include "node/service/recent_traces.h"
#include "tests/support/catch.h"
#include "tests/support/virtual_disk.h"

namespace sanquan::node {
namespace {

std::unique_ptr<StateStore> empty_state_store(Env& env) {
    StateOptions options;
    options.tombstones = std::make_shared<MemoryKvStore>();
    return StateStore::open(env, "/state", options).value();
}

TEST_CASE("carried records answer for no other state", "[node][executor]") {
    tests::VirtualDisk disk;
    const auto store = empty_state_store(disk);
    const auto left = store->extend(store->head(), Height{1}, {{"balance/a", "1"}}).value();
    const auto right = store->extend(store->head(), Height{1}, {{"balance/a", "2"}}).value();
    CarriedRecords carried;
    const auto read = [&](const StateVersion& state) {
        return ReadCache(state, &carried.lend(state.root())).share("balance/a");
    };
    const SharedValue first = read(*left);
    carried.settle(left->root());
    CHECK(read(*left) == first);
    SECTION("a fork") {
        carried.settle(left->root());
        CHECK(read(*right)->bytes() == "2");
    }
    SECTION("a block that failed after it had changed them") {
        carried.settle(left->root());
        carried.lend(left->root()).update(split_key("balance/a"), value_from("3"));
        CHECK(read(*left)->bytes() == "1");
    }
}

TEST_CASE("a table is empty only in the states that have none of its keys", "[state][executor]") {
    tests::VirtualDisk disk;
    const auto store = empty_state_store(disk);
    const bool is_durable = GENERATE(false, true);
    auto state = store->head();
    const auto holds_after = [&](const StateWrites& writes, ByteView key) {
        state = store->extend(state, state->height().next(), writes).value();
        REQUIRE((!is_durable || store->commit(state)));
        const ReadCache cache(*state);
        REQUIRE(!cache.get("freeze/never"));
        REQUIRE(cache.get(key) == state->get(key));
        return state->may_hold("freeze/");
    };
    CHECK(!holds_after({{"freeze", "x"}, {"freeze-of/a", "x"}, {"freezes/a", "x"}}, "freeze"));
    CHECK(holds_after({{"freeze/a", "x"}}, "freeze/a"));
    CHECK(holds_after({{"freeze/a", std::nullopt}, {"freeze/", "x"}}, "freeze/"));
    CHECK(holds_after({{"freeze/", std::nullopt}, {"freeze/z", "x"}}, "freeze/z"));
    CHECK(!holds_after({{"freeze/z", std::nullopt}}, "freezes/a"));
}

TEST_CASE("traces wait within a bound, and are taken once", "[node][journal]") {
    tests::VirtualDisk disk;
    const auto store = empty_state_store(disk);
    const auto state = store->head();
    Overlay overlay(*state);
    overlay.put("order/a", "x");
    const auto trace = std::make_shared<contracts::BlockTrace>();
    trace->add(0, 0, overlay.changes());
    RecentTraces recent(3 * trace->bytes());
    for (const std::uint64_t height : {1U, 2U, 4U, 5U}) {
        recent.add(Height{height}, trace);
    }
    CHECK(recent.oldest() == Height{2});
    CHECK(recent.take(Height{3}) == nullptr);
    CHECK(recent.take(Height{4}) == trace);
    CHECK(recent.take(Height{4}) == nullptr);
    CHECK(recent.oldest() == Height{5});
}

}  // namespace
}  // namespace sanquan::node
