// Goal: an asset's history is told whole, and what one page of it costs the node is bounded and paid for. Method: a public
// asset on a fake ledger whose blocks all hold the same transaction, read by strangers.
#include <boost/json/array.hpp>
#include <future>

#include "ledger/base/limits.h"
#include "ledger/codec/state_asset.pb.h"
#include "node/gateway/views/history_entry.h"
#include "tests/support/catch.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

constexpr const char* kPastAsset = "530000S1200000026S";
const std::string kTarget = std::string("/v1/assets/") + kPastAsset + "/history";

// `operations` that name the asset, with `padding` bytes of text each.
void submit(FakeLedger& ledger, int operations, std::size_t padding) {
    wire::AssetRecord asset;
    asset.set_access(wire::PUBLIC);
    ledger.view().entries[keys::asset(kPastAsset)] = encode(asset);
    client::TransactionBuilder builder(ledger.chain(), "X-SELLER");
    wire::Operation operation;
    operation.mutable_trade_ownership()->set_asset(kPastAsset);
    operation.mutable_trade_ownership()->set_client_reference(std::string(padding, 'r'));
    for (int i = 0; i < operations; ++i) {
        builder.add(operation);
    }
    const auto key = SigningKey::generate();
    const auto unsigned_one = builder.build();
    REQUIRE(unsigned_one);
    ledger.submit(client::sign_transaction(*unsigned_one, {&key}).value().raw, WaitFor::kFinal,
                  std::chrono::seconds(1), [](const auto& outcome) { REQUIRE(outcome); });
}

TEST_CASE("a transaction is decoded once for all its entries", "[gateway][history]") {
    FakeLedger ledger;
    submit(ledger, 2, 0);
    HistoryReader reader(ledger);
    const auto first = reader.load({Height{1}, 0, 0});
    const auto second = reader.load({Height{1}, 0, 1});
    REQUIRE(first);
    REQUIRE(second);
    CHECK(first->transaction == second->transaction);
    CHECK(reader.blocks() == 1);
    CHECK(reader.load({Height{1}, 0, 2}).error().code == Code::kCorrupt);
    CHECK(reader.load({Height{1}, 1, 0}).error().code == Code::kCorrupt);
}

TEST_CASE("whoever reads a long history pays for its entries", "[gateway][history]") {
    GatewayLimits limits;
    limits.anonymous_burst = 10;
    limits.anonymous_requests_per_second = 0.001;
    Server server(limits);
    submit(server.ledger, 500, 0);
    auto client = server.client();
    CHECK(client.get(kTarget + "?limit=500").value().at("entries").as_array().size() == 500);
    CHECK(client.get(kTarget).error().code == Code::kRateLimited);
}

TEST_CASE("a history ends with the state that its stamp names", "[gateway][history]") {
    Server server;
    submit(server.ledger, 1, 0);
    server.ledger.repeat_block(3);
    server.ledger.change_while_read(1'000,
                                    [](MapView&, Height) {});  // each look finds one more block
    const auto history = server.client().get(kTarget).value();
    const std::string height(history.at("stamp").at("height").as_string());
    CHECK(history.at("entries").as_array().size() == std::stoul(height));
    CHECK(history.at("indexed_to").as_string() == height);
    CHECK_FALSE(history.contains("next_cursor"));
}

TEST_CASE("a long answer costs more than a short one", "[gateway]") {
    GatewayLimits limits;
    limits.anonymous_burst = 8;
    limits.anonymous_requests_per_second = 0.001;
    Server server(limits);
    auto& entries = server.ledger.view().entries;
    wire::AssetRecord asset;
    asset.set_access(wire::PUBLIC);
    asset.set_processings(GENERATE(1U, 60U));
    entries[keys::asset(kPastAsset)] = encode(asset);
    entries[keys::dataset(kPastAsset)] = encode(wire::DatasetRecord());
    wire::ProcessingRecord processing;
    for (std::size_t i = 0; i < limits::kProcessingStepsMax; ++i) {
        processing.add_steps()->set_standard(std::string(limits::kReferenceBytesMax * 4, 's'));
    }
    for (std::uint32_t number = 1; number <= asset.processings(); ++number) {
        entries[keys::processing(kPastAsset, number)] = encode(processing);
    }
    auto client = server.client();
    const std::string target = std::string("/v1/assets/") + kPastAsset + "/provenance";
    CHECK(client.get(target));
    CHECK(client.get(target).has_value() == (asset.processings() == 1));
}

TEST_CASE("a page of large blocks is short, and the next one goes on where it ended",
          "[gateway][history]") {
    Server server;
    submit(server.ledger, 1, 1'000'000);
    server.ledger.repeat_block(20);
    auto client = server.client();
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    while (client.get(kTarget + "?limit=1").value().at("indexed_to").as_string() != "20") {
        REQUIRE(std::chrono::steady_clock::now() < deadline);
    }
    std::vector<std::string> heights;
    std::string cursor;
    do {
        const auto page = client.get(kTarget + (cursor.empty() ? "" : "?cursor=" + cursor)).value();
        const auto& entries = page.at("entries").as_array();
        CHECK(entries.size() < 10);
        for (const auto& entry : entries) {
            heights.emplace_back(entry.at("height").as_string());
        }
        const auto* next = page.if_contains("next_cursor");
        cursor = next == nullptr ? "" : std::string(next->as_string());
    } while (!cursor.empty());
    REQUIRE(heights.size() == 20);
    for (std::size_t i = 0; i < heights.size(); ++i) {
        CHECK(heights[i] == std::to_string(i + 1));
    }
}

TEST_CASE("what was undone with its transaction is not told as done", "[gateway][history]") {
    Server server;
    server.ledger.refuse_last_operation_with(Code::kInsufficientFunds);
    submit(server.ledger, 2, 0);
    const auto history = server.client().get(kTarget).value();
    const auto& entries = history.at("entries").as_array();
    REQUIRE(entries.size() == 2);
    for (const auto& entry : entries) {
        CHECK(entry.at("code").as_string() == "INSUFFICIENT_FUNDS");
    }
}

TEST_CASE("the cursor leads through a history that is still being indexed", "[gateway][history]") {
    Server server;
    submit(server.ledger, 1, 0);
    server.ledger.repeat_block(20);
    std::promise<void> never;
    server.ledger.before_reading([slow_disk = never.get_future().share()](Height) {
        slow_disk.wait_for(std::chrono::milliseconds(35));
    });
    auto client = server.client();
    std::size_t found = 0;
    std::string cursor;
    do {
        const auto page = client.get(kTarget + (cursor.empty() ? "" : "?cursor=" + cursor)).value();
        found += page.at("entries").as_array().size();
        const auto* next = page.if_contains("next_cursor");
        cursor = next == nullptr ? "" : std::string(next->as_string());
    } while (!cursor.empty());
    CHECK(found == 20);
}

}  // namespace
}  // namespace sanquan::node
