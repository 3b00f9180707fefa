// Goal: a network that `network create` or `network assemble` writes is complete and private.
// Method: create in a temporary folder and read everything back with the ledger's own decoders.
#include <sys/stat.h>

#include <boost/json/parse.hpp>
#include <fstream>
#include <functional>

#include "client/cli/founding/network_files.h"
#include "client/cli/founding/network_join.h"
#include "client/cli/founding/network_parts.h"
#include "client/cli/founding/part_file.h"
#include "client/lib/key_ring.h"
#include "ledger/codec/canonical.h"
#include "ledger/crypto/key_store.h"
#include "ledger/model/genesis.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/wire_keys.h"
#include "node/base/config.h"
#include "tests/support/catch.h"
#include "tests/unit/client/run_program.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::cli {
namespace {

unsigned mode_of(const fs::path& file) {
    struct stat info{};
    REQUIRE(::stat(file.c_str(), &info) == 0);
    return info.st_mode & 0777U;
}

Bytes read_file(const fs::path& file) {
    std::ifstream stream(file, std::ios::binary);
    return {std::istreambuf_iterator<char>(stream), {}};
}

TEST_CASE("a created network is complete, checked and private", "[client][network]") {
    const TemporaryFolder folder;
    NetworkOptions options;
    options.directory = folder.path / "net";
    options.demo = true;
    options.network_name = "demo";
    const auto profile = create_network(options);
    REQUIRE(profile);
    const auto genesis = decode_genesis(read_file(options.directory / "genesis.bin"));
    REQUIRE(genesis);
    CHECK(genesis->chain.id == profile->chain.id);
    CHECK(genesis->chain.profile == ChainProfile::kDemo);
    CHECK(genesis->message.validators_size() == 4);
    CHECK(genesis->message.audit_nodes_size() == 1);
    CHECK(genesis->message.sectors_size() == 20);
    std::uint32_t exponent = 0;
    for (const auto& currency : genesis->message.currencies()) {
        exponent = currency.code() == "XTS" ? currency.exponent() : exponent;
    }
    CHECK(exponent == 18);
    REQUIRE(profile->nodes.size() == 5);
    for (const auto& node : profile->nodes) {
        const auto home = options.directory / "nodes" / node.name;
        CHECK(mode_of(home / "tls.pem") == 0600);
        CHECK(mode_of(home / "passphrase") == 0600);
        CHECK(fs::exists(home / "vote.pem") == !node.audit);
        CHECK(fs::exists(home / "node.toml"));
    }
    CHECK(mode_of(options.directory / "keys" / "X-SETTLEMENT-BANK.pem") == 0600);
    CHECK(client::load_profile(options.directory));
    CHECK(create_network(options).error().code == Code::kDirectoryExists);  // never overwrites
    CHECK(mode_of(options.directory / "start.sh") == 0755);
    CHECK(read_file(options.directory / "start.sh").find("${SANQUAN:-") != Bytes::npos);
}

TEST_CASE("numbers of validators that survive no fault are refused", "[client][network]") {
    CHECK_FALSE(plan_network(0));
    CHECK_FALSE(plan_network(2));
    CHECK_FALSE(plan_network(3));
    CHECK_FALSE(plan_network(1'000));
    CHECK(plan_network(1)->nodes.size() == 1);
    CHECK(plan_network(7)->nodes.size() == 8);
}

TEST_CASE("nodes are reached by name and listen on an address", "[client][network]") {
    const TemporaryFolder folder;
    NetworkOptions options;
    options.directory = folder.path / "net";
    options.network_name = "sanquan";
    options.host = "exchange.example.org";
    const auto profile = create_network(options);
    REQUIRE(profile);
    CHECK(profile->nodes.front().host == "exchange.example.org");
    for (const auto& node : profile->nodes) {
        const auto file = options.directory / "nodes" / node.name / "node.toml";
        const auto config = node::load_config(file);  // as strictly as the node reads it
        REQUIRE(config);
        CHECK(config->peer_listen.host == "0.0.0.0");
        CHECK(config->client.listen.host == "0.0.0.0");
        CHECK(config->peers.front().address.host == "exchange.example.org");
    }
    options.directory = folder.path / "bad";
    options.host = "exchange.example.org\n[limits]";
    CHECK(create_network(options).error().code == Code::kBadRequest);
    options.host = "10.0.0.7";
    options.listen = "exchange.example.org";
    CHECK(create_network(options).error().code == Code::kBadRequest);
}

TEST_CASE("a network that cannot be created leaves its folder to the corrected command",
          "[client][network]") {
    const TemporaryFolder folder;
    NetworkOptions options;
    options.directory = folder.path / "net";
    options.network_name = "sanquan";
    SECTION("code lists that are not there") {
        options.codes = folder.path / "typo";
        CHECK(create_network(options).error().code == Code::kIo);
        options.codes.clear();
    }
    SECTION("an address that this machine does not have") {
        options.host = "203.0.113.7";  // RFC 5737: nobody's
        const auto refused = create_network(options);
        REQUIRE_FALSE(refused);
        CHECK(refused.error().code == Code::kBadRequest);
        CHECK(refused.error().context.find("--listen") != std::string::npos);
        options.listen = "0.0.0.0";
    }
    SECTION("a name that genesis refuses") {
        options.network_name = std::string(1'000, 'n');
        CHECK_FALSE(create_network(options));
        options.network_name = "sanquan";
    }
    SECTION("nodes that cannot be initialised") {
        const auto failing = [](const std::string& node) { return Status(fail(Code::kIo, node)); };
        CHECK(create_network(options, failing).error().code == Code::kIo);
    }
    CHECK_FALSE(fs::exists(options.directory));
    CHECK(create_network(options));
}

// The organisations of the plan, each with a folder and a part, and the network assembled from them.
struct Assembled {
    TemporaryFolder folder;
    NetworkOptions options;
    std::vector<fs::path> parts;
    client::Profile profile;

    Assembled() {
        const auto plan = plan_network(4).value();
        std::uint16_t port = 7'000;
        for (const auto& organisation : plan.organisations) {
            PartOptions part;
            part.directory = folder.path / organisation.id;
            part.organisation = organisation.id;
            for (const auto& node : plan.nodes) {
                if (node.organisation == organisation.id) {
                    part.node = node.name;
                    part.host = "10.0.0.1";
                    part.peer_port = port++;
                    part.client_port = port++;
                }
            }
            parts.push_back(create_part(part).value());
        }
        options.directory = folder.path / "net";
        options.network_name = "sanquan";
        profile = assemble_network(options, parts).value();
    }

    // What the organisation joins with; its folder is `mine`.
    [[nodiscard]] JoinOptions joining(const std::string& organisation) const {
        return {folder.path / organisation,
                options.directory,
                organisation,
                profile.chain.id.hex(),
                "",
                {}};
    }

    // The same, once whoever assembled genesis has changed it and tells the digest of that.
    [[nodiscard]] JoinOptions joining_changed(
        const std::string& organisation, const std::function<void(wire::Genesis&)>& change) const {
        const auto file = options.directory / "genesis.bin";
        auto message = decode_genesis(read_file(file)).value().message;
        change(message);
        const Bytes changed = encode(message);
        std::ofstream(file, std::ios::binary | std::ios::trunc) << changed;
        auto joining_it = joining(organisation);
        joining_it.digest = decode_genesis(changed).value().chain.id.hex();
        return joining_it;
    }
};

TEST_CASE("genesis is assembled from signed parts and joined by its digest", "[client][network]") {
    Assembled network;
    auto joining = network.joining("X-DATA-EXCHANGE");
    const auto& mine = joining.directory;
    joining.digest = std::string(64, '0');
    CHECK(join_network(joining).error().code == Code::kGenesisInvalid);
    joining.digest = network.profile.chain.id.hex();
    const auto joined = join_network(joining);
    REQUIRE(joined);
    REQUIRE(joined->nodes.size() == 1);
    CHECK(joined->nodes.front().in_genesis);
    CHECK(node::load_config(mine / "nodes" / "data-exchange" / "node.toml")->peers.size() == 3);
    CHECK(client::load_profile(mine)->nodes.size() == 5);
    CHECK(client::load_profile(mine)->organisation_id("settlement-bank") == "X-SETTLEMENT-BANK");
    CHECK(mode_of(mine / "start.sh") == 0755);
    CHECK(mode_of(mine / "stop.sh") == 0755);
    const auto bank = join_network(network.joining("X-SETTLEMENT-BANK"));  // runs no node
    REQUIRE(bank);
    CHECK(bank->nodes.empty());
    CHECK_FALSE(fs::exists(network.folder.path / "X-SETTLEMENT-BANK" / "start.sh"));
    const auto member = join_network(network.joining("X-NEW-MEMBER"));  // neither keys nor a node
    REQUIRE(member);
    CHECK_FALSE(member->signature);
    CHECK(client::load_profile(network.folder.path / "X-NEW-MEMBER"));
    CHECK(missing_signatures(mine, {*joined->signature, *bank->signature})->size() == 9);

    SECTION("a changed part is refused") {
        std::string text = read_file(network.parts.front());
        text.replace(text.find("10.0.0.1"), 8, "10.0.0.2");
        std::ofstream(network.parts.front(), std::ios::trunc) << text;
        network.options.directory = network.folder.path / "net2";
        CHECK(assemble_network(network.options, network.parts).error().code == Code::kSigInvalid);
    }
    SECTION("a missing part is named") {
        network.parts.pop_back();
        network.options.directory = network.folder.path / "net3";
        const auto failed = assemble_network(network.options, network.parts);
        REQUIRE_FALSE(failed);
        CHECK(failed.error().context.find("X-LEADING-GROUP-3") != std::string::npos);
    }
    SECTION("a part without its node is told with the command that makes it") {
        PartOptions forgotten;
        forgotten.directory = network.folder.path / "forgotten";
        forgotten.organisation = "X-REGULATOR";
        network.parts[4] = create_part(forgotten).value();
        network.options.directory = network.folder.path / "net4";
        const auto failed = assemble_network(network.options, network.parts);
        REQUIRE_FALSE(failed);
        CHECK(failed.error().context.find("--organisation X-REGULATOR --node regulator-audit") !=
              std::string::npos);
    }
}

TEST_CASE("a part with a slip in it is made anew as the refusal says", "[client][network]") {
    const TemporaryFolder folder;
    PartOptions options;
    options.directory = folder.path;
    options.organisation = "X-REGULATOR";
    const auto forgotten = create_part(options);  // without its node
    REQUIRE(forgotten);
    const auto key = load_part(*forgotten)->key;
    options.node = "regulator-audit";
    options.host = "typo.example.org";
    options.peer_port = 7'000;
    options.client_port = 7'001;
    const auto refused = create_part(options);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().context.find("remove " + forgotten->string() + ", then") !=
          std::string::npos);
    fs::remove(*forgotten);
    REQUIRE(create_part(options));

    options.host = "audit.example.org";
    const auto node = folder.path / "nodes" / "regulator-audit";
    CHECK(create_part(options).error().context.find("remove " + forgotten->string() + " and " +
                                                    node.string()) != std::string::npos);
    fs::remove(*forgotten);
    CHECK(create_part(options).error().context.find("remove " + node.string()) !=
          std::string::npos);
    fs::remove_all(node);
    const auto corrected = create_part(options);
    REQUIRE(corrected);
    const auto part = load_part(*corrected);
    CHECK(part->node->host == "audit.example.org");
    CHECK(part->key.key() == key.key());

    std::ofstream(node / "node.toml") << "joined";  // its votes must not be lost
    CHECK(create_part(options).error().context.find("remove") == std::string::npos);
}

TEST_CASE("after a trial the same keys join another network", "[client][network]") {
    Assembled network;
    const auto mine = network.joining("X-DATA-EXCHANGE").directory;
    REQUIRE(join_network(network.joining("X-DATA-EXCHANGE")));
    CHECK(assemble_network(network.options, network.parts).error().context.find("--dir") !=
          std::string::npos);
    network.options.directory = network.folder.path / "production";
    network.options.network_name = "production";
    network.profile = assemble_network(network.options, network.parts).value();
    const auto refused = join_network(network.joining("X-DATA-EXCHANGE"));
    REQUIRE_FALSE(refused);
    for (const char* name : {"genesis.bin", "client.toml", "X-DATA-EXCHANGE.signature.json",
                             "nodes/data-exchange/node.toml"}) {
        INFO(name);
        CHECK(refused.error().context.find(fs::path(name).extension().string()) !=
              std::string::npos);
        CHECK(fs::remove(mine / name));
    }
    const auto joined = join_network(network.joining("X-DATA-EXCHANGE"));
    REQUIRE(joined);
    CHECK(joined->nodes.size() == 1);
    CHECK(missing_signatures(mine, {*joined->signature})->size() == 10);
}

TEST_CASE("a network of several machines may hash with SM3", "[client][network]") {
    const Assembled network;
    const auto shared = network.folder.path / "shared";
    std::vector<std::string> words = {"--json", "network", "assemble", "--dir",
                                      shared,   "--hash",  "sm3"};
    words.insert(words.end(), network.parts.begin(), network.parts.end());
    const Said assembled = run(words);
    INFO(assembled.out << assembled.err);
    REQUIRE(assembled.code == 0);
    const std::string digest(
        boost::json::parse(assembled.out).as_object().at("chain_id").as_string());
    const auto mine = network.folder.path / "X-SETTLEMENT-BANK";
    const Said joined = run({"network", "join", "--dir", mine, "--from", shared, "--organisation",
                             "X-SETTLEMENT-BANK", "--digest", digest});
    INFO(joined.out << joined.err);
    REQUIRE(joined.code == 0);
    CHECK(read_file(mine / "client.toml").find("hash = \"sm3\"") != Bytes::npos);
}

TEST_CASE("the founding organisations are in the region that was asked for", "[client][network]") {
    Assembled network;
    network.options.directory = network.folder.path / "net2";
    network.options.region = "530200";  // not on the list
    CHECK(assemble_network(network.options, network.parts).error().code == Code::kRegionUnknown);
    network.options.region = "440000";
    network.profile = assemble_network(network.options, network.parts).value();
    const auto joined = join_network(network.joining("X-DATA-EXCHANGE"));
    REQUIRE(joined);
    CHECK(joined->region == "440000");
    CHECK(joined->signature);

    NetworkOptions options;
    options.directory = network.folder.path / "created";
    options.network_name = "sanquan";
    options.region = "530200";
    CHECK(create_network(options).error().code == Code::kRegionUnknown);
    options.region = "440000";
    REQUIRE(create_network(options));
    const auto genesis = decode_genesis(read_file(options.directory / "genesis.bin")).value();
    for (const auto& organisation : genesis.message.organisations()) {
        CHECK(organisation.region() == "440000");
    }
}

TEST_CASE("nobody signs a genesis that gives anybody more than the plan",
          "[client][network][security]") {
    struct Row {
        const char* entry;  // that the refusal names
        std::function<void(wire::Genesis&)> change;
    };
    const std::vector<Row> rows = {
        {R"("X-PLATFORM-COMPANY","role":"AUDITOR")",
         [](wire::Genesis& genesis) {
             auto& role = *genesis.add_roles();
             role.set_organisation("X-PLATFORM-COMPANY");
             role.set_role(wire::AUDITOR);
         }},
        {"it has 1 validators",
         [](wire::Genesis& genesis) { genesis.mutable_validators()->DeleteSubrange(1, 3); }},
        {R"("region":"110000")",
         [](wire::Genesis& genesis) { genesis.mutable_organisations(1)->set_region("110000"); }},
        {R"("name":"mine")",
         [](wire::Genesis& genesis) { genesis.mutable_validators(0)->set_name("mine"); }},
        {"organisations: ",
         [](wire::Genesis& genesis) {
             *genesis.mutable_organisations(0)->add_keys() =
                 to_wire(SigningKey::generate(KeyAlgorithm::kEd25519).public_key());
         }},
        {"party.keys_max",
         [](wire::Genesis& genesis) {
             auto& parameter = *genesis.add_parameters();
             parameter.set_name("party.keys_max");
             parameter.set_value(1);
             // Genesis lists parameters by name, and the rules version comes later.
             genesis.mutable_parameters()->SwapElements(0, genesis.parameters_size() - 1);
         }},
        {"currencies: ",
         [](wire::Genesis& genesis) { genesis.mutable_currencies(0)->set_exponent(0); }},
    };
    for (const auto& row : rows) {
        INFO(row.entry);
        const Assembled network;
        const auto joining = network.joining_changed("X-SECTOR-AUTHORITY", row.change);
        const auto refused = join_network(joining);
        REQUIRE_FALSE(refused);
        CHECK(refused.error().code == Code::kGenesisInvalid);
        INFO(refused.error().context);
        CHECK(refused.error().context.find(row.entry) != std::string::npos);
        CHECK_FALSE(fs::exists(joining.directory / "X-SECTOR-AUTHORITY.signature.json"));
        CHECK_FALSE(fs::exists(joining.directory / "genesis.bin"));
    }
}

TEST_CASE("nobody signs a genesis whose time has yet to come", "[client][network]") {
    const Assembled network;
    const auto joining = network.joining_changed("X-DATA-EXCHANGE", [](wire::Genesis& genesis) {
        genesis.set_time_ms(genesis.time_ms() + 8ULL * 3'600'000);  // local time taken for UTC
    });
    const auto refused = join_network(joining);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().code == Code::kGenesisInvalid);
    CHECK(refused.error().context.find("ahead of this machine's clock") != std::string::npos);
    CHECK_FALSE(fs::exists(joining.directory / "genesis.bin"));
}

TEST_CASE("an organisation signs no genesis that lists a node of its own whose part it lacks",
          "[client][network][security]") {
    const Assembled network;
    const auto joining = network.joining("X-DATA-EXCHANGE");
    fs::remove(joining.directory / "X-DATA-EXCHANGE.part.json");
    const auto joined = join_network(joining);
    REQUIRE(joined);
    CHECK_FALSE(joined->signature);
    CHECK(joined->foreign_node == "data-exchange");
}

TEST_CASE("an organisation whose key was replaced since joins without signing",
          "[client][network]") {
    const Assembled network;
    auto joining = network.joining("X-SETTLEMENT-BANK");
    fs::remove_all(joining.directory);
    PartOptions part;
    part.directory = joining.directory;
    part.organisation = joining.organisation;
    REQUIRE(create_part(part));
    CHECK(join_network(joining).error().code == Code::kGenesisInvalid);
    joining.only_configure = true;
    const auto joined = join_network(joining);
    REQUIRE(joined);
    CHECK_FALSE(joined->signature);
    CHECK(client::load_profile(joining.directory));
}

TEST_CASE("a part that its own organisation signed cannot write others' settings",
          "[client][network][security]") {
    const auto key = SigningKey::generate(KeyAlgorithm::kEd25519);
    Part part;
    part.organisation = "X-DATA-EXCHANGE";
    part.key = to_wire(key.public_key());
    part.node.emplace();
    part.node->node = {"data-exchange", "X-DATA-EXCHANGE", false};
    part.node->host = "10.0.0.1";
    part.node->peer_port = 7'000;
    part.node->client_port = 7'001;
    part.node->tls_key = part.key;
    REQUIRE(parse_part(part_text(part, key).value()));
    part.node->host = "10.0.0.1:7000\"\n[limits]\nsync_sessions = 1024\n#";
    CHECK(parse_part(part_text(part, key).value()).error().code == Code::kBadRequest);
    part.node->host = "10.0.0.1";
    part.node->node.name = "../../x";
    CHECK_FALSE(parse_part(part_text(part, key).value()));
}

TEST_CASE("the operator is told under which name a vote key for a restart was made",
          "[client][network]") {
    const TemporaryFolder folder;
    NetworkOptions options;
    options.directory = folder.path / "net";
    options.network_name = "sanquan";
    REQUIRE(create_network(options));
    const auto node = options.directory / "nodes" / "data-exchange";
    fs::rename(node / "vote.pem", node / "vote-2.pem");  // replaced once, the old one destroyed
    const Said said = run({"--profile", options.directory, "node", "new-key", "--kind", "vote",
                           "--print", "--name", "data-exchange", "--as", "data-exchange"});
    INFO(said.out << said.err);
    CHECK(said.code == 0);
    CHECK(fs::exists(node / "vote.pem"));
    CHECK(said.err.find("vote_key = \"vote.pem\"") != std::string::npos);
}

TEST_CASE("joining takes addresses from the assembled folder, never settings, pins or aliases",
          "[client][network][security]") {
    const Assembled network;
    const auto shared = network.options.directory;
    std::ofstream(shared / "nodes" / "data-exchange" / "node.toml", std::ios::app)
        << "[limits]\nsync_sessions = 1024\n";
    std::string text = read_file(shared / "client.toml");
    const std::string pin = network.profile.nodes.front().tls_pin;
    text.replace(text.find(pin), pin.size(), std::string(64, 'b'));
    text.replace(text.find("id = \"X-SETTLEMENT-BANK\""), 24, "id = \"X-LEADING-GROUP-1\"");
    std::ofstream(shared / "client.toml", std::ios::trunc) << text;
    const auto joining = network.joining("X-DATA-EXCHANGE");
    REQUIRE(join_network(joining));
    const auto config =
        node::load_config(joining.directory / "nodes" / "data-exchange" / "node.toml");
    REQUIRE(config);
    CHECK(config->limits.sync_sessions == 0);
    const auto profile = client::load_profile(joining.directory);
    REQUIRE(profile);
    CHECK(profile->nodes.front().tls_pin == pin);
    CHECK(profile->organisation_id("settlement-bank") == "X-SETTLEMENT-BANK");
}

TEST_CASE("an address that comes too late for node.toml is refused, with the file to change",
          "[client][network]") {
    const Assembled network;
    auto joining = network.joining("X-DATA-EXCHANGE");
    REQUIRE(join_network(joining));
    joining.listen = "0.0.0.0";
    const auto refused = join_network(joining);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().code == Code::kBadRequest);
    CHECK(refused.error().context.find("nodes/data-exchange/node.toml") != std::string::npos);
}

TEST_CASE("the part of a later node is signed by the organisation's newest key",
          "[client][network]") {
    const TemporaryFolder folder;
    client::KeyRing ring(folder.path / "keys", folder.path / "keys" / "passphrase");
    REQUIRE(ring.create("X-DATA-EXCHANGE", KeyAlgorithm::kEd25519));  // revoked since
    const auto newest = ring.create("X-DATA-EXCHANGE", KeyAlgorithm::kEd25519);
    REQUIRE(newest);
    PartOptions options;
    options.directory = folder.path;
    options.organisation = "X-DATA-EXCHANGE";
    options.node = "newcomer";
    options.host = "new.example.org";
    options.peer_port = 7'100;
    options.client_port = 7'101;
    options.chain = Chain();
    const auto file = create_part(options);
    REQUIRE(file);
    CHECK(load_part(*file)->key.key() == to_wire((*newest)->public_key()).key());
}

TEST_CASE("a node that genesis does not list joins with the keys that its part proves",
          "[client][network]") {
    const Assembled network;
    auto joining = network.joining("X-DATA-EXCHANGE");
    REQUIRE(join_network(joining));
    PartOptions options;
    options.directory = joining.directory;
    options.organisation = "X-DATA-EXCHANGE";
    options.node = "newcomer";
    options.host = "new.example.org";
    options.peer_port = 7'100;
    options.client_port = 7'101;
    CHECK(create_part(options).error().code == Code::kBadRequest);  // no place in the plan
    options.chain = network.profile.chain;
    const auto file = create_part(options);
    REQUIRE(file);
    const auto part = load_part(*file);
    REQUIRE(part);
    for (const auto& [key, proof] : {std::pair(&part->node->tls_key, &part->tls_possession),
                                     {&part->node->vote_key, &part->vote_possession}}) {
        const auto own = from_wire(*key).value();
        CHECK(verify(own, possession_message(*options.chain, "X-DATA-EXCHANGE", own), *proof));
    }
    joining.listen = "10.0.0.9";
    const auto joined = join_network(joining);
    REQUIRE(joined);
    REQUIRE(joined->nodes.size() == 1);
    CHECK(joined->nodes.front().name == "newcomer");
    CHECK_FALSE(joined->nodes.front().in_genesis);
    const auto config = node::load_config(joining.directory / "nodes" / "newcomer" / "node.toml");
    REQUIRE(config);
    CHECK(config->peer_listen.text() == "10.0.0.9:7100");
    CHECK(config->peers.size() == 4);
    const auto profile = client::load_profile(joining.directory);
    CHECK(profile->nodes.size() == 6);
    CHECK(profile->nodes.back().host == "new.example.org");
    joining.listen.clear();
    CHECK(join_network(joining)->nodes.empty());  // once more: nothing left to do
}

}  // namespace
}  // namespace sanquan::cli
