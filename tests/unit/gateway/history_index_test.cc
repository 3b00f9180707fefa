// Goal: the history index says what the blocks say, whatever it was found as, and keeps nobody waiting.
// Method: an index over a fake ledger and a store in memory that holds what another index left.
#include "node/index/history_index.h"

#include <functional>
#include <future>

#include "ledger/store/memory_kv_store.h"
#include "node/index/index_keys.h"
#include "node/index/subjects.h"
#include "tests/support/catch.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

// Any text may stand in an operation: it must not stand for a subject of the index.
TEST_CASE("a subject with a zero byte opens nothing of others", "[gateway]") {
    FakeLedger ledger;
    const auto key = SigningKey::generate();
    client::TransactionBuilder builder(ledger.chain(), "X-EVIL");
    const Bytes place = Bytes(7, '\0') + '\1' + Bytes(8, '\0');
    wire::Operation forged;
    forged.mutable_record_use()->set_grant("MINE" + Bytes(1, '\0') + place);
    builder.add(forged);
    wire::Operation longer;
    longer.mutable_record_use()->set_grant("MINE" + Bytes(1, '\0') + "x");
    builder.add(longer);
    const auto unsigned_one = builder.build();
    REQUIRE(unsigned_one);
    ledger.submit(client::sign_transaction(*unsigned_one, {&key}).value().raw, WaitFor::kFinal,
                  std::chrono::seconds(1), [](const auto&) {});
    HistoryIndex index(ledger, std::make_unique<MemoryKvStore>());
    const auto page = index.find("MINE", "", 10);
    REQUIRE(page);
    CHECK(page->places.empty());
    CHECK(page->indexed_to == Height{1});
    CHECK(index.find("MINE" + Bytes(1, '\0') + place, "", 10)->places.empty());
    CHECK_FALSE(is_subject("MINE" + Bytes(1, '\0')));
    CHECK_FALSE(is_subject(std::string(65, 'x')));
    CHECK_FALSE(is_subject(""));
    CHECK(is_subject("530000S0100000001S"));
    MapView empty;
    CHECK(subjects_of(empty, forged, {}).empty());
    wire::Operation honest;
    honest.mutable_record_use()->set_grant("MINE");
    CHECK(subjects_of(empty, honest, {""}) == std::set<std::string>{"MINE"});
}

TEST_CASE("a history index of another chain or ahead of the ledger is built again", "[gateway]") {
    FakeLedger ledger;
    const auto key = SigningKey::generate();
    const auto transaction = sample_transaction(ledger.chain(), key);
    ledger.submit(transaction.raw, WaitFor::kFinal, std::chrono::seconds(1), [](const auto&) {});
    auto store = std::make_unique<MemoryKvStore>();
    KvBatch batch;
    SECTION("another chain") { batch.put("c", Bytes(32, 'x')); }
    SECTION("ahead") { batch.put("c", ledger.chain().id.bytes() + Bytes(index_keys::kVersion)); }
    SECTION("an older form") { batch.put("c", ledger.chain().id.bytes()); }
    batch.put("h", Bytes(7, '\0') + Bytes(1, '\x09'));
    batch.put("eX-BUYER" + Bytes(1, '\0') + Bytes(16, '\x05'), "");
    REQUIRE(store->write(batch, /*sync=*/false));
    HistoryIndex index(ledger, std::move(store));
    const auto page = index.find("X-BUYER", "", 10);
    REQUIRE(page);
    REQUIRE(page->places.size() == 1);
    CHECK(page->places[0].height == Height{1});
    CHECK(page->indexed_to == Height{1});
}

TEST_CASE("a history index that outlived its blocks is built again", "[gateway]") {
    FakeLedger ledger;
    const auto key = SigningKey::generate();
    ledger.submit(sample_transaction(ledger.chain(), key).raw, WaitFor::kFinal,
                  std::chrono::seconds(1), [](const auto&) {});
    ledger.repeat_block(6);
    auto store = std::make_unique<MemoryKvStore>();
    KvBatch batch;
    batch.put("c", ledger.chain().id.bytes() + Bytes(index_keys::kVersion));
    batch.put("h", Bytes(7, '\0') + Bytes(1, '\x03'));
    batch.put(index_keys::size(3), index_keys::with_number({}, 3));
    batch.put("eX-BUYER" + Bytes(1, '\0') + Bytes(7, '\0') + Bytes(1, '\x02') + Bytes(8, '\0'), "");
    REQUIRE(store->write(batch, /*sync=*/false));
    const std::uint64_t first =
        GENERATE(0U, 3U, 5U);  // none lost; up to within what was indexed; beyond it
    ledger.begin_at(first);
    HistoryIndex index(ledger, std::move(store));
    const auto page = index.find("X-BUYER", "", 10);
    REQUIRE(page);
    REQUIRE(page->places.size() == (first == 0 ? 4 : 7 - first));
    CHECK(page->places[0].height == Height{first == 0 ? 2 : first});
    CHECK(page->indexed_from == Height{first == 0 ? 1 : first});
}

TEST_CASE("nobody waits for a history index that somebody else's question builds", "[gateway]") {
    FakeLedger ledger;
    const auto key = SigningKey::generate();
    ledger.submit(sample_transaction(ledger.chain(), key).raw, WaitFor::kFinal,
                  std::chrono::seconds(1), [](const auto&) {});
    ledger.grow_to(100);
    std::promise<void> reading;
    std::promise<void> go_on;
    ledger.before_reading([&, told = go_on.get_future().share()](Height height) {
        if (height == Height{1}) {
            reading.set_value();
            told.wait_for(std::chrono::seconds(20));
        }
    });
    HistoryIndex index(ledger, std::make_unique<MemoryKvStore>());
    auto first = std::async(std::launch::async, [&] { return index.find("X-BUYER", "", 10); });
    REQUIRE(reading.get_future().wait_for(std::chrono::seconds(20)) == std::future_status::ready);
    auto second = std::async(std::launch::async, [&] { return index.find("X-BUYER", "", 10); });
    CHECK(second.wait_for(std::chrono::seconds(10)) == std::future_status::ready);
    go_on.set_value();
    CHECK(second.get().value().indexed_to == Height{0});
    CHECK(first.get().value().places.size() == 1);
}

}  // namespace
}  // namespace sanquan::node
