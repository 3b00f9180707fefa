#include "client/cli/founding/network_files.h"

#include <fmt/core.h>

#include <algorithm>
#include <numeric>

#include "client/cli/founding/code_lists.h"
#include "client/cli/founding/suite_choice.h"
#include "client/lib/key_ring.h"
#include "client/lib/transaction_builder.h"
#include "client/support/free_ports.h"
#include "client/support/write_file.h"
#include "ledger/base/assert.h"
#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/model/genesis.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

constexpr std::uint64_t kHeartbeatMs = 10'000;
constexpr std::uint64_t kViewTimeoutMs = 1'000;
constexpr std::uint32_t kReappendsPerEntry = 1;

// In single quotes for a shell.
std::string shell_quoted(const std::string& word) {
    std::string text = "'";
    for (const char letter : word) {
        text += letter == '\'' ? std::string("'\\''") : std::string(1, letter);
    }
    return text + "'";
}

// A script that runs `sanquan network VERB` on its own folder, with the program that wrote it
// unless SANQUAN names another.
std::string network_script(const std::string& about, const std::string& verb) {
    std::error_code error;
    const auto self = fs::read_symlink("/proc/self/exe", error);
    const bool known = !error && self.filename() == "sanquan";
    return "#!/bin/sh\n# " + about + " SANQUAN=PROGRAM runs another sanquan.\nprogram=" +
           shell_quoted(known ? self.string() : "sanquan") +
           "\n[ -x \"$program\" ] || program=sanquan\nexec \"${SANQUAN:-$program}\" network " +
           verb + " --dir \"$(dirname \"$0\")\" \"$@\"\n";
}

wire::GenesisRole genesis_role(const PlannedOrganisation& organisation,
                               const PlannedRole& planned) {
    wire::GenesisRole role;
    role.set_organisation(organisation.id);
    role.set_role(planned.role);
    role.set_sector(planned.sector);
    role.set_lead(planned.role == wire::SECTOR_AUTHORITY && planned.lead);
    role.set_provider_kind(planned.service);
    return role;
}

void add_nodes(const std::vector<NodeIdentity>& nodes, wire::Genesis& genesis) {
    for (const auto& identity : nodes) {
        const Bytes pin = identity.tls_pin().bytes();
        if (identity.node.validator) {
            auto& validator = *genesis.add_validators();
            validator.set_organisation(identity.node.organisation);
            validator.set_name(identity.node.name);
            *validator.mutable_vote_key() = identity.vote_key;
            validator.set_tls_key(pin);
        } else {
            auto& audit = *genesis.add_audit_nodes();
            audit.set_organisation(identity.node.organisation);
            audit.set_name(identity.node.name);
            audit.set_tls_key(pin);
        }
    }
}

Status prepare_directory(const fs::path& directory) {
    std::error_code error;
    if (fs::exists(directory, error) && !fs::is_empty(directory, error)) {
        return fail(Code::kDirectoryExists,
                    directory.string() + " is not empty; choose another --dir");
    }
    fs::create_directories(directory / "nodes", error);
    if (error) {
        return fail(Code::kIo,
                    fmt::format("cannot create {}: {}", directory.string(), error.message()));
    }
    fs::permissions(directory, fs::perms::owner_all, error);
    return {};
}

std::string listen_of(const NetworkOptions& options, const std::string& host) {
    return options.listen.empty() ? listen_address(host) : options.listen;
}

Result<std::vector<std::uint16_t>> choose_ports(const NetworkOptions& options, std::size_t count) {
    if (options.base_port == 0) {
        return free_ports(listen_of(options, options.host), count);
    }
    if (options.base_port + count > 65'536) {
        return fail(Code::kBadRequest, fmt::format("--base-port {} leaves no room for {} ports",
                                                   options.base_port, count));
    }
    std::vector<std::uint16_t> ports(count);
    std::iota(ports.begin(), ports.end(), options.base_port);
    return ports;
}

// Gives every node an address on this machine, unless the plan has done so.
Status place_nodes(const NetworkOptions& options, NetworkPlan& plan) {
    SANQUAN_TRY_ASSIGN(const auto ports, choose_ports(options, plan.nodes.size() * 2));
    auto port = ports.begin();
    for (auto& node : plan.nodes) {
        if (node.host.empty()) {
            node.host = options.host;
            node.peer_port = *port++;
            node.client_port = *port++;
        }
        if (node.host != plan.nodes.front().host) {
            return fail(Code::kBadRequest,
                        "the plan puts its nodes on several machines; run `sanquan network keys` "
                        "on each, or add --host 127.0.0.1 to rehearse on this one");
        }
    }
    for (const auto& node : plan.nodes) {
        SANQUAN_TRY(check_port_free(listen_of(options, node.host), node.peer_port));
        SANQUAN_TRY(check_port_free(listen_of(options, node.host), node.client_port));
    }
    return {};
}

