// Goal: docs/openapi.yaml and the gateway say the same. Method: the document's paths and methods against the router's
// routes, both ways; then every GET is asked of a running gateway, and the members that the document calls required are
// looked for in the answer.
#include <boost/json/parse.hpp>
#include <fstream>
#include <map>
#include <optional>
#include <set>
#include <sstream>

#include "client/lib/http_client.h"
#include "client/lib/transaction_builder.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/crypto/tls_certificate.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/rules_version.h"
#include "node/gateway/access/viewer.h"
#include "node/gateway/gateway.h"
#include "node/gateway/routes/routes.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/gateway/fake_ledger.h"

namespace sanquan::node {
namespace {

struct DocumentedOperation {
    std::set<std::string> statuses;
    std::vector<std::string> required;  // members of the first JSON object of the 200 answer
    bool is_json = false;
};

// What stands between `start`, with which the line must begin, and the next `end`.
std::optional<std::string> enclosed_by(const std::string& line, std::string_view start,
                                       std::string_view end) {
    const auto stop = line.find(end, start.size());
    if (!line.starts_with(start) || stop == std::string::npos) {
        return std::nullopt;
    }
    return line.substr(start.size(), stop - start.size());
}

// The part of YAML that the document uses: two blanks a level; a path, a method and a status begin lines of their own.
std::map<std::string, DocumentedOperation> read_document() {
    std::ifstream stream(path_in_tree("docs/openapi.yaml"));
    std::map<std::string, DocumentedOperation> operations;
    std::string line;
    std::string path;
    std::string key;
    std::string status;
    bool in_paths = false;
    while (std::getline(stream, line)) {
        if (!line.empty() && line.front() != ' ') {
            in_paths = line == "paths:";
        }
        if (!in_paths) {
            continue;
        }
        const auto method = enclosed_by(line, "    ", ":").value_or("");
        const auto required = enclosed_by(line, "                required: [", "]");
        if (line.starts_with("  /") && line.ends_with(':')) {
            path = line.substr(2, line.size() - 3);
        } else if (method == "get" || method == "post" || method == "put" || method == "delete") {
            key = (method == "get" ? "GET " : "POST ") + path;
            status.clear();
        } else if (const auto number = enclosed_by(line, "        \"", "\":")) {
            status = *number;
            operations[key].statuses.insert(status);
        } else if (status == "200" && line.find("application/json") != std::string::npos) {
            operations[key].is_json = true;
        } else if (status == "200" && operations[key].required.empty() && required) {
            std::istringstream names(*required);
            std::string name;
            while (std::getline(names, name, ',')) {
                operations[key].required.push_back(name.substr(name.find_first_not_of(' ')));
            }
        }
    }
    return operations;
}

TEST_CASE("the API document names exactly the routes that there are", "[gateway][openapi]") {
    FakeLedger ledger;
    AdmissionGate gate({10, 10, 10, 10, 10});
    const GatewayConfig config;
    const auto router = make_router(ledger, gate, config);
    REQUIRE(router);
    std::set<std::string> served;
    for (const auto& route : (*router)->routes()) {
        served.insert(route.method + " " + route.pattern);
    }
    std::set<std::string> documented;
    for (const auto& [key, operation] : read_document()) {
        documented.insert(key);
    }
    CHECK(documented == served);
    CHECK(documented.size() > 20);
}

// One record of each kind that a path shows, so that every path has something to answer.
constexpr const char* kAsset = "530000S0100000001S";
constexpr const char* kStatement = "ST-0123456789abcdef01234567";

void fill(FakeLedger& ledger, const std::string& auditor, const SigningKey& key) {
    ledger.begin_with(testing::decoded_sample());
    ledger.keep_journal();
    ledger.add_member(auditor, key, wire::AUDITOR);
    auto& entries = ledger.view().entries;
    wire::OrganisationRecord organisation;
    organisation.set_threshold(1);
    entries[keys::organisation(auditor)] = encode(organisation);
    wire::AssetRecord asset;
    asset.set_access(wire::PUBLIC);
    asset.set_content(Bytes(kDigestBytes, 'c'));
    asset.add_owners()->set_organisation("X-OWNER");
    entries[keys::asset(kAsset)] = encode(asset);
    entries[keys::dataset(kAsset)] = encode(wire::DatasetRecord());
    wire::OrderRecord order;
    order.set_id("order-1");
    order.set_listing("listing-0");
    order.set_asset(kAsset);
    entries[keys::order("order-1")] = encode(order);
    wire::MeterRecord meter;
    meter.set_id("meter-1");
    meter.set_listing("listing-0");
    entries[keys::meter("meter-1")] = encode(meter);
    entries[keys::call_offer("listing-0")] = encode(wire::CallOffer());
    wire::ListingRecord listing;
    listing.set_sector("S01");
    entries[keys::listing("listing-1")] = encode(listing);
    entries[keys::draft("draft-1")] = encode(wire::DraftRecord());
    entries[keys::statement(kStatement)] = encode(wire::StatementRecord());
    wire::ParameterRecord rules;
    rules.add_versions()->set_value(kNewestRules);
    entries[keys::parameter(kRulesParameter)] = encode(rules);
}

struct Asked {
    std::string target;
    std::string
        wrong;  // the same path for something that is not there; empty: there is no such question
};

// A target that is answered for each documented GET path.
Asked target_of(const std::string& path, const std::string& id, const KeyId& key) {
    const std::string asset = kAsset;
    const std::map<std::string, Asked> known = {
        {"/v1/transactions/{id}",
         {"/v1/transactions/" + id, "/v1/transactions/" + std::string(64, 'a')}},
        {"/v1/assets/{code}", {"/v1/assets/" + asset, "/v1/assets/530000S0100000002Q"}},
        {"/v1/assets/{code}/history",
         {"/v1/assets/" + asset + "/history?limit=7", "/v1/assets/x/history"}},
        {"/v1/assets/{code}/revisions",
         {"/v1/assets/" + asset + "/revisions", "/v1/assets/x/revisions"}},
        {"/v1/assets/{code}/editions",
         {"/v1/assets/" + asset + "/editions", "/v1/assets/" + asset + "/editions?after=x"}},
        {"/v1/assets/{code}/editions/{number}",
         {"/v1/assets/" + asset + "/editions/1", "/v1/assets/" + asset + "/editions/2"}},
        {"/v1/assets/{code}/inspections",
         {"/v1/assets/" + asset + "/inspections", "/v1/assets/" + asset + "/inspections?file=x"}},
        {"/v1/assets/{code}/customers",
         {"/v1/assets/" + asset + "/customers", "/v1/assets/x/customers"}},
        {"/v1/services/{organisation}/assets",
         {"/v1/services/X-AUDITOR/assets", "/v1/services/X-OWNER/assets"}},
        {"/v1/assets/{code}/steps", {"/v1/assets/" + asset + "/steps", "/v1/assets//steps"}},
        {"/v1/assets/{code}/sale", {"/v1/assets/" + asset + "/sale", "/v1/assets//sale"}},
        {"/v1/assets/{code}/holders", {"/v1/assets/" + asset + "/holders", "/v1/assets/x/holders"}},
        {"/v1/assets/{code}/provision",
         {"/v1/assets/" + asset + "/provision", "/v1/assets/x/provision"}},
        {"/v1/assets/{code}/trace", {"/v1/assets/" + asset + "/trace", "/v1/assets//trace"}},
        {"/v1/contents/{digest}", {"/v1/contents/" + std::string(64, '0'), "/v1/contents/00"}},
        {"/v1/assets/{code}/provenance",
         {"/v1/assets/" + asset + "/provenance", "/v1/assets//provenance"}},
        {"/v1/catalogue/datasets/{code}",
         {"/v1/catalogue/datasets/" + asset, "/v1/catalogue/datasets/530000S0100000002Q"}},
        {"/v1/rights", {"/v1/rights?at=1&asset=" + asset, "/v1/rights?at=2&asset=" + asset}},
        {"/v1/market/listings/{id}",
         {"/v1/market/listings/listing-1", "/v1/market/listings/listing-2"}},
        {"/v1/market/listings/{id}/purchase",
         {"/v1/market/listings/listing-1/purchase", "/v1/market/listings/listing-2/purchase"}},
        {"/v1/drafts/{id}", {"/v1/drafts/draft-1", "/v1/drafts/draft-2"}},
        {"/v1/rules/{table}", {"/v1/rules/form", "/v1/rules/none"}},
        {"/v1/statements/{id}",
         {std::string("/v1/statements/") + kStatement, "/v1/statements/ST-1"}},
        {"/v1/products/preview", {"/v1/products/preview?from=" + asset, "/v1/products/preview"}},
        {"/v1/access", {"/v1/access?asset=" + asset, "/v1/access"}},
        {"/v1/open/{code}", {"/v1/open/" + asset, "/v1/open/" + asset + "?edition=0"}},
        {"/v1/services/{organisation}", {"/v1/services/X-AUDITOR", "/v1/services/X-NOBODY"}},
        {"/v1/hosts/{organisation}/assets",
         {"/v1/hosts/X-AUDITOR/assets", "/v1/hosts/X-OWNER/assets"}},
        {"/v1/hosts/{organisation}/uploader",
         {"/v1/hosts/X-AUDITOR/uploader?key=" + key.hex(), "/v1/hosts/X-AUDITOR/uploader"}},
        {"/v1/meters/{id}", {"/v1/meters/meter-1", "/v1/meters/meter-2"}},
        {"/v1/records", {"/v1/records?key=network", "/v1/records"}},
        {"/v1/stops", {"/v1/stops?subject=asset/" + asset, "/v1/stops"}},
        {"/v1/market/orders/{id}", {"/v1/market/orders/order-1", "/v1/market/orders/order-2"}},
        {"/v1/organisations/{id}", {"/v1/organisations/X-AUDITOR", "/v1/organisations/X-NOBODY"}},
        {"/v1/organisations/{id}/team",
         {"/v1/organisations/X-AUDITOR/team", "/v1/organisations/X-NOBODY/team"}},
        {"/v1/organisations/{id}/commitments",
         {"/v1/organisations/X-AUDITOR/commitments", "/v1/organisations/X-NOBODY/commitments"}},
        {"/v1/keys/{key_id}", {"/v1/keys/" + key.hex(), "/v1/keys/" + std::string(32, 'a')}},
        {"/v1/balances/{organisation}", {"/v1/balances/X-AUDITOR", "/v1/balances/nobody"}},
        {"/v1/alert-cases/{id}", {"/v1/alert-cases/1.0.0.0-10", "/v1/alert-cases/none"}},
        {"/v1/time/{when}", {"/v1/time/2026-12-01", "/v1/time/soon"}},
        {"/v1/reports/descendants",
         {"/v1/reports/descendants?asset=" + asset, "/v1/reports/descendants"}},
        {"/v1/blocks/{height}", {"/v1/blocks/1", "/v1/blocks/0"}},
        {"/v1/headers/{height}", {"/v1/headers/1", "/v1/headers/2"}},
        {"/v1/proofs/receipt/{id}", {"/v1/proofs/receipt/" + id, "/v1/proofs/receipt/12"}},
        {"/v1/proofs/trade", {"/v1/proofs/trade?id=1.0.0.0", "/v1/proofs/trade"}},
        {"/v1/proofs/state", {"/v1/proofs/state?key=network", "/v1/proofs/state"}},
        {"/v1/proofs/consistency",
         {"/v1/proofs/consistency?from=0&to=1", "/v1/proofs/consistency?from=1"}},
    };
    const auto found = known.find(path);
    return found == known.end() ? Asked{path, ""} : found->second;
}

client::HttpRequest signed_request(const FakeLedger& ledger, const SigningKey& key,
                                   const std::string& target) {
    client::HttpRequest request;
    request.target = target;
    const std::string now = std::to_string(client::now_ms().value);
    const Bytes message = challenge_message(ledger.chain(), "GET", target, now, "");
    request.headers.emplace_back("Authorization", "Sanquan key=" + key.id().hex() + ", ts=" + now +
                                                      ", signature=" + to_hex(key.sign(message)));
    return request;
}

// The gateway over a ledger with one of everything, and an auditor's key.
struct Documented {
    Documented() {
        fill(ledger, "X-AUDITOR", auditor);
        const auto server_key = SigningKey::generate(KeyAlgorithm::kEcdsaP256);
        GatewayConfig config;
        config.host = "127.0.0.1";
        config.certificate_pem =
            make_self_signed_certificate(server_key, "test", 0, 4'000'000'000).value();
        config.key = tls_key_of(server_key).value();
        config.limits.anonymous_burst = 10'000;
        gateway = std::move(Gateway::start(std::move(config), ledger).value());
        http = std::make_unique<client::HttpClient>(
            client::NodeAddress{"test", "127.0.0.1", std::to_string(gateway->port()),
                                spki_hash(server_key).value().hex(), "", false});
        client::TransactionBuilder builder(ledger.chain(), "X-AUDITOR");
        wire::Operation operation;
        operation.mutable_set_threshold()->set_threshold(1);
        builder.add(operation);
        const auto transaction = client::sign_transaction(*builder.build(), {&auditor}).value();
        ledger.submit(transaction.raw, WaitFor::kSealed, std::chrono::seconds(1),
                      [](const Result<TransactionOutcome>&) {});
        id = transaction.id.hex();
    }
    client::HttpResponse ask(const client::HttpRequest& request) {
        auto response = http->request(request, std::chrono::seconds(10));
        REQUIRE(response);
        return std::move(*response);
    }

    FakeLedger ledger;
    SigningKey auditor = SigningKey::generate();
    std::unique_ptr<Gateway> gateway;
    std::unique_ptr<client::HttpClient> http;
    std::string id;
};

TEST_CASE("answers leave out unset fields that released clients would refuse",
          "[gateway][openapi]") {
    constexpr RulesVersion kStrictClientsRules = 3;
    const auto check = [](const google::protobuf::Message& empty, const char* field,
                          RulesVersion since) {
        INFO(field << " needs a row in ledger/codec/json_format.cc");
        CHECK((since <= kStrictClientsRules || !to_json(empty).contains(field)));
    };
#define SANQUAN_FIELD(Message, field, since) check(wire::Message(), #field, since);
#define SANQUAN_VALUE(...)
#include "contracts/wire_versions.def"
#undef SANQUAN_FIELD
#undef SANQUAN_VALUE
}

TEST_CASE("every documented GET answers with the members that the document requires",
          "[gateway][openapi]") {
    Documented server;
    for (const auto& [key, operation] : read_document()) {
        // A trade's voucher needs real certificates, so tests/e2e/api_cases.py asks for it.
        // A case needs trades that raise an alert, so tests/e2e/alert_cases.py asks for it.
        if (key == "GET /v1/alert-cases/{id}") {
            continue;
        }
        if (!key.starts_with("GET ") || key == "GET /v1/events" || key == "GET /v1/proofs/trade") {
            continue;
        }
        INFO(key);
        const auto asked = target_of(key.substr(4), server.id, server.auditor.id());
        const auto response =
            server.ask(signed_request(server.ledger, server.auditor, asked.target));
        INFO(response.body);
        CHECK(response.status == 200);
        if (!operation.is_json || response.status != 200) {
            continue;
        }
        const auto body = boost::json::parse(response.body);
        for (const auto& name : operation.required) {
            INFO(name);
            CHECK(body.as_object().contains(name));
        }
        CHECK(response.height == "1");
    }
}

TEST_CASE("every refusal of a path is a problem with a status that the document lists",
          "[gateway][openapi]") {
    Documented server;
    for (const auto& [key, operation] : read_document()) {
        const std::string path = key.substr(key.find(' ') + 1);
        const auto asked = target_of(path, server.id, server.auditor.id());
        std::vector<client::HttpRequest> wrong(3);
        wrong[0].target =
            asked.target + (asked.target.find('?') == std::string::npos ? "?" : "&") + "bogus=1";
        wrong[1] = signed_request(server.ledger, SigningKey::generate(), asked.target);
        wrong[2] = signed_request(server.ledger, server.auditor,
                                  asked.wrong.empty() ? asked.target : asked.wrong);
        if (key.starts_with("POST ")) {
            wrong.resize(1);
            wrong[0].method = "POST";
            wrong.resize(3, wrong[0]);
            wrong[1].target = path;
            wrong[1].content_type = "text/plain";
            wrong[2].target = path;
            wrong[2].content_type = "application/json";
            wrong[2].body = R"({"sender":"X-A","sender":"X-B"})";
        }
        const bool open =
            path == "/healthz" || path == "/readyz" || path == "/metrics" || path == "/v1/events";
        for (std::size_t i = 0; i < wrong.size(); ++i) {
            if ((i == 2 && key.starts_with("GET ") && asked.wrong.empty()) || (i == 1 && open)) {
                continue;
            }
            INFO(key << " " << wrong[i].target);
            const auto response = server.ask(wrong[i]);
            INFO(response.body);
            CHECK(response.status >= 400);
            CHECK(operation.statuses.contains(std::to_string(response.status)));
            CHECK(response.content_type == "application/problem+json");
            const auto body = boost::json::parse(response.body);
            for (const auto* name : {"type", "title", "status", "code", "number", "detail"}) {
                CHECK(body.as_object().contains(name));
            }
        }
    }
}

}  // namespace
}  // namespace sanquan::node
