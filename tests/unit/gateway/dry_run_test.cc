// Goal: a dry run answers as the ledger would to the signatures that are there, and tells nobody of others who have not
// signed. Method: the real contracts on the state of genesis; a bank redeems money of an organisation that has none.
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <fstream>
#include <iostream>
#include <sstream>

#include "client/cli/shell/program.h"
#include "client/lib/key_ring.h"
#include "client/lib/profile.h"
#include "ledger/base/amount.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/client/temporary_folder.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

using testing::key_of;

wire::Operation redemption(const std::string& from) {
    wire::Operation operation;
    auto& redeem = *operation.mutable_redeem_money();
    redeem.set_from(from);
    redeem.mutable_money()->set_currency("CNY");
    redeem.mutable_money()->set_amount(Amount(1).encode());
    redeem.set_reference("r-1");
    return operation;
}

struct Trials {
    Trials() { server.ledger.begin_with(testing::decoded_sample()); }

    // What a dry run by the bank answers when `names` have signed that it takes money from `from`.
    Result<boost::json::object> redeem(const std::string& from,
                                       const std::vector<std::string>& names) {
        client::TransactionBuilder builder(server.ledger.chain(), "X-BANK");
        const auto unsigned_one = builder.cosigner(from).add(redemption(from)).build().value();
        boost::json::array signatures;
        for (const auto& name : names) {
            const auto key = key_of(name);
            signatures.push_back({{"key_id", key.id().hex()},
                                  {"signature", to_hex(key.sign(unsigned_one.message))}});
        }
        return ask({{"body", to_hex(unsigned_one.body)}, {"signatures", std::move(signatures)}});
    }
    Result<boost::json::object> ask(const boost::json::object& document) {
        auto client = server.client();
        const auto bank = key_of("X-BANK");
        client.authenticate_with(&bank);
        return client.post("/v1/transactions:dry-run", document);
    }

    Server server;
};

std::string code_of(const Result<boost::json::object>& answer) {
    return answer ? std::string(answer->at("receipt").at("results").at(0).at("code").as_string())
                  : std::string(text(answer.error().code));
}

TEST_CASE("those whose signatures are there count as signers of a dry run", "[gateway]") {
    Trials trials;
    struct Row {
        const char* from;
        std::vector<std::string> signers;
        const char* code;
    };
    const std::vector<Row> rows = {{"X-OW", {}, "SIGNATURE_REQUIRED"},
                                   {"X-OW", {"X-OW"}, "INSUFFICIENT_FUNDS"},
                                   {"X-DUO", {"X-DUO"}, "SIGNATURE_REQUIRED"},  // needs two keys
                                   {"X-DUO", {"X-DUO", "X-DUO"}, "SIGNATURE_REQUIRED"},
                                   {"X-DUO", {"X-DUO", "X-DUO-2"}, "INSUFFICIENT_FUNDS"},
                                   {"X-OW", {"X-US"}, "SIGNER_NOT_NAMED"},
                                   {"X-OW", {"X-NOBODY"}, "UNKNOWN_KEY"}};
    for (const Row& row : rows) {
        INFO(row.from << " " << row.signers.size());
        const auto answer = trials.redeem(row.from, row.signers);
        CHECK(code_of(answer) == row.code);
        // Balances are facts of a refusal for want of money.
        const std::string said = answer ? boost::json::serialize(*answer) : std::string();
        CHECK((said.find("balance") != std::string::npos) ==
              (std::string(row.code) == "INSUFFICIENT_FUNDS"));
    }
}

TEST_CASE("a signature over other bytes counts for nobody", "[gateway]") {
    Trials trials;
    client::TransactionBuilder builder(trials.server.ledger.chain(), "X-BANK");
    const auto one = builder.cosigner("X-OW").add(redemption("X-OW")).build().value();
    const auto key = key_of("X-OW");
    boost::json::array signatures;
    signatures.push_back(
        {{"key_id", key.id().hex()}, {"signature", to_hex(key.sign("something else"))}});
    CHECK(code_of(trials.ask({{"body", to_hex(one.body)},
                              {"signatures", std::move(signatures)}})) == "SIG_INVALID");
}

TEST_CASE("prepare gives what an external signer signs; dry runs are for one's own", "[gateway]") {
    Trials trials;
    Server& server = trials.server;
    const auto key = key_of("X-BANK");
    auto client = server.client();
    boost::json::object document = {{"sender", "X-BANK"},
                                    {"operations",
                                     {{{"issue_money",
                                        {{"to", "X-OW"},
                                         {"money", {{"currency", "CNY"}, {"amount", "5"}}},
                                         {"reference", "r"}}}}}}};
    const auto prepared = client.post("/v1/transactions:prepare", document);
    REQUIRE(prepared);
    const auto body = from_hex(std::string(prepared->at("body").as_string()));
    const auto unsigned_one = client::unsigned_transaction(server.ledger.chain(), *body);
    CHECK(prepared->at("id").as_string() == unsigned_one.id.hex());
    CHECK(prepared->at("message").as_string() == to_hex(unsigned_one.message));

    CHECK(client.post("/v1/transactions:dry-run", document).error().code ==
          Code::kAuthenticationRequired);
    client.authenticate_with(&key);
    CHECK(client.post("/v1/transactions:dry-run", document).value().at("accepted").as_bool());
    document["sender"] = "X-OW";
    CHECK(client.post("/v1/transactions:dry-run", document).error().code == Code::kForbidden);
    document["operations"] = {{{"fly", boost::json::object()}}};
    const auto unknown = client.post("/v1/transactions:prepare", document);
    CHECK(unknown.error().code == Code::kUnknownField);
    CHECK(unknown.error().context.find("operations[0].fly") != std::string::npos);
}

// `sanquan` with the words, in a profile of its own; what it writes to standard output.
std::string run(const std::filesystem::path& profile, std::vector<const char*> words) {
    const std::string directory = profile.string();
    words.insert(words.begin(), {"sanquan", "--json", "--profile", directory.c_str()});
    std::ostringstream out;
    auto* const before = std::cout.rdbuf(out.rdbuf());
    cli::run_program(static_cast<int>(words.size()), words.data());
    std::cout.rdbuf(before);
    return out.str();
}

TEST_CASE("`sanquan dry-run --also` signs for the others", "[gateway][cli]") {
    Trials trials;
    const TemporaryFolder folder;
    client::Profile profile;
    profile.chain = trials.server.ledger.chain();
    profile.genesis = "genesis";
    profile.keys_dir = "keys";
    profile.passphrase_file = "keys/passphrase";
    profile.nodes = {trials.server.address};
    std::ofstream(folder.path / "client.toml") << client::profile_toml(profile);
    client::KeyRing ring(folder.path / "keys", folder.path / "keys/passphrase");
    for (const char* name : {"X-BANK", "X-OW"}) {
        trials.server.ledger.add_member(name, **ring.create(name, KeyAlgorithm::kEd25519));
    }
    const std::string file = (folder.path / "operation.json").string();
    std::ofstream(file) << R"({"redeem_money": {"from": "X-OW", "reference": "r-1",
                               "money": {"currency": "CNY", "amount": "1"}}})";
    const auto alone = run(folder.path, {"dry-run", "--as", "X-BANK", "--file", file.c_str()});
    CHECK(alone.find("SIGNATURE_REQUIRED") != std::string::npos);
    const auto both =
        run(folder.path, {"dry-run", "--as", "X-BANK", "--also", "X-OW", "--file", file.c_str()});
    CHECK(both.find("INSUFFICIENT_FUNDS") != std::string::npos);
}

}  // namespace
}  // namespace sanquan::node
