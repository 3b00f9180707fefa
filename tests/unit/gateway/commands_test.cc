// Goal: what `sanquan` tells its user of a node's answers is all that there is, and true. Method: commands as a person types
// them, against a gateway over a fake ledger.
#include <algorithm>
#include <atomic>
#include <fstream>
#include <future>
#include <thread>

#include "client/lib/key_ring.h"
#include "client/lib/profile.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/asset_code.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/client/run_program.h"
#include "tests/unit/client/temporary_folder.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

// A node, and the folder of a bank that uses it.
struct Desk {
    explicit Desk(const GatewayLimits& limits = {}) : server(limits) {
        server.ledger.begin_with(testing::decoded_sample());
        client::Profile profile;
        profile.chain = server.ledger.chain();
        profile.genesis = "genesis";
        profile.keys_dir = "keys";
        profile.passphrase_file = "keys/passphrase";
        profile.nodes = {server.address};
        std::ofstream(folder.path / "client.toml") << client::profile_toml(profile);
        client::KeyRing ring(folder.path / "keys", folder.path / "keys/passphrase");
        server.ledger.add_member("X-BANK", **ring.create("X-BANK", KeyAlgorithm::kEd25519));
    }
    [[nodiscard]] cli::Said run(std::vector<std::string> words) const {
        words.insert(words.begin(), {"--profile", folder.path.string()});
        return cli::run(words);
    }

    Server server;
    TemporaryFolder folder;
};

std::size_t lines_of(const std::string& text) {
    return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

TEST_CASE("transactions that are admitted only are no refusals", "[gateway][cli]") {
    const Desk desk;
    const std::string file = (desk.folder.path / "lines.jsonl").string();
    std::ofstream stream(file);
    for (const char* reference : {"1", "2", "3"}) {
        stream << R"({"issue_money": {"to": "X-US", "money": {"currency": "CNY", "amount": "1"}, )"
               << R"("reference": ")" << reference << "\"}}\n";
    }
    stream.close();
    const cli::Said said = desk.run({"submit", "--as", "X-BANK", "--jsonl", file, "--wait",
                                     "admitted", "--connections", "1", "--stop-on-refusal"});
    INFO(said.out << said.err);
    CHECK(said.code == 0);
    CHECK(said.err.find("3 sent, 3 admitted (no receipt yet), 0 accepted, 0 refused") == 0);
}

TEST_CASE("a signed file that is sent again gets its receipt, whatever the register says by now",
          "[gateway][cli]") {
    Desk desk;
    client::KeyRing ring(desk.folder.path / "keys", desk.folder.path / "keys/passphrase");
    wire::OrganisationRecord bank;
    bank.add_keys(ring.keys_of("X-BANK").value().front()->id().bytes());
    const auto ask_for = [&](std::uint32_t signatures) {
        bank.set_threshold(signatures);
        desk.server.ledger.view().entries[keys::organisation("X-BANK")] = encode(bank);
    };
    ask_for(1);
    const std::string file = (desk.folder.path / "money.tx").string();
    REQUIRE(desk.run({"org", "issue-money", "--as", "X-BANK", "--to", "X-US", "--money", "1:CNY",
                      "--reference", "1", "--out", file})
                .code == 0);
    REQUIRE(desk.run({"submit", file}).code == 0);
    ask_for(2);
    const cli::Said again = desk.run({"submit", file});
    INFO(again.out << again.err);
    CHECK(again.code == 0);
    CHECK(again.out.find("OK  money.issue") != std::string::npos);
}

TEST_CASE("a first key file signs nothing while the ledger lists the wallet's key",
          "[gateway][cli][keys]") {
    Desk desk;
    REQUIRE(desk.run({"key", "wallet"}).code == 0);
    client::KeyRing ring(desk.folder.path / "keys", desk.folder.path / "keys/passphrase");
    const SigningKey of_wallet = ring.derived("X-MEMBER").value();
    desk.server.ledger.add_member("X-MEMBER", of_wallet);
    wire::OrganisationRecord member;
    member.set_threshold(1);
    member.add_keys(of_wallet.id().bytes());
    desk.server.ledger.view().entries[keys::organisation("X-MEMBER")] = encode(member);
    const std::vector<std::string> question = {"org", "balance", "X-MEMBER", "--as", "X-MEMBER"};
    REQUIRE(desk.run(question).code == 0);
    REQUIRE(desk.run({"key", "new", "X-MEMBER"}).code == 0);
    const cli::Said after = desk.run(question);
    INFO(after.out << after.err);
    CHECK(after.code == 0);
}

