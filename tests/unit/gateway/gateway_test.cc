// Goal: the gateway serves members and strangers as D9 says, over real TLS, and hostile bytes end
// in a refusal. Method: a gateway on a free port over a fake ledger; libsanquan as the well-behaved
// client, a raw TLS socket as the other.
#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <boost/json/serialize.hpp>
#include <functional>
#include <future>
#include <stdexcept>
#include <thread>

#include "client/lib/bulk_submitter.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_asset.pb.h"
#include "node/gateway/http/event_stream.h"
#include "node/gateway/http/session.h"
#include "node/gateway/views/block_event.h"
#include "node/net/address_count.h"
#include "node/net/handler_loop.h"
#include "tests/support/catch.h"
#include "tests/support/mentions.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

namespace asio = boost::asio;

// Sends raw bytes over TLS and answers what comes back until the server closes.
std::string raw_exchange(const Server& server, const std::string& bytes) {
    asio::io_context context;
    asio::ssl::context tls(asio::ssl::context::tls_client);
    asio::ssl::stream<asio::ip::tcp::socket> stream(context, tls);
    asio::ip::tcp::endpoint endpoint(asio::ip::make_address("127.0.0.1"), server.gateway->port());
    stream.next_layer().connect(endpoint);
    stream.handshake(asio::ssl::stream_base::client);
    boost::system::error_code error;
    asio::write(stream, asio::buffer(bytes), error);
    std::string answer;
    asio::read(stream, asio::dynamic_buffer(answer), error);
    return answer;
}

TEST_CASE("refusals are problem details with stable codes in two languages", "[gateway]") {
    Server server;
    client::HttpClient http(server.address);
    const auto ask = [&](const std::string& method, const std::string& target,
                         const std::string& language) {
        client::HttpRequest request;
        request.method = method;
        request.target = target;
        request.headers.emplace_back("Accept-Language", language);
        return http.request(request, std::chrono::seconds(10)).value();
    };
    const auto missing = ask("GET", "/v1/nothing", "en");
    CHECK(missing.status == 404);
    CHECK(missing.content_type == "application/problem+json");
    CHECK(missing.body.find("NO_SUCH_RESOURCE") != std::string::npos);
    CHECK(missing.body.find("There is no such path") != std::string::npos);
    CHECK(ask("GET", "/v1/nothing", "zh-CN,en").body.find("没有该路径") != std::string::npos);
    CHECK(ask("DELETE", "/v1/status", "en").status == 405);
    CHECK(ask("GET", "/v1/status?colour=red", "en").status == 400);
    CHECK(ask("GET", "/v1/status%", "en").status == 400);
    CHECK(ask("GET", "/v1/transactions/xyz", "en").status == 400);
    CHECK(ask("GET", "/v1/transactions/" + std::string(64, 'f'), "en").status == 404);
    CHECK(ask("POST", "/v1/transactions", "en").status == 415);
    CHECK(ask("GET", "/v1/blocks/1", "en").status == 401);
    CHECK(ask("GET", "/v1/proofs/state?key=balance/X-A/CNY", "en").status == 401);
    CHECK(ask("GET", "/v1/proofs/state?key=network", "en").status == 200);
}

TEST_CASE("admission refusals keep their code and name the transaction", "[gateway]") {
    Server server;
    const auto key = SigningKey::generate();
    server.ledger.refuse_with(Code::kPoolFull);
    auto client = server.client();
    const auto transaction = sample_transaction(server.ledger.chain(), key);
    const auto refused = client.submit(transaction, client::Stage::kFinal);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().code == Code::kPoolFull);
    CHECK(refused.error().context.find(transaction.id.hex()) != std::string::npos);
}

TEST_CASE("a client that prefers a slow key exchange does not get it", "[gateway]") {
    Server server;
    asio::io_context context;
    asio::ssl::context tls(asio::ssl::context::tls_client);
    REQUIRE(SSL_CTX_set1_groups_list(tls.native_handle(), "P-384:X25519") == 1);
    asio::ssl::stream<asio::ip::tcp::socket> stream(context, tls);
    stream.next_layer().connect({asio::ip::make_address("127.0.0.1"), server.gateway->port()});
    stream.handshake(asio::ssl::stream_base::client);
    CHECK(SSL_get_negotiated_group(stream.native_handle()) == NID_X25519);
}

