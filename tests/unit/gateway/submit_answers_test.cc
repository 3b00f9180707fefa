// Goal: the directly written answer to a submission equals the JSON tree's text, and a bundle's answer splits into such
// answers. Method: receipts of every shape with every ASCII character, and every truncation of a bundle's answer.
// A gateway over a fake ledger shows what bundles cost, and that the client delivers them.
#include "node/gateway/routes/submit_answers.h"

#include <memory>
#include <string>
#include <vector>

#include "client/lib/bundles.h"
#include "ledger/codec/canonical.h"
#include "node/gateway/views/receipt_json.h"
#include "tests/support/catch.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

TransactionOutcome varied_outcome(unsigned seed) {
    const std::string words = "数据" + std::string(1, static_cast<char>(seed % 128));
    wire::Receipt receipt;
    receipt.set_transaction_id(std::string(32, 'i'));
    receipt.set_height(seed + 1);
    receipt.set_index(seed + 2);
    for (unsigned i = 0; i < seed % 5; ++i) {
        auto& result = *receipt.add_results();
        result.set_code(seed % 7 == 0 ? static_cast<std::uint32_t>(Code::kForbidden) : 0);
        result.set_rule("rule" + words);
        result.set_rule_version(i);
        result.set_subject(words);
        for (unsigned k = 0; k < i; ++k) {
            auto& fact = *result.add_facts();
            fact.set_name("name" + words);
            fact.set_value(k == 1 ? "" : words);
        }
        for (const char* name : {"price", seed % 2 == 0 ? "currency" : "unit", "paid"}) {
            auto& fact = *result.add_facts();
            fact.set_name(name);
            fact.set_value(fact.name() == "price" ? "70"
                                                  : (fact.name() == "paid" ? "USD 5" : "CNY"));
        }
    }
    return {{},
            Height{seed + 3},
            seed,
            seed % 11 == 0 ? nullptr : std::make_shared<const Bytes>(encode(receipt)),
            seed % 2 == 0,
            seed % 3 == 0};
}

TEST_CASE("a submission's answer has the text of the JSON tree", "[gateway]") {
    const Stamp stamp{Height{9}, {}, TimeMs{7}};
    for (unsigned seed = 0; seed < 5 * 128; ++seed) {
        const auto outcome = varied_outcome(seed);
        const Answer tree = json_answer(stamp, outcome_json(outcome, /*in_full=*/true).value());
        const Answer direct =
            submit_answer(Language::kEnglish, json_answer(stamp, {}), outcome, {});
        REQUIRE(direct.body == tree.body);
        REQUIRE(direct.headers == tree.headers);
    }
}

TEST_CASE("only a whole answer to a bundle splits into its lines", "[gateway][client]") {
    const std::vector<Result<TransactionOutcome>> outcomes = {
        varied_outcome(0), varied_outcome(138), varied_outcome(7), fail(Code::kPoolFull)};
    std::vector<Answer> alone;
    client::HttpResponse whole;
    whole.status = 200;
    for (const auto& outcome : outcomes) {
        alone.push_back(submit_answer(Language::kChinese, json_answer({}, {}), outcome, {}));
        whole.body += alone.back().body + "\n";
    }
    const std::vector<TransactionId> ids(outcomes.size());
    const auto lines =
        client::split_bundle_answer(whole, ids).value_or(std::vector<client::HttpResponse>());
    REQUIRE(lines.size() == alone.size());
    for (std::size_t i = 0; i < lines.size(); ++i) {
        CHECK(lines[i].status == alone[i].status);
        CHECK(lines[i].body == alone[i].body);
    }
    const auto other = TransactionId::from_bytes(std::string(32, 'x')).value();
    CHECK_FALSE(client::split_bundle_answer(whole, std::vector(ids.size(), other)));
    CHECK_FALSE(client::split_bundle_answer(whole, {ids[0]}));
    while (!whole.body.empty()) {
        whole.body.pop_back();
        REQUIRE_FALSE(client::split_bundle_answer(whole, ids));
    }
}

TEST_CASE("each transaction of a bundle borrows a token, and only a refused one uses it up",
          "[gateway]") {
    GatewayLimits limits;
    limits.anonymous_burst = 3;
    limits.anonymous_requests_per_second = 0;
    Server server(limits);
    const auto good = sample_transaction(server.ledger.chain(), SigningKey::generate());
    const auto statuses = [&](const std::vector<Bytes>& transactions) {
        client::HttpRequest request{
            "POST", "/v1/transactions:bundle", "application/vnd.sanquan.bundle", {}, {}};
        for (const Bytes& raw : transactions) {
            client::append_to_bundle(raw, request.body);
        }
        const auto whole =
            client::HttpClient(server.address).request(request, std::chrono::seconds(30)).value();
        const auto lines =
            client::split_bundle_answer(whole, std::vector(transactions.size(), good.id));
        std::string found;
        for (const auto& line : lines.value_or(std::vector{whole})) {
            found += std::to_string(line.status) + " ";
        }
        return found;
    };
    CHECK(statuses({good.raw, good.raw, good.raw, good.raw}) == "202 202 202 429 ");
    CHECK(statuses({"junk", good.raw, "junk"}) == "400 202 400 ");
    server.ledger.refuse_with(Code::kTimeout);
    CHECK(statuses({good.raw}) == "504 ");  // free, because a short timeout waits for admission
    CHECK(statuses({"junk", good.raw}).substr(4) == "429 ");
    CHECK(statuses({good.raw, good.raw}) == "429 ");
}

TEST_CASE("bundled tasks each get their own outcome, despite a wrong node or a small budget",
          "[gateway][client]") {
    GatewayLimits limits;
    limits.anonymous_burst = GENERATE(5.0, 1'000.0);
    Server server(limits);
    client::NodeAddress wrong = server.address;
    wrong.tls_pin = std::string(64, '0');
    const auto key = SigningKey::generate();
    client::BulkOptions options;
    options.connections = 70;
    std::uint64_t sent = 0;
    std::uint64_t accepted = 0;
    REQUIRE(client::submit_bundled(
        {server.address, wrong}, options,
        [&]() -> std::optional<client::SubmitTask> {
            if (sent == 200) {
                return std::nullopt;
            }
            sent += 1;
            return client::SubmitTask{sent, sample_transaction(server.ledger.chain(), key)};
        },
        [&](const client::SubmitResult& result) {
            const auto answer = client::parse_submit_answer(result.response.value());
            accepted += answer && answer->accepted && answer->id == result.id ? 1U : 0U;
        }));
    CHECK(accepted == 200);
}

}  // namespace
}  // namespace sanquan::node