TEST_CASE("with all validators stopped an audit node says which keys sign",
          "[gateway][cli][keys]") {
    Desk desk;
    client::KeyRing ring(desk.folder.path / "keys", desk.folder.path / "keys/passphrase");
    wire::OrganisationRecord bank;
    bank.add_keys(ring.keys_of("X-BANK").value().front()->id().bytes());
    desk.server.ledger.view().entries[keys::organisation("X-BANK")] = encode(bank);
    REQUIRE(desk.run({"key", "new", "X-BANK"}).code == 0);  // the ledger does not list it
    client::Profile profile = client::load_profile(desk.folder.path).value();
    profile.nodes = {{"stopped", "127.0.0.1", "1", desk.server.address.tls_pin, ""},
                     desk.server.address};
    profile.nodes.back().audit = true;
    std::ofstream(desk.folder.path / "client.toml") << client::profile_toml(profile);
    const std::string file = (desk.folder.path / "order.json").string();
    std::ofstream(file) << R"({"issue_money": {"to": "X-US", "reference": "1", )"
                        << R"("money": {"currency": "CNY", "amount": "1"}}})" << '\n';
    const cli::Said said = desk.run({"sign", file, "--as", "X-BANK"});
    INFO(said.out << said.err);
    CHECK(said.code == 0);
    CHECK(said.err.find("all X-BANK key files sign") == std::string::npos);
}

TEST_CASE("lines whose outcome is open do not end with the code of a refusal", "[gateway][cli]") {
    Desk desk;
    const std::string file = (desk.folder.path / "lines.jsonl").string();
    std::ofstream(file) << R"({"issue_money": {"to": "X-US", "reference": "1", )"
                        << R"("money": {"currency": "CNY", "amount": "1"}}})" << '\n';
    const std::vector<std::string> words = {"submit", "--as", "X-BANK", "--jsonl", file};
    desk.server.ledger.refuse_with(Code::kTimeout);
    CHECK(desk.run(words).code == 1);
    desk.server.ledger.refuse_with(Code::kExpired);
    CHECK(desk.run(words).code == 3);
}

TEST_CASE("a genuine voucher of something else is no answer", "[gateway][cli]") {
    Desk desk;
    const std::string samples = path_in_tree("tests/install/outside/");
    const auto read = [](const std::string& file) {
        std::ifstream stream(file, std::ios::binary);
        return Bytes(std::istreambuf_iterator<char>(stream), {});
    };
    desk.server.ledger.prove_with(read(samples + "receipt.voucher"));
    const std::string profile = (desk.folder.path / "client.toml").string();
    std::string text = read(profile);
    const std::string own_chain = desk.server.ledger.chain().id.hex();
    text.replace(text.find(own_chain), own_chain.size(),
                 read(samples + "genesis.digest").substr(0, own_chain.size()));
    std::ofstream(profile, std::ios::trunc) << text;
    const std::string out = (desk.folder.path / "sale.voucher").string();
    const cli::Said said = desk.run({"prove", "state", "network", "-o", out});
    INFO(said.out << said.err);
    CHECK(said.code == 3);
    CHECK(said.err.find("PROOF_INVALID: the node's voucher does not match the request") !=
          std::string::npos);
    CHECK_FALSE(std::filesystem::exists(out));
}

TEST_CASE("a stranger is told what became of a transaction, and of none", "[gateway][cli]") {
    const Desk desk;
    const cli::Said sent = desk.run({"org", "issue-money", "--as", "X-BANK", "--to", "X-US",
                                     "--money", "1:CNY", "--reference", "1"});
    INFO(sent.out << sent.err);
    REQUIRE(sent.code == 0);
    const std::string id = sent.out.substr(sent.out.find(' ') + 1, 64);
    const cli::Said told = desk.run({"explain", id});
    INFO(told.out << told.err);
    CHECK(told.out.find("OK  money.issue  X-BUYER\n") != std::string::npos);
    const std::string unknown(64, 'f');
    const cli::Said none = desk.run({"explain", unknown});
    CHECK(none.code == 3);
    CHECK(none.err.find("transaction " + unknown + " is not in any block") != std::string::npos);
}