TEST_CASE("smuggled, oversized and broken requests are refused and the connection closed",
          "[gateway]") {
    Server server;
    const std::string good = "GET /healthz HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
    CHECK(raw_exchange(server, good).starts_with("HTTP/1.1 200"));
    const std::string smuggled =
        "POST /v1/transactions HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n"
        "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n" +
        good;
    const auto answer = raw_exchange(server, smuggled);
    CHECK(answer.starts_with("HTTP/1.1 400"));
    CHECK(answer.find("PROTOCOL_VIOLATION") != std::string::npos);
    CHECK(answer.find("HTTP/1.1 200") == std::string::npos);
    CHECK(raw_exchange(server,
                       "POST /v1/transactions HTTP/1.1\r\nHost: a\r\n"
                       "Content-Length: 99999999\r\n\r\n")
              .starts_with("HTTP/1.1 413"));
    CHECK(raw_exchange(server, "GET / HTTP/1.1\r\nHost: a\r\nX: " + std::string(20'000, 'x'))
              .starts_with("HTTP/1.1 431"));
    const std::string kept = "GET /healthz HTTP/1.1\r\nHost: a\r\n\r\n";
    CHECK(raw_exchange(server, kept + "GET / HTTP/1.1\r\nHost: a\r\nX: " + std::string(20'000, 'x'))
              .find(R"("status":431)") != std::string::npos);
    CHECK(raw_exchange(server, good).starts_with("HTTP/1.1 200"));
}

TEST_CASE("who sends a body that is too large reads why it was refused", "[gateway][client]") {
    Server server;
    client::HttpClient http(server.address);
    client::HttpRequest request;
    request.method = "POST";
    request.target = "/v1/transactions";
    request.content_type = "application/x-protobuf";
    request.body = std::string(limits::kHttpBodyBytesMax + (1U << 20U), 'x');
    const auto refused = http.request(request, std::chrono::seconds(10));
    REQUIRE(refused);
    CHECK(refused->status == 413);
}

TEST_CASE("trailers and chunk extensions without end are refused, and others are served",
          "[gateway]") {
    Server server;
    const std::string chunked =
        "POST /v1/transactions HTTP/1.1\r\nHost: a\r\nConnection: close\r\n"
        "Transfer-Encoding: chunked\r\n\r\n";
    const std::string filler(70'000, 'a');
    for (const std::string& rest :
         {"0\r\nX: " + filler + "\r\n\r\n", "0\r\nX: " + filler, "1;" + filler}) {
        CHECK(raw_exchange(server, chunked + rest).starts_with("HTTP/1.1 400"));
    }
    CHECK(raw_exchange(server, chunked + "0\r\nX: a\r\n\r\n").starts_with("HTTP/1.1 415"));
}

TEST_CASE("what a handler throws ends that handler alone", "[gateway]") {
    asio::io_context context;
    bool went_on = false;
    asio::post(context, [] { throw std::length_error("set off by a client's bytes"); });
    asio::post(context, [&] { went_on = true; });
    run_handlers(context, "test_handler_failed");
    CHECK(went_on);
}

TEST_CASE("anonymous reads are limited per address, members are not", "[gateway]") {
    GatewayLimits limits;
    limits.anonymous_burst = 3;
    limits.anonymous_requests_per_second = 0.001;
    Server server(limits);
    const auto key = SigningKey::generate();
    server.ledger.add_member("X-BANK", key);
    auto client = server.client();
    for (int i = 0; i < 3; ++i) {
        CHECK(client.get("/v1/status"));
    }
    CHECK(client.get("/v1/status").error().code == Code::kRateLimited);
    client.authenticate_with(&key);
    CHECK(client.get("/v1/status"));
}

TEST_CASE("a client refuses a server with another key and sends nothing", "[gateway][client]") {
    Server server;
    auto address = server.address;
    address.tls_pin = std::string(64, '0');
    client::HttpClient http(address);
    client::HttpRequest request;
    request.target = "/v1/status";
    CHECK(http.request(request, std::chrono::seconds(10)).error().code == Code::kWrongServer);
}

TEST_CASE("the bulk submitter sends everything once and reports each", "[gateway][client]") {
    Server server;
    const auto key = SigningKey::generate();
    client::BulkOptions options;
    options.connections = 8;
    std::uint64_t sent = 0;
    std::uint64_t accepted = 0;
    int connected = 0;
    options.connected = [&] {
        CHECK(sent == 0);
        ++connected;
    };
    const auto status = client::submit_all(
        {server.address}, options,
        [&]() -> std::optional<client::SubmitTask> {
            if (sent == 100) {
                return std::nullopt;
            }
            return client::SubmitTask{sent++, sample_transaction(server.ledger.chain(), key)};
        },
        [&](const client::SubmitResult& result) {
            const auto answer = client::parse_submit_answer(result.response.value());
            accepted += answer && answer->accepted ? 1U : 0U;
        });
    REQUIRE(status);
    CHECK(connected == 1);
    CHECK(accepted == 100);
}

TEST_CASE("events begin after the cursor and name codes, not amounts", "[gateway]") {
    Server server;
    const auto key = SigningKey::generate();
    auto client = server.client();
    REQUIRE(client.submit(sample_transaction(server.ledger.chain(), key), client::Stage::kFinal));
    std::vector<client::LedgerEvent> events;
    const Status status = client.follow(0, [&](const client::LedgerEvent& event) {
        events.push_back(event);
        return false;
    });
    REQUIRE(status);
    REQUIRE(events.size() == 1);
    CHECK(events[0].type == "block");
    CHECK(events[0].id == "1");
    CHECK(boost::json::serialize(events[0].data).find("money.issue") != std::string::npos);
    CHECK_FALSE(sanquan::testing::mentions(boost::json::serialize(events[0].data), "4242"));
}

std::string post_request(const std::string& target, const std::string& body) {
    return "POST " + target +
           " HTTP/1.1\r\nHost: a\r\nContent-Type: application/x-protobuf\r\n"
           "Connection: close\r\nContent-Length: " +
           std::to_string(body.size()) + "\r\n\r\n" + body;
}

TEST_CASE("replies and bells that the node holds may outlive the gateway", "[gateway]") {
    Server server;
    const auto key = SigningKey::generate();
    server.ledger.hold();
    const auto transaction = sample_transaction(server.ledger.chain(), key);
    std::string answer;
    std::thread waiting([&] {
        answer = raw_exchange(server, post_request("/v1/transactions?wait=final", transaction.raw));
    });
    std::string events;
    std::thread listening(
        [&] { events = raw_exchange(server, "GET /v1/events HTTP/1.1\r\nHost: a\r\n\r\n"); });
    CHECK(eventually([&] { return server.ledger.held() == 1 && server.ledger.listeners() == 1; }));
    std::string expected;
    SECTION("until it stops: who was told before is answered, in the order of main.cc") {
        server.ledger.drop_held();
        server.gateway->stop();
        server.gateway.reset();
        expected = "HTTP/1.1 503";
    }
    SECTION("until it stops") {
        server.gateway->stop();
        server.ledger.drop_held();
        server.gateway.reset();
    }
    SECTION("beyond its end") {
        server.gateway.reset();
        server.ledger.drop_held();
    }
    waiting.join();
    listening.join();
    CHECK(answer.substr(0, 12) == expected);
    CHECK(events.find("event: block") == std::string::npos);
}

TEST_CASE("who has used up its tokens is answered before its body is read", "[gateway]") {
    GatewayLimits limits;
    limits.anonymous_burst = 2;
    limits.anonymous_requests_per_second = 0.001;
    Server server(limits);
    const std::string wrong = post_request("/v1/nothing", "x");
    CHECK(raw_exchange(server, wrong).starts_with("HTTP/1.1 404"));
    CHECK(raw_exchange(server, wrong).starts_with("HTTP/1.1 404"));
    // The body never comes.
    const auto refused = raw_exchange(
        server, "POST /v1/transactions HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n\r\n");
    CHECK(refused.starts_with("HTTP/1.1 429"));
    CHECK(refused.find("RATE_LIMITED") != std::string::npos);
}

TEST_CASE("bodies are bounded for all requests together", "[gateway]") {
    GatewayLimits limits;
    limits.body_bytes_max = 80'000;
    Server server(limits);
    const auto refused =
        raw_exchange(server, post_request("/v1/transactions", std::string(20'001, 'x')));
    CHECK(refused.starts_with("HTTP/1.1 429"));
    CHECK(refused.find("POOL_FULL") != std::string::npos);
    for (int i = 0; i < 3; ++i) {  // each gives back what it took
        CHECK(raw_exchange(server, post_request("/v1/nothing", std::string(18'000, 'x')))
                  .starts_with("HTTP/1.1 404"));
    }
}

// A connection over TLS that has sent some bytes and says no more.
class SilentClient {
  public:
    SilentClient(const Server& server, const std::string& bytes) : stream_(context_, tls_) {
        stream_.next_layer().connect({asio::ip::make_address("127.0.0.1"), server.gateway->port()});
        stream_.handshake(asio::ssl::stream_base::client);
        asio::write(stream_, asio::buffer(bytes));
    }

  private:
    asio::io_context context_;
    asio::ssl::context tls_{asio::ssl::context::tls_client};
    asio::ssl::stream<asio::ip::tcp::socket> stream_;
};

TEST_CASE("who waits for the ledger keeps nobody out", "[gateway]") {
    GatewayLimits limits;
    limits.connections_max = 2;
    Server server(limits);
    server.ledger.hold();
    const auto transaction = sample_transaction(server.ledger.chain(), SigningKey::generate());
    const std::string request = post_request("/v1/transactions?wait=final", transaction.raw);
    const SilentClient first(server, request);
    const SilentClient second(server, request);
    REQUIRE(eventually([&] { return server.ledger.held() == 2; }));
    CHECK(eventually([&] { return server.client().get("/v1/status").has_value(); }));
    server.ledger.drop_held();
}

TEST_CASE("who waits for the ledger keeps its seat while another connection does nothing",
          "[gateway]") {
    GatewayLimits limits;
    limits.connections_max = 2;
    Server server(limits);
    server.ledger.hold();
    const auto transaction = sample_transaction(server.ledger.chain(), SigningKey::generate());
    std::string answer;
    std::thread waiting([&] {
        answer = raw_exchange(server, post_request("/v1/transactions?wait=final", transaction.raw));
    });
    CHECK(eventually([&] { return server.ledger.held() == 1; }));
    const SilentClient idle(server, "GET ");
    CHECK(server.client().get("/v1/status").has_value());
    server.ledger.drop_held();
    waiting.join();
    CHECK(answer.starts_with("HTTP/1.1 503"));
}

TEST_CASE("questions deep into the past leave a thread to the others", "[gateway]") {
    Server server;
    const auto key = SigningKey::generate();
    server.ledger.add_member("X-A", key);
    const std::string code = "530000S1200000026S";
    wire::AssetRecord asset;
    asset.add_owners()->set_organisation("X-A");
    server.ledger.view().entries[keys::asset(code)] = encode(asset);
    std::atomic<int> asked = 0;
    std::promise<void> go_on;
    server.ledger.before_past([&, told = go_on.get_future().share()]() -> Status {
        ++asked;
        for (int i = 0; i < 100'000; ++i) {
            if (!count_step()) {
                return fail(Code::kTooLong);
            }
        }
        told.wait_for(std::chrono::seconds(20));
        return {};
    });
    const auto ask = [&] {
        auto client = server.client();
        client.authenticate_with(&key);
        return client.get("/v1/rights?at=1&asset=" + code).has_value();
    };
    auto first = std::async(std::launch::async, ask);
    auto second = std::async(std::launch::async, ask);
    REQUIRE(eventually([&] { return asked == 2; }));
    auto other = std::async(std::launch::async,
                            [&] { return server.client().get("/v1/status").has_value(); });
    CHECK(other.wait_for(std::chrono::seconds(5)) == std::future_status::ready);
    go_on.set_value();
    CHECK(other.get());
    CHECK(first.get());
    CHECK(second.get());
}

TEST_CASE("a body that is announced and does not come keeps nobody out", "[gateway]") {
    GatewayLimits limits;
    limits.body_bytes_max = 80'000;
    Server server(limits);
    std::vector<std::unique_ptr<SilentClient>> silent;
    for (int i = 0; i < 8; ++i) {
        silent.push_back(std::make_unique<SilentClient>(
            server,
            "POST /v1/transactions HTTP/1.1\r\nHost: a\r\nContent-Type: "
            "application/x-protobuf\r\nContent-Length: 2000000\r\n\r\nx"));
    }
    CHECK(raw_exchange(server, post_request("/v1/nothing", std::string(18'000, 'x')))
              .starts_with("HTTP/1.1 404"));
}

TEST_CASE("what a request reads is charged on every route, to members too", "[gateway]") {
    GatewayLimits limits;
    limits.anonymous_burst = 8;
    limits.anonymous_requests_per_second = 0.001;
    Server server(limits);
    const auto key = SigningKey::generate();
    server.ledger.add_member("X-BANK", key);
    auto client = server.client();
    const auto transaction = sample_transaction(server.ledger.chain(), key);
    REQUIRE(client.submit(transaction, client::Stage::kFinal));
    server.ledger.set_certificate_bytes(512U << 10U);  // 8 tokens
    const std::string target = GENERATE(true, false) ? std::string("/v1/headers/1")
                                                     : "/v1/transactions/" + transaction.id.hex();
    CHECK(client.get(target));
    CHECK(client.get(target).error().code == Code::kRateLimited);
    client.authenticate_with(&key);  // 20 times as much
    int answered = 0;
    while (answered < 100 && client.get(target)) {
        ++answered;
    }
    CHECK(answered >= 15);
    CHECK(answered < 30);
}

TEST_CASE("streams share the text of a block's event", "[gateway]") {
    FakeLedger ledger;
    const auto key = SigningKey::generate();
    ledger.submit(sample_transaction(ledger.chain(), key).raw, WaitFor::kFinal,
                  std::chrono::seconds(1), [](const auto&) {});
    EventTexts texts(&block_event);
    const auto first = texts.of(ledger, Height{1});
    REQUIRE(first);
    CHECK(**first == block_event(ledger, Height{1}).value());
    const std::size_t read = ledger.blocks_read();
    CHECK(texts.of(ledger, Height{1}).value() == *first);
    CHECK(ledger.blocks_read() == read);
    CHECK_FALSE(texts.of(ledger, Height{2}));
}

TEST_CASE("what no block takes for its weight is not tried out", "[gateway]") {
    Server server;
    const auto key = SigningKey::generate();
    server.ledger.add_member("X-BANK", key);
    auto client = server.client();
    client.authenticate_with(&key);
    boost::json::array operations;
    wire::TransactionBody body;
    for (int i = 0; i < 200; ++i) {
        operations.push_back(boost::json::object{{"settle_order", {{"order", "O"}}}});
        body.add_operations()->mutable_settle_order()->set_order("O");
    }
    REQUIRE(weight_of(body) > limits::kWeightPerTransactionMax);
    const boost::json::object document = {{"sender", "X-BANK"}, {"operations", operations}};
    for (const char* route : {"/v1/transactions:prepare", "/v1/transactions:dry-run"}) {
        CHECK(client.post(route, document).error().code == Code::kTransactionTooLarge);
    }
}

TEST_CASE("a dry run costs its sender what it weighs", "[gateway]") {
    GatewayLimits limits;
    limits.anonymous_burst = 10;  // a member's: 200
    limits.anonymous_requests_per_second = 0.001;
    Server server(limits);
    const auto key = SigningKey::generate();
    server.ledger.add_member("X-BANK", key);
    auto client = server.client();
    client.authenticate_with(&key);
    const boost::json::object order{{"settle_order", {{"order", "O"}}}};
    const boost::json::object document = {{"sender", "X-BANK"},
                                          {"operations", boost::json::array(20, order)}};
    CHECK(client.post("/v1/transactions:dry-run", document));
    CHECK(client.post("/v1/transactions:dry-run", document).error().code == Code::kRateLimited);
}

TEST_CASE("addresses are counted by what one client may have", "[gateway]") {
    const auto counted = [](const char* text) {
        return counted_address(asio::ip::make_address(text));
    };
    CHECK(counted("192.0.2.7") == "192.0.2.7");
    CHECK(counted("::ffff:192.0.2.7") == "192.0.2.7");
    CHECK(counted("2001:db8:1:2:3:4:5:6") == counted("2001:db8:1:2::9"));
    CHECK(counted("2001:db8:1:2::9") != counted("2001:db8:1:3::9"));
}

TEST_CASE("an idle connection ends with close_notify", "[gateway]") {
    GatewayLimits limits;
    limits.idle = std::chrono::milliseconds(50);
    const Server server(limits);
    asio::io_context context;
    asio::ssl::context tls(asio::ssl::context::tls_client);
    asio::ssl::stream<asio::ip::tcp::socket> stream(context, tls);
    stream.next_layer().connect({asio::ip::make_address("127.0.0.1"), server.gateway->port()});
    stream.handshake(asio::ssl::stream_base::client);
    boost::system::error_code error;
    std::string answer;
    asio::read(stream, asio::dynamic_buffer(answer), error);
    CHECK(error == asio::error::eof);
}

TEST_CASE("HEAD is answered as GET without its content", "[gateway]") {
    Server server;
    const auto ask = [&](const std::string& method, const std::string& target) {
        std::string answer = raw_exchange(
            server, method + " " + target + " HTTP/1.1\r\nHost: n\r\nConnection: close\r\n\r\n");
        const auto date = answer.find("Date: ");  // two answers may fall into different seconds
        return answer.erase(date, answer.find('\n', date) + 1 - date);
    };
    for (const char* target :
         {"/v1/status", "/healthz", "/v1/nothing", "/v1/balances/X", "/v1/blocks/x"}) {
        INFO(target);
        const std::string get = ask("GET", target);
        const std::string head = ask("HEAD", target);
        const auto end = get.find("\r\n\r\n") + 4;
        REQUIRE(get.size() > end);
        CHECK(head == get.substr(0, end));
    }
    const std::string events = ask("HEAD", "/v1/events");
    CHECK(events.starts_with("HTTP/1.1 200"));
    CHECK(events.find("text/event-stream") != std::string::npos);
    CHECK(events.find("Content-Length") == std::string::npos);
    CHECK(events.ends_with("\r\n\r\n"));
    CHECK(ask("HEAD", "/v1/transactions:prepare").starts_with("HTTP/1.1 405"));
    CHECK(ask("POST", "/v1/status").find("Allow: GET, HEAD\r\n") != std::string::npos);

    SECTION("and the connection goes on") {
        const std::string both =
            raw_exchange(server,
                         "HEAD /v1/status HTTP/1.1\r\nHost: n\r\n\r\n"
                         "GET /v1/status HTTP/1.1\r\nHost: n\r\nConnection: close\r\n\r\n");
        CHECK(both.find("HTTP/1.1 200", 5) == both.find("\r\n\r\n") + 4);
        CHECK(both.ends_with("}"));
    }
}

TEST_CASE("an address that the machine does not have is told from one in use", "[gateway]") {
    Server server;
    const std::uint16_t port = server.gateway->port();
    const auto refusal = [&](const char* host) {
        GatewayConfig config;
        config.host = host;
        config.port = port;
        config.certificate_pem =
            make_self_signed_certificate(server.key, "test", 0, 4'000'000'000).value();
        config.key = tls_key_of(server.key).value();
        const auto started = Gateway::start(std::move(config), server.ledger);
        REQUIRE_FALSE(started);
        return started.error().context;
    };
    CHECK(refusal("203.0.113.7")  // RFC 5737: nobody's
              .find("listen = \"0.0.0.0:" + std::to_string(port)) != std::string::npos);
    CHECK(refusal("127.0.0.1").find("choose another port") != std::string::npos);
}

}  // namespace
}  // namespace sanquan::node