// node.toml of every node, and client.toml.
Status write_network_files(const fs::path& directory, const std::vector<NodeIdentity>& nodes,
                           const client::Profile& profile, const NetworkPlan& plan) {
    for (const auto& identity : nodes) {
        const fs::path folder = directory / "nodes" / identity.node.name;
        std::error_code error;
        fs::create_directories(folder, error);
        std::vector<NodePeer> peers;
        for (const auto& other : nodes) {
            // Archives know each other, because only they can send each other what validators have pruned.
            if ((other.node.validator || !identity.node.validator) &&
                other.node.name != identity.node.name) {
                peers.push_back({other.node.name,
                                 client::host_port(other.host, std::to_string(other.peer_port))});
            }
        }
        SANQUAN_TRY(write_file(folder / "node.toml",
                               node_toml_of(identity, std::move(peers), plan.archive_confirmations,
                                            plan.portal.addresses),
                               /*owner_only=*/false));
    }
    return write_file(directory / "client.toml", client::profile_toml(profile),
                      /*owner_only=*/false);
}

// "data-exchange" for X-DATA-EXCHANGE.
std::string alias_of(const std::string& organisation) {
    std::string alias = organisation.substr(2);
    for (char& letter : alias) {
        letter = letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
    }
    return alias;
}

// Keys of all, genesis and files.
Result<client::Profile> fill_directory(const NetworkOptions& options, const NetworkPlan& plan,
                                       wire::Genesis genesis, const InitialiseNode& initialise) {
    client::KeyRing keys(options.directory / "keys", options.directory / "keys" / "passphrase");
    for (const auto& organisation : ascending_organisations(plan)) {
        SANQUAN_TRY_ASSIGN(
            const auto* key,
            keys.create(organisation.id, options.keys.for_organisation(options.suite)));
        add_organisation(organisation, options.region, to_wire(key->public_key()), genesis);
    }
    std::vector<NodeIdentity> nodes;
    for (const auto& node : plan.nodes) {
        SANQUAN_TRY_ASSIGN(const auto made, make_node_keys(node, options.keys, options.suite));
        SANQUAN_TRY(keep_node_keys(options.directory, node.name, made));
        NodeIdentity identity = identity_of(node, made);
        identity.listen = listen_of(options, node.host);
        nodes.push_back(std::move(identity));
    }
    SANQUAN_TRY_ASSIGN(auto profile,
                       finish_network(options.directory, std::move(genesis), plan, nodes));
    SANQUAN_TRY(write_scripts(options.directory));
    for (const auto& node : plan.nodes) {
        SANQUAN_TRY(initialise(node.name));
    }
    return profile;
}

}  // namespace

Result<NetworkPlan> plan_of(const NetworkOptions& options) {
    if (options.plan) {
        return *options.plan;
    }
    SANQUAN_TRY_ASSIGN(NetworkPlan plan, plan_network(options.validators));
    wire::Genesis lists;
    SANQUAN_TRY(load_code_lists(options.codes, lists));
    const auto is_unlisted = [&](const PlannedRole& role) {
        return !role.sector.empty() &&
               std::none_of(lists.sectors().begin(), lists.sectors().end(),
                            [&](const auto& sector) { return sector.code() == role.sector; });
    };
    for (auto& organisation : plan.organisations) {
        std::erase_if(organisation.roles, is_unlisted);
    }
    return plan;
}

void name_organisations(const NetworkPlan& plan, client::Profile& profile) {
    for (const auto& planned : plan.organisations) {
        const auto known =
            std::ranges::find(profile.organisations, planned.id, &client::ProfileOrganisation::id);
        if (known != profile.organisations.end() && known->alias == planned.alias) {
            continue;
        }
        std::erase_if(profile.organisations, [&](const auto& other) {
            return other.id == planned.id || other.alias == planned.alias;
        });
        profile.organisations.push_back({planned.alias, planned.id});
    }
}