TEST_CASE("history and records are read beyond their first page", "[gateway][cli]") {
    Desk desk;
    const std::string asset = format(AssetCode{"530000", "S01", 1});
    wire::AssetRecord record;
    record.set_access(wire::PUBLIC);
    desk.server.ledger.view().entries[keys::asset(asset)] = encode(record);
    const std::string file = (desk.folder.path / "operations.json").string();
    const std::string grading = R"({"review_grading": {"asset": ")" + asset + R"("}})";
    std::ofstream(file) << "[" << grading << ", " << grading << ", " << grading << "]";
    REQUIRE(desk.run({"submit", "--as", "X-BANK", file}).code == 0);

    const auto question = GENERATE_COPY(std::vector<std::string>{"asset", "history", asset},
                                        std::vector<std::string>{"record", "show", "sector/"});
    const auto ask = [&](const std::vector<std::string>& flags) {
        auto words = question;
        words.insert(words.end(), flags.begin(), flags.end());
        words.emplace_back("--json");
        return desk.run(words);
    };
    const cli::Said all = ask({"--all"});
    INFO(all.out << all.err);
    REQUIRE(lines_of(all.out) >= 2);
    std::string pages;
    std::string cursor;
    do {
        std::vector<std::string> flags = {"--limit", "1"};
        if (!cursor.empty()) {
            flags.insert(flags.end(), {"--cursor", cursor});
        }
        const cli::Said page = ask(flags);
        REQUIRE(page.code == 0);
        CHECK(lines_of(page.out) <= 1);
        pages += page.out;
        constexpr std::string_view kMore = "more: --cursor ";
        cursor = page.err.starts_with(kMore)
                     ? page.err.substr(kMore.size(), page.err.find(',') - kMore.size())
                     : "";
    } while (!cursor.empty());
    CHECK(pages == all.out);
}

TEST_CASE("a list goes on past empty pages until it is full", "[gateway][cli]") {
    Desk desk;
    wire::AssetRecord record;
    record.set_access(wire::PUBLIC);
    for (std::uint64_t serial = 1; serial <= 5'003; ++serial) {
        const AssetCode code{"530000", serial <= 5'000 ? "S01" : "S12", serial};
        desk.server.ledger.view().entries[keys::asset(format(code))] = encode(record);
    }
    const cli::Said said = desk.run({"asset", "list", "--sector", "S12", "--limit", "2", "--json"});
    CHECK(lines_of(said.out) == 2);
    CHECK(said.err.starts_with("more: --cursor 530000S12"));
}

TEST_CASE("a history that is being indexed for somebody else is waited for", "[gateway][cli]") {
    GatewayLimits limits;
    limits.anonymous_burst = 200;
    limits.anonymous_requests_per_second = 0.001;
    Desk desk(limits);
    const std::string asset = format(AssetCode{"530000", "S01", 1});
    wire::AssetRecord record;
    record.set_access(wire::PUBLIC);
    desk.server.ledger.view().entries[keys::asset(asset)] = encode(record);
    const std::string file = (desk.folder.path / "operation.json").string();
    std::ofstream(file) << R"({"review_grading": {"asset": ")" << asset << R"("}})";
    REQUIRE(desk.run({"submit", "--as", "X-BANK", file}).code == 0);
    desk.server.ledger.repeat_block(40);
    std::atomic<bool> is_begun = false;
    std::promise<void> go_on;
    desk.server.ledger.before_reading([&, told = go_on.get_future().share()](Height) {
        is_begun = true;
        told.wait_for(std::chrono::seconds(20));
    });
    auto other = std::async(std::launch::async, [&] {
        return desk.server.client().get("/v1/assets/" + asset + "/history").has_value();
    });
    while (!is_begun) {
        std::this_thread::yield();
    }
    std::promise<void> never;
    auto later = std::async(std::launch::async, [&] {
        never.get_future().wait_for(std::chrono::seconds(1));  // as long as the index takes
        go_on.set_value();
    });
    const cli::Said all = desk.run({"asset", "history", asset, "--all", "--json"});
    INFO(all.err);
    CHECK(all.code == 0);
    CHECK(lines_of(all.out) == 40);
    CHECK(other.get());
}

TEST_CASE("whoever proposes validators is told whose vote keys are to be destroyed",
          "[gateway][cli]") {
    const Desk desk;
    const cli::Said said = desk.run({"node", "validators", "node-0", "node-1", "node-2", "--as",
                                     "X-BANK", "--reason", "node-3 goes"});
    INFO(said.out << said.err);
    CHECK(said.err.find("node-3 is leaving. Once the next epoch has begun, its operator must") !=
          std::string::npos);
    CHECK(said.err.find("node-2 is leaving") == std::string::npos);
    CHECK(said.err.find("audit-0 is leaving") == std::string::npos);
}

}  // namespace
}  // namespace sanquan::node
