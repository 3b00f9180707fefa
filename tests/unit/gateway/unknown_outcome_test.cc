// Goal: a transaction that may have been admitted is never reported as refused, and readers of the journal keep nobody from
// submitting. Method: gateways over fake ledgers, and the answers of released nodes as they were sent.
#include <future>

#include "client/lib/bundles.h"
#include "client/lib/submit_doubt.h"
#include "node/gateway/http/problem.h"
#include "tests/support/catch.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

client::SignedTransaction many_deposits(const Chain& chain, int count) {
    client::TransactionBuilder builder(chain, "X-BANK");
    wire::Operation operation;
    operation.mutable_issue_money()->set_to("X-BUYER");
    for (int i = 0; i < count; ++i) {
        builder.add(operation);
    }
    const SigningKey key = SigningKey::generate();
    return client::sign_transaction(builder.build().value(), {&key}).value();
}

Code code_in_bulk(const std::vector<client::NodeAddress>& nodes,
                  const client::SignedTransaction& transaction) {
    client::BulkOptions options;
    options.connections = 1;
    std::optional<client::SubmitTask> task = client::SubmitTask{1, transaction};
    Code code = Code::kOk;
    REQUIRE(client::submit_bundled(
        nodes, options, [&] { return std::exchange(task, std::nullopt); },
        [&](const client::SubmitResult& sent) {
            code = (sent.response ? client::problem_error(*sent.response) : sent.response.error())
                       .code;
        }));
    return code;
}

TEST_CASE("a node without room for a receipt says that the outcome is unknown", "[gateway]") {
    GatewayLimits limits;
    limits.body_bytes_max = 40'000;
    Server server(limits);
    const auto transaction = many_deposits(server.ledger.chain(), 200);
    client::HttpRequest alone{
        "POST", "/v1/transactions?wait=final", "application/x-protobuf", transaction.raw, {}};
    client::HttpRequest bundle{
        "POST", "/v1/transactions:bundle?wait=final", "application/vnd.sanquan.bundle", {}, {}};
    client::append_to_bundle(transaction.raw, bundle.body);
    for (const auto& request : {alone, bundle}) {
        const auto answer =
            client::HttpClient(server.address).request(request, std::chrono::seconds(20));
        CHECK(answer.value().status == 504);
        CHECK(server.ledger.find_transaction(transaction.id));
    }
}

TEST_CASE("a refusal by the next node does not hide an open outcome", "[gateway][client]") {
    Server stopping;
    Server refusing;
    stopping.ledger.refuse_with(Code::kStopping);
    refusing.ledger.refuse_with(Code::kExpired);
    client::NodeAddress impostor = refusing.address;
    impostor.port = stopping.address.port;
    const Chain& chain = refusing.ledger.chain();
    const auto transaction = many_deposits(chain, 1);
    for (const auto& [first, code] :
         {std::pair(stopping.address, Code::kTimeout), std::pair(impostor, Code::kExpired)}) {
        client::LedgerClient client(chain, {first, refusing.address});
        const Error error = client.submit(transaction, client::Stage::kFinal).error();
        CHECK(error.code == code);
        CHECK(error.context.find(transaction.id.hex()) != std::string::npos);
        CHECK(code_in_bulk({first, refusing.address}, transaction) == code);
    }
}

TEST_CASE("a lost answer leaves doubt, and a connection that failed does not",
          "[gateway][client]") {
    Server lost;
    Server refusing;
    lost.ledger.hold();
    refusing.ledger.refuse_with(Code::kExpired);
    const auto submit = [&] {
        client::LedgerClient client(lost.ledger.chain(), {lost.address, refusing.address});
        return client.submit(many_deposits(lost.ledger.chain(), 1), client::Stage::kFinal)
            .error()
            .code;
    };
    auto first = std::async(std::launch::async, submit);
    REQUIRE(eventually([&] { return lost.ledger.held() == 1; }));
    lost.gateway.reset();
    lost.ledger.drop_held();
    CHECK(first.get() == Code::kTimeout);
    CHECK(submit() == Code::kExpired);
}

TEST_CASE("a released node may answer 429 after admission", "[gateway][client]") {
    for (const auto& [detail, is_open] : {std::pair("too many unread responses for 10.0.0.1", true),
                                          {"answers that 10.0.0.1 has not read", true},
                                          {"16 others wait for this transaction already", true},
                                          {"too many requests from 10.0.0.1", false},
                                          {"requests from 10.0.0.1", false}}) {
        client::HttpResponse answer;
        answer.status = 429;
        answer.body = problem({Code::kRateLimited, detail}, Language::kEnglish).body;
        client::SubmitDoubt doubt;
        doubt.note(answer);
        const auto settled = doubt.settle(answer);
        CHECK((settled ? Code::kOk : settled.error().code) ==
              (is_open ? Code::kTimeout : Code::kOk));
    }
}

TEST_CASE("two readers of the journal keep nobody from submitting", "[gateway]") {
    const std::string target =
        GENERATE("/v1/journal", "/v1/statement", "/v1/reports/market-day", "/v1/waiting");
    Server server;
    const auto key = SigningKey::generate();
    server.ledger.add_member("X-A", key);
    const auto other_key = SigningKey::generate();
    server.ledger.add_member("X-B", other_key);
    std::atomic<int> reading = 0;
    std::promise<void> go_on;
    server.ledger.before_past([&, told = go_on.get_future().share()]() -> Status {
        ++reading;
        told.wait_for(std::chrono::seconds(20));
        return fail(Code::kHistoryPruned);
    });
    const auto read = [&](const SigningKey* member) {
        auto client = server.client();
        client.authenticate_with(member);
        return client.get(target).has_value();
    };
    auto first = std::async(std::launch::async, read, &key);
    auto second = std::async(std::launch::async, read, &other_key);
    REQUIRE(eventually([&] { return reading == 2; }));
    auto client = server.client();
    CHECK(client.submit(many_deposits(server.ledger.chain(), 1), client::Stage::kFinal));
    CHECK(client.get_response("/healthz"));
    for (const auto* reader : {&first, &second}) {
        CHECK(reader->wait_for(std::chrono::seconds(0)) == std::future_status::timeout);
    }
    go_on.set_value();
}

}  // namespace
}  // namespace sanquan::node
