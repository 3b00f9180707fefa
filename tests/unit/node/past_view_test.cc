// Goal: a question about the past ends in an answer of that time or in a refusal, wherever history fails it. Method: rights
// on an asset whose record has changed often since, asked with every number of steps that is too small.
#include "node/service/past_view.h"

#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/canonical.h"
#include "ledger/model/asset_code.h"
#include "ledger/state/read_meter.h"
#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_store.h"
#include "tests/support/catch.h"
#include "tests/support/virtual_disk.h"

namespace sanquan::node {
namespace {

constexpr std::uint64_t kChanges = 30;

struct AssetHistory {
    explicit AssetHistory(bool keep_history) {
        StateOptions options;
        options.keep_history = keep_history;
        options.tombstones = std::make_shared<MemoryKvStore>();
        store = *StateStore::open(disk, "/state", options);
        StateWrites writes = {{keys::network(), "n"}};
        wire::GrantIndexRecord index;
        wire::GrantRecord grant;
        grant.set_asset(code);
        grant.set_right(wire::USAGE);
        for (const char* id : {"g1", "g2", "g3"}) {  // each rests on the one before
            writes[keys::grant(id)] = encode(grant);
            index.add_grants(id);
            grant.set_parent(id);
        }
        writes[keys::grants(code)] = encode(index);
        change_up_to(kChanges, std::move(writes));
    }

    void change_up_to(std::uint64_t top, StateWrites writes = {}) {
        for (std::uint64_t height = store->height().value + 1; height <= top; ++height) {
            wire::AssetRecord asset;
            asset.set_certificate(std::to_string(height));
            writes[keys::asset(code)] = encode(asset);
            const auto version = store->extend(store->head(), Height{height}, writes);
            REQUIRE(version.has_value());
            REQUIRE(store->commit(*version));
            writes.clear();
        }
    }

    const std::string code = format(AssetCode{"530000", "S01", 1});
    tests::VirtualDisk disk;
    std::unique_ptr<StateStore> store;
};

TEST_CASE("a question that looks too deep into the past is refused, wherever it runs out",
          "[node][past]") {
    const AssetHistory history(/*keep_history=*/true);
    const Chain chain;
    const contracts::BlockContext block{chain, Height{1}, TimeMs{1}, kNewestRules};
    std::uint64_t steps = 1;
    for (bool answered = false; !answered; ++steps) {
        const ReadAllowance allowance(steps);
        const auto view = PastView::open(history.store->head(), Height{1});
        if (!view) {
            CHECK(view.error().code == Code::kTooLong);
            continue;
        }
        const auto rights = contracts::rights_on_asset(**view, block, history.code);
        answered = (*view)->failure().has_value();
        if (answered) {
            REQUIRE(rights);
            CHECK(rights->asset.certificate() == "1");
            CHECK(rights->grants.size() == 3);
        } else {
            CHECK((*view)->failure().error().code == Code::kTooLong);
        }
    }
    CHECK(steps > 3 * kChanges);
}

TEST_CASE("a version that others have overtaken looks no deeper", "[node][past]") {
    AssetHistory history(/*keep_history=*/true);
    const auto version = history.store->head();
    history.change_up_to(10 * kChanges);
    REQUIRE_FALSE(version->try_scan("", "", 1));  // folded: it answers from the log alone
    const ReadAllowance allowance(5);
    const auto value = version->get_at(keys::asset(history.code), Height{1});
    REQUIRE_FALSE(value);
    CHECK(value.error().code == Code::kTooLong);
}

TEST_CASE("the past skips only keys that are neither present nor deleted", "[node][past]") {
    AssetHistory history(/*keep_history=*/true);
    history.change_up_to(kChanges + 1,
                         {{keys::grants(history.code), std::nullopt}, {keys::order("O-1"), "new"}});
    const auto view = *PastView::open(history.store->head(), Height{1});
    CHECK_FALSE(view->may_hold("listing/"));
    CHECK_FALSE(view->may_hold(keys::grant("g4")));
    CHECK(view->get(keys::grants(history.code)).has_value());
    CHECK_FALSE(view->get(keys::order("O-1")).has_value());
    history.change_up_to(10 * kChanges, {{keys::grant("g3"), std::nullopt}});
    CHECK(view->get(keys::grant("g3")).has_value());
    CHECK(view->failure().has_value());
}

TEST_CASE("a node without history has no view of the past", "[node][past]") {
    const AssetHistory history(/*keep_history=*/false);
    const auto view = PastView::open(history.store->head(), Height{1});
    REQUIRE_FALSE(view);
    CHECK(view.error().code == Code::kHistoryPruned);
}

}  // namespace
}  // namespace sanquan::node
