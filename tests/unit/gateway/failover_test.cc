// Goal: a client gets its answer while any node of its profile can give it. Method: before a node that answers stands one
// that is silent: the system takes its connections and nobody shakes hands, or its ledger holds every reply back.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include "client/lib/bulk_submitter.h"
#include "tests/support/catch.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

namespace asio = boost::asio;

TEST_CASE("a block time ahead of the clock needs two nodes of four",
          "[gateway][client][block_time]") {
    Server liar;
    Server honest;
    const TimeMs before = client::now_ms();
    const TimeMs ahead{before.value + 3'600'000};
    liar.ledger.set_status_time({ahead.value + 3'600'000});
    client::NodeAddress unusable = honest.address;
    unusable.port = liar.address.port;  // its key is not the pinned one
    const auto time_with = [&](const client::NodeAddress& last) {
        return client::LedgerClient(liar.ledger.chain(), {liar.address, unusable, unusable, last})
            .ledger_time();
    };
    for (const TimeMs time : {time_with(unusable), time_with(honest.address)}) {
        CHECK(time >= before);
        CHECK(time <= client::now_ms());
    }
    honest.ledger.set_status_time(ahead);
    CHECK(time_with(honest.address) == ahead);
}

TEST_CASE("a node whose process is stopped is left for the next one", "[gateway][client]") {
    Server server;
    asio::io_context context;
    const asio::ip::tcp::acceptor listening(context, {asio::ip::make_address("127.0.0.1"), 0});
    client::NodeAddress stopped = server.address;
    stopped.port = std::to_string(listening.local_endpoint().port());
    client::LedgerClient client(server.ledger.chain(), {stopped, server.address});
    const auto transaction = sample_transaction(server.ledger.chain(), SigningKey::generate());
    const auto sent =
        client.submit(transaction, client::Stage::kFinal, std::chrono::milliseconds(1'000));
    REQUIRE(sent);
    CHECK(sent->accepted);

    client::HttpClient http(stopped);
    const auto alone = http.request(client::HttpRequest(), std::chrono::milliseconds(50));
    REQUIRE_FALSE(alone);
    CHECK(alone.error().code == Code::kUnreachable);
}

TEST_CASE("after a silence the same transaction goes to the next node", "[gateway][client]") {
    Server silent;
    Server server;
    silent.ledger.hold();
    client::LedgerClient client(server.ledger.chain(), {silent.address, server.address});
    const auto transaction = sample_transaction(server.ledger.chain(), SigningKey::generate());
    const auto unanswered =
        client.submit(transaction, client::Stage::kFinal, std::chrono::milliseconds(1));
    REQUIRE_FALSE(unanswered);
    CHECK(unanswered.error().code == Code::kTimeout);
    CHECK(unanswered.error().context.find(transaction.id.hex()) != std::string::npos);
    CHECK(silent.ledger.held() == 1);
    const auto repeated = client.submit(transaction, client::Stage::kFinal);
    REQUIRE(repeated);
    CHECK(repeated->id == transaction.id);
    silent.gateway->stop();
    silent.ledger.drop_held();
}

TEST_CASE("what one node does not know is asked of the next one", "[gateway][client]") {
    Server late;  // it lags, or began with a snapshot
    Server server;
    const auto transaction = sample_transaction(server.ledger.chain(), SigningKey::generate());
    REQUIRE(server.client().submit(transaction, client::Stage::kFinal));
    client::LedgerClient client(server.ledger.chain(), {late.address, server.address});
    CHECK(client.get("/v1/transactions/" + transaction.id.hex()));
    const auto none = client.get("/v1/transactions/" + std::string(64, 'f'));
    REQUIRE_FALSE(none);
    CHECK(none.error().code == Code::kNotFound);
}

TEST_CASE("a node that does not know who asks does not end the search for a record",
          "[gateway][client]") {
    Server late;
    Server stranger;  // lags, too: the key was registered since
    Server server;
    const auto key = SigningKey::generate();
    late.ledger.add_member("X-NEW", key);
    server.ledger.add_member("X-NEW", key);
    const auto transaction = sample_transaction(server.ledger.chain(), key);
    REQUIRE(server.client().submit(transaction, client::Stage::kFinal));
    client::LedgerClient client(server.ledger.chain(),
                                {late.address, stranger.address, server.address});
    client.authenticate_with(&key);
    CHECK(client.get("/v1/transactions/" + transaction.id.hex()));
    const auto none = client.get("/v1/transactions/" + std::string(64, 'f'));
    REQUIRE_FALSE(none);
    CHECK(none.error().code == Code::kNotFound);
}

TEST_CASE("a node with another key than the profile's is left for the next one",
          "[gateway][client]") {
    Server server;
    client::NodeAddress changed = server.address;
    changed.tls_pin = spki_hash(SigningKey::generate()).value().hex();
    client::LedgerClient client(server.ledger.chain(), {changed, server.address});
    const auto transaction = sample_transaction(server.ledger.chain(), SigningKey::generate());
    CHECK(client.submit(transaction, client::Stage::kFinal));

    client::BulkOptions options;
    options.connections = 1;
    bool is_first = true;
    std::size_t accepted = 0;
    REQUIRE(client::submit_all(
        {changed, server.address}, options,
        [&]() -> std::optional<client::SubmitTask> {
            return std::exchange(is_first, false)
                       ? std::optional(client::SubmitTask{1, transaction})
                       : std::nullopt;
        },
        [&](const client::SubmitResult& sent) { accepted += sent.response ? 1U : 0U; }));
    CHECK(accepted == 1);
}

}  // namespace
}  // namespace sanquan::node
