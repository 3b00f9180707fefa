// Goal: organisations on different machines sign one transaction, and whoever is missing is named. Method: a network that
// is not running; one folder has the bank's key, another the exchange's.
#include "client/cli/operations/transaction_file.h"

#include <boost/json/parse.hpp>
#include <fstream>

#include "client/cli/founding/network_files.h"
#include "tests/support/catch.h"
#include "tests/unit/client/run_program.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::cli {
namespace {

// A transaction that the bank sends and the exchange must sign too, and the two machines.
struct TwoMachines {
    TemporaryFolder folder;
    std::string bank = folder.path / "bank";
    std::string exchange = folder.path / "exchange";
    std::string document = folder.path / "ops.json";
    std::string file = folder.path / "redeem.tx";

    TwoMachines() {
        NetworkOptions options;
        options.directory = bank;
        options.demo = true;
        options.network_name = "demo";
        REQUIRE(create_network(options));
        fs::create_directories(fs::path(exchange) / "keys");
        const std::string key = "X-DATA-EXCHANGE.pem";
        fs::rename(fs::path(bank) / "keys" / key, fs::path(exchange) / "keys" / key);
        for (const auto* shared : {"keys/passphrase", "client.toml", "genesis.bin"}) {
            fs::copy_file(fs::path(bank) / shared, fs::path(exchange) / shared);
        }
        std::ofstream(document) << R"({"as": "settlement-bank", "also": ["data-exchange"],
            "operations": [{"redeem_money": {"from": "X-DATA-EXCHANGE",
                "money": {"currency": "CNY", "amount": "5"}, "reference": "r-1\u202e"}}]})";
    }
};

TEST_CASE("a transaction goes from signer to signer as a file", "[cli][sign]") {
    const TwoMachines two;
    const Said refused = run({"--profile", two.bank, "submit", two.document});
    CHECK(refused.code == 1);
    CHECK(refused.err.find("X-DATA-EXCHANGE: no key here") != std::string::npos);
    const Said last =
        run({"--profile", two.bank, "submit", "--also", "data-exchange", two.document});
    CHECK(last.err.find("X-DATA-EXCHANGE: no key here") != std::string::npos);

    const Said begun = run({"--profile", two.bank, "sign", two.document, "--out", two.file});
    INFO(begun.err);
    CHECK(begun.code == 0);
    CHECK(begun.out.find("still to sign: X-DATA-EXCHANGE") != std::string::npos);
    const Said early = run({"--profile", two.exchange, "submit", two.file});
    CHECK(early.code == 3);
    CHECK(early.err.find("THRESHOLD_NOT_MET") != std::string::npos);

    const Said read = run({"--profile", two.exchange, "cosign", two.file});
    CHECK(read.code == 0);
    CHECK(read.out.find("redeem_money") != std::string::npos);
    CHECK(read.out.find("r-1\\u{202e}") !=
          std::string::npos);  // what others wrote is shown plainly
    CHECK(run({"--lang", "zh", "--profile", two.exchange, "cosign", two.file})
              .out.find("结算银行：扣减余额") != std::string::npos);
    const Said wrong = run({"--profile", two.exchange, "cosign", two.file, "--as", "regulator"});
    CHECK(wrong.err.find("SIGNER_NOT_NAMED") != std::string::npos);

    const Said signed_one =
        run({"--json", "--profile", two.exchange, "cosign", two.file, "--as", "data-exchange"});
    INFO(signed_one.out << signed_one.err);
    REQUIRE(signed_one.code == 0);
    const auto answer = boost::json::parse(signed_one.out).as_object();
    CHECK(answer.at("operations").as_array().size() == 1);
    CHECK(answer.at("complete").as_bool());  // genesis lists the bank's key, which is not here
    const auto profile = client::load_profile(two.bank);
    std::string text;
    std::ifstream(two.file) >> text;
    const auto transaction = parse_transaction_text(text, profile->chain);
    REQUIRE(transaction);
    CHECK(transaction->signatures.size() == 2);
    CHECK(transaction->id.hex() == answer.at("id").as_string());

    // A signature that somebody made up does not count.
    const std::string signature = to_hex(transaction->signatures.front().signature());
    const auto at = text.find(signature);
    REQUIRE(at != std::string::npos);
    text[at] = text[at] == '0' ? '1' : '0';
    std::ofstream(two.file, std::ios::trunc) << text;
    const Said forged = run({"--json", "--profile", two.exchange, "cosign", two.file});
    INFO(forged.out << forged.err);
    CHECK_FALSE(boost::json::parse(forged.out).as_object().at("complete").as_bool());
}

TEST_CASE("a text in brackets is signed as it was typed", "[cli][sign]") {
    const TwoMachines two;
    REQUIRE(run({"--profile", two.bank, "org", "issue-money", "--as", "settlement-bank", "--to",
                 "data-exchange", "--money", "1:CNY", "--reference", "[b-1]", "--out", two.file})
                .code == 0);
    CHECK(run({"--profile", two.bank, "cosign", two.file}).out.find("reference: [b-1]") !=
          std::string::npos);
}

TEST_CASE("a file of another chain, or a damaged one, is not signed", "[cli][sign]") {
    const TwoMachines two;
    const std::string other(64, '1');
    REQUIRE(run({"--profile", two.bank, "sign", two.document, "--chain", other, "--out", two.file})
                .code == 0);
    const Said foreign = run({"--profile", two.exchange, "cosign", two.file});
    CHECK(foreign.err.find("WRONG_CHAIN") != std::string::npos);
    std::ofstream(two.file, std::ios::trunc) << "0a0b";
    CHECK(run({"--profile", two.exchange, "cosign", two.file}).code == 2);
}

}  // namespace
}  // namespace sanquan::cli
