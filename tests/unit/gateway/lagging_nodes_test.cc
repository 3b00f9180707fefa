// Goal: no client takes an answer from a node that lacks the blocks in question.
// Method: gateways over fake ledgers of different heights, of which one has pruned.
#include "client/lib/lagging_nodes.h"

#include <string>
#include <vector>

#include "node/gateway/views/period.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

struct PrunedAndLagging {
    PrunedAndLagging() {
        pruned.ledger.grow_to(200);
        pruned.ledger.begin_at(100);
        lagging.ledger.grow_to(10);
        lagging.address.name = "restored";
    }

    Server pruned;
    Server lagging;
};

TEST_CASE_METHOD(PrunedAndLagging, "history is missing until the node that keeps it has caught up",
                 "[gateway][client][lag]") {
    const std::string place = GENERATE("archive", "first validator", "second validator");
    CAPTURE(place);
    std::vector<client::NodeAddress> validators{pruned.address};
    if (place != "archive") {
        validators.insert(place == "first validator" ? validators.begin() : validators.end(),
                          lagging.address);
    }
    client::LedgerClient client(pruned.ledger.chain(), validators);
    if (place == "archive") {
        client.read_history_from({lagging.address});
    }
    const auto missing = client.get("/v1/headers/50");
    REQUIRE_FALSE(missing);
    CHECK(missing.error().code == Code::kHistoryPruned);
    CHECK(missing.error().context.starts_with("restored has only reached block 10 of 200"));
    CHECK(client::awaits_lagging_node(missing.error()));
    CHECK(client.get("/v1/headers/5"));
    CHECK(client.get("/v1/status").value().at("height") == "200");
    lagging.ledger.grow_to(200);
    CHECK(client.get("/v1/headers/50"));
}

TEST_CASE_METHOD(PrunedAndLagging, "lost blocks are refused by name, unless a node has them",
                 "[gateway][client][lag]") {
    Server late;
    late.ledger.grow_to(200);
    late.ledger.begin_at(60);
    late.ledger.record_loss(60);
    pruned.ledger.record_loss(60);
    CHECK(pruned.client().get("/v1/headers/70").error().code == Code::kHistoryPruned);
    std::vector nodes{pruned.address, late.address};
    if (GENERATE(false, true)) {
        std::swap(nodes[0], nodes[1]);
    }
    client::LedgerClient client(pruned.ledger.chain(), nodes);
    const Error lost = client.get("/v1/headers/59").error();
    CHECK(lost.code == Code::kHistoryLost);
    CHECK(lost.context.starts_with("blocks 1 to 59, made before "));
    CHECK(client.follow(20, [](const auto&) { return false; }).error().code == Code::kHistoryLost);
    CHECK(client.get("/v1/transactions/" + std::string(64, 'a')).error().code ==
          Code::kHistoryLost);
    CHECK(client.get("/v1/headers/60"));
    CHECK(client.get("/v1/headers/201").error().code == Code::kNotFound);
    client.read_history_from({lagging.address});
    CHECK(client.get("/v1/headers/5"));
}

TEST_CASE_METHOD(PrunedAndLagging, "a second archive answers for one that lags",
                 "[gateway][client][lag]") {
    Server level;
    level.ledger.grow_to(200);
    auto client = pruned.client();
    CHECK_FALSE(client::awaits_lagging_node(client.get("/v1/headers/50").error()));
    client.read_history_from({lagging.address, level.address});
    CHECK(client.get("/v1/headers/50"));
}

TEST_CASE_METHOD(PrunedAndLagging, "an archive is waited for while it catches up",
                 "[gateway][client][lag]") {
    lagging.ledger.before_reading([&](Height) { lagging.ledger.grow_to(200); });
    auto client = pruned.client();
    client.read_history_from({lagging.address});
    pruned.ledger.begin_at(300);
    CHECK(client.get("/v1/headers/250").error().code == Code::kNotFound);
}

TEST_CASE_METHOD(PrunedAndLagging,
                 "old events come only from an archive that can reach the present",
                 "[gateway][client][lag]") {
    auto client = pruned.client();
    client.read_history_from({lagging.address});
    const auto stop = [](const client::LedgerEvent&) { return false; };
    const Status refused = client.follow(2, stop);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().code == Code::kHistoryPruned);
    lagging.ledger.grow_to(200);
    CHECK(client.follow(2, stop));
}

TEST_CASE_METHOD(PrunedAndLagging,
                 "it takes two validators of four to pass over the own audit node",
                 "[gateway][client][lag]") {
    const bool are_two_ahead = GENERATE(false, true);
    client::LedgerClient client(
        pruned.ledger.chain(), {pruned.address, lagging.address,
                                are_two_ahead ? pruned.address : lagging.address, lagging.address});
    bool has_warned = false;
    client.read_first_from(lagging.address, [&] { has_warned = true; });
    CHECK(client.get_response("/v1/genesis").value().height == (are_two_ahead ? "200" : "10"));
    CHECK(has_warned == are_two_ahead);
    CHECK(client.get_response("/v1/status").value().height == "10");
}

TEST_CASE("a node that knows itself far behind gives no short table and denies no transaction",
          "[gateway][client][lag]") {
    Server server;
    const auto key = SigningKey::generate();
    server.ledger.begin_with(testing::decoded_sample());
    server.ledger.add_member("X-A", key, wire::AUDITOR);
    auto client = server.client();
    client.authenticate_with(&key);
    REQUIRE(client.submit(sample_transaction(server.ledger.chain(), key), client::Stage::kFinal));
    const std::string unknown = "/v1/transactions/" + std::string(64, 'f');
    server.ledger.fall_behind(64);
    CHECK(client.get("/v1/reports/catalogue"));
    CHECK(client.get(unknown).error().code == Code::kNotFound);
    server.ledger.fall_behind(65);
    const auto refused = client.get("/v1/reports/catalogue");
    REQUIRE_FALSE(refused);
    CHECK(refused.error().code == Code::kNodeBehind);
    CHECK(client.get(unknown).error().code == Code::kNodeBehind);
    CHECK(client.get("/v1/reports/catalogue?at=1"));
    // Released programs rely on the node's own refusal.
    const auto period = period_of(server.ledger, Call());
    REQUIRE_FALSE(period);
    CHECK(period.error().code == Code::kNodeBehind);
}

}  // namespace
}  // namespace sanquan::node