SpkiHash NodeIdentity::tls_pin() const {
    const auto key = from_wire(tls_key);
    SANQUAN_ASSERT(key.has_value());
    const auto pin = spki_hash(*key);
    SANQUAN_ASSERT(pin.has_value());  // made here, or seen by parse_part
    return *pin;
}

client::NodeAddress client_address(const NodeIdentity& identity) {
    return {identity.node.name,
            identity.host,
            std::to_string(identity.client_port),
            identity.tls_pin().hex(),
            "",
            !identity.node.validator};
}

client::Profile network_profile(const Genesis& genesis, std::vector<client::NodeAddress> nodes) {
    client::Profile profile;
    profile.chain = genesis.chain;
    profile.keys_dir = "keys";
    profile.passphrase_file = "keys/passphrase";
    profile.genesis = "genesis.bin";
    profile.nodes = std::move(nodes);
    for (const auto& organisation : genesis.message.organisations()) {
        if (organisation.id().starts_with("X-")) {
            profile.organisations.push_back({alias_of(organisation.id()), organisation.id()});
        }
    }
    return profile;
}

std::string node_toml_of(const NodeIdentity& identity, std::vector<NodePeer> peers,
                         int confirmations, const std::vector<std::string>& portals) {
    peers.resize(
        std::min<std::size_t>(peers.size(), limits::kValidatorsMax));  // a node takes no more
    return node_toml({identity.node.name, identity.node.validator, identity.listen,
                      identity.peer_port, identity.client_port, std::move(peers), confirmations,
                      portals});
}

Status write_scripts(const fs::path& directory) {
    SANQUAN_TRY(write_file(
        directory / "start.sh",
        network_script("Starts every node of this folder and waits until all answer.", "start"),
        /*owner_only=*/false, /*executable=*/true));
    return write_file(directory / "stop.sh",
                      network_script("Stops every node of this folder.", "stop"),
                      /*owner_only=*/false, /*executable=*/true);
}

Result<NodeKeys> make_node_keys(const PlannedNode& node, const KeyChoice& choice, Suite suite) {
    std::optional<NodeKey> vote;
    if (node.validator) {
        SANQUAN_TRY_ASSIGN(vote, make_vote_key(choice, node.name, suite));
    } else if (!choice.signing_key.empty()) {
        return fail(Code::kBadRequest, node.name + " never votes; leave out --vote-key");
    }
    SANQUAN_TRY_ASSIGN(auto tls, make_tls_key(choice, node.name, node.host));
    return NodeKeys{std::move(vote), std::move(tls)};
}

NodeIdentity identity_of(const PlannedNode& node, const NodeKeys& keys) {
    NodeIdentity identity;
    identity.node = node;
    identity.host = node.host;
    identity.peer_port = node.peer_port;
    identity.client_port = node.client_port;
    identity.tls_key = to_wire(keys.tls.key.public_key());
    if (keys.vote) {
        identity.vote_key = to_wire(keys.vote->key.public_key());
    }
    return identity;
}

Status keep_node_keys(const fs::path& directory, const std::string& name, const NodeKeys& keys) {
    const fs::path folder = directory / "nodes" / name;
    std::error_code error;
    fs::create_directories(folder, error);
    if (error) {
        return fail(Code::kIo,
                    fmt::format("cannot create {}: {}", folder.string(), error.message()));
    }
    SANQUAN_TRY(keys.vote ? keep_node_key(folder, "vote", *keys.vote) : Status());
    return keep_node_key(folder, "tls", keys.tls);
}

