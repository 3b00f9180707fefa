// Goal: a replay shows every past state exactly. Method: seeded writes and deletions against a map for each height, while
// the ledger grows.
#include "node/service/state_replay.h"

#include <random>

#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_store.h"
#include "tests/support/catch.h"
#include "tests/support/virtual_disk.h"

namespace sanquan::node {
namespace {

TEST_CASE("a replay shows each past state, in any order", "[journal]") {
    tests::VirtualDisk disk;
    StateOptions options;
    options.tombstones = std::make_shared<MemoryKvStore>();
    const auto store = *StateStore::open(disk, "/state", options);
    const std::string names = "abcdefgh";  // later ones change less often
    std::vector<StateWrites> states(1);
    std::mt19937 dice(15);
    const auto grow = [&] {
        StateWrites writes;
        StateWrites next = states.back();
        for (std::size_t i = 0; i < names.size(); ++i) {
            if (dice() % (i * i + 1) == 0) {
                const Bytes key(1, names[i]);
                next[key] = writes[key] =
                    dice() % 25 <= i ? std::nullopt : std::optional(std::to_string(dice()));
            }
        }
        REQUIRE(store->commit(store->extend(store->head(), Height{states.size()}, writes).value()));
        states.push_back(next);
    };
    while (states.size() < 120) {
        grow();
    }
    const StateReplay replay = make_state_replay([&] { return store->head(); });
    for (std::uint64_t turn = 0; turn < 240; ++turn) {
        const std::uint64_t at = turn < 200 ? turn : dice() % states.size();
        const auto view = replay(Height{at}).value();
        grow();
        for (const char name : names) {
            const Bytes key(1, name);
            INFO(key << " at " << at);
            REQUIRE((view->get(key) == states[at][key]));
        }
    }
    CHECK_FALSE(replay(Height{states.size()}));
}

}  // namespace
}  // namespace sanquan::node
