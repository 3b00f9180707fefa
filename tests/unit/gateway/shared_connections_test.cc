// Goal: reads that go out early change no result, except that an answer is a moment older.
// Method: real gateways. The time in a node's status shows when it answered.
#include "client/lib/shared_connections.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include "tests/support/catch.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

std::string status_time_by(client::LedgerClient& reader) {
    return std::string(reader.get("/v1/status").value().at("time_ms").as_string());
}

TEST_CASE("an early answer serves once, and only its own question", "[gateway][shared]") {
    Server server;
    const auto key = SigningKey::generate();
    server.ledger.add_member("X-BANK", key);
    const client::SharedConnections connections;
    auto signer = server.client();
    auto anybody = server.client();
    signer.authenticate_with(&key);
    server.ledger.set_status_time({1});
    client::expect_reads({.targets = {"/v1/nothing"}, .needs_ledger_time = true});
    CHECK_FALSE(signer.get("/v1/missing"));
    server.ledger.set_status_time({2});
    SECTION("another client of the thread takes it") {
        CHECK(status_time_by(anybody) == "1");
        CHECK(status_time_by(anybody) == "2");
    }
    SECTION("a reader with another key does not") {
        CHECK(status_time_by(signer) == "2");
        CHECK(status_time_by(anybody) == "1");
    }
    SECTION("a transaction outdates it") {
        REQUIRE(
            anybody.submit(sample_transaction(server.ledger.chain(), key), client::Stage::kFinal));
        CHECK(status_time_by(anybody) == "2");
    }
    SECTION("another pin gets neither the answer nor the connection") {
        client::NodeAddress other = server.address;
        other.tls_pin.assign(other.tls_pin.size(), '0');
        const auto answer = client::LedgerClient(server.ledger.chain(), {other}).get("/v1/status");
        REQUIRE_FALSE(answer);
        CHECK(answer.error().code == Code::kWrongServer);
    }
}

TEST_CASE("early reads pass a node that is stopped or gone", "[gateway][shared]") {
    Server server;
    boost::asio::io_context context;
    boost::asio::ip::tcp::acceptor listening(context,
                                             {boost::asio::ip::make_address("127.0.0.1"), 0});
    std::vector nodes{server.address, server.address};
    nodes.at(GENERATE(0U, 1U)).port = std::to_string(listening.local_endpoint().port());
    if (GENERATE(true, false)) {
        listening.close();
    }
    const auto key = SigningKey::generate();
    server.ledger.add_member("X-BANK", key);
    const client::SharedConnections connections;
    client::LedgerClient reader(server.ledger.chain(), nodes);
    reader.authenticate_with(&key);
    server.ledger.set_status_time({1});
    client::expect_reads({.targets = {"/v1/status"}, .other_nodes = client::OtherNodes::kAsk});
    CHECK(status_time_by(reader) == "1");
    CHECK(status_time_by(reader) == "1");
}

}  // namespace
}  // namespace sanquan::node