Result<wire::Genesis> genesis_frame(const NetworkOptions& options, const NetworkPlan& plan) {
    wire::Genesis genesis = plan.code_lists.value_or(wire::Genesis());
    genesis.set_format(1);
    genesis.set_network(options.network_name);
    genesis.set_profile(options.demo ? wire::DEMO : wire::PRODUCTION);
    SANQUAN_TRY(set_algorithms(options, genesis));
    genesis.set_time_ms(client::now_ms().value);
    genesis.set_leading_group_quorum(plan.leading_group_quorum);
    if (options.strict) {
        if (options.rules == kFirstRules) {
            return fail(Code::kGenesisInvalid,
                        "--strict needs rules version 2; leave out --rules 1");
        }
        for (const StrictDuty& duty : kStrictDuties) {
            auto& parameter = *genesis.add_parameters();
            parameter.set_name(std::string(duty.parameter));
            parameter.set_value(1);
        }
    }
    if (!options.policy.empty()) {
        if (options.rules == kFirstRules) {
            return fail(Code::kGenesisInvalid,
                        "--policy needs rules version 2; leave out --rules 1");
        }
        auto& policy = *genesis.add_parameters();
        policy.set_name(std::string(kPolicyPrefix) + options.policy);
        policy.set_value(1);
    }
    if (options.rules != kFirstRules) {
        auto& rules = *genesis.add_parameters();
        rules.set_name(std::string(kRulesParameter));
        rules.set_value(options.rules);
    }
    for (const std::string& name : plan.calendar) {
        auto& days = *genesis.add_parameters();
        days.set_name(name);
        days.set_value(1);
    }
    for (const auto& [name, value] : plan.parameters) {
        auto& parameter = *genesis.add_parameters();
        parameter.set_name(name);
        parameter.set_value(value);
    }
    std::sort(genesis.mutable_parameters()->begin(), genesis.mutable_parameters()->end(),
              [](const auto& a, const auto& b) { return a.name() < b.name(); });
    genesis.set_heartbeat_ms(kHeartbeatMs);
    genesis.set_view_timeout_ms(kViewTimeoutMs);
    genesis.set_state_reappends_per_entry(kReappendsPerEntry);
    if (!plan.code_lists) {
        SANQUAN_TRY(load_code_lists(options.codes, genesis, options.rules));
    }
    return genesis;
}

Status check_region(const wire::Genesis& genesis, const std::string& region) {
    const auto& all = genesis.regions();
    const bool known = std::any_of(all.begin(), all.end(),
                                   [&](const auto& entry) { return entry.code() == region; });
    return known ? Status()
                 : fail(Code::kRegionUnknown,
                        fmt::format(
                            "--region '{}'; add other regions in a plan: sanquan network plan",
                            region));
}

void add_organisation(const PlannedOrganisation& organisation, const std::string& region,
                      const wire::PublicKey& key, wire::Genesis& genesis) {
    auto& entry = *genesis.add_organisations();
    entry.set_id(organisation.id);
    entry.mutable_name()->set_zh(organisation.name_zh);
    entry.mutable_name()->set_en(organisation.name_en);
    entry.set_kind(organisation.kind);
    entry.set_region(organisation.region.empty() ? region : organisation.region);
    *entry.add_keys() = key;
    entry.set_threshold(1);
    for (const auto& role : organisation.roles) {
        *genesis.add_roles() = genesis_role(organisation, role);
    }
}

Result<client::Profile> finish_network(const fs::path& directory, wire::Genesis genesis,
                                       const NetworkPlan& plan,
                                       const std::vector<NodeIdentity>& nodes) {
    add_nodes(nodes, genesis);
    const Bytes file = encode(genesis);
    SANQUAN_TRY_ASSIGN(const Genesis checked, decode_genesis(file));
    SANQUAN_TRY(write_file(directory / "genesis.bin", file, /*owner_only=*/false));
    std::vector<client::NodeAddress> addresses;
    addresses.reserve(nodes.size());
    for (const auto& identity : nodes) {
        addresses.push_back(client_address(identity));
    }
    client::Profile profile = network_profile(checked, std::move(addresses));
    name_organisations(plan, profile);
    SANQUAN_TRY(write_network_files(directory, nodes, profile, plan));
    return profile;
}

Result<client::Profile> create_network(const NetworkOptions& options,
                                       const InitialiseNode& initialise) {
    SANQUAN_TRY(check_listen(options.listen));
    if (client::host_kind(options.host) == client::HostKind::kInvalid) {
        return fail(Code::kBadRequest,
                    fmt::format("--host '{}' must be a DNS name or an IP address", options.host));
    }
    SANQUAN_TRY_ASSIGN(NetworkPlan plan, plan_of(options));
    SANQUAN_TRY_ASSIGN(wire::Genesis genesis, genesis_frame(options, plan));
    SANQUAN_TRY(check_region(genesis, options.region));
    SANQUAN_TRY(place_nodes(options, plan));
    std::error_code ignored;
    const bool was_there = fs::exists(options.directory, ignored);
    SANQUAN_TRY(prepare_directory(options.directory));
    auto profile = fill_directory(options, plan, std::move(genesis), initialise);
    if (!profile) {  // the corrected command wants the folder as it was: missing or empty
        for (const auto& entry : fs::directory_iterator(options.directory, ignored)) {
            fs::remove_all(entry.path(), ignored);
        }
        if (!was_there) {
            fs::remove(options.directory, ignored);
        }
    }
    return profile;
}

}  // namespace sanquan::cli
