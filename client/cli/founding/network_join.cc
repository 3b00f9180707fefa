#include "client/cli/founding/network_join.h"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <set>

#include "client/cli/founding/part_file.h"
#include "client/cli/founding/planned_genesis.h"
#include "client/cli/founding/planned_services.h"
#include "client/cli/processes/node_process.h"
#include "client/lib/key_ring.h"
#include "client/lib/transaction_builder.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/base/limits.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kStatementBytesMax = 64U << 10U;
constexpr std::string_view kPartSuffix = ".part.json";
constexpr std::uint64_t kGenesisAheadMsMax = 60'000;

Result<Genesis> load_genesis(const fs::path& directory) {
    SANQUAN_TRY_ASSIGN(const Bytes file,
                       read_whole_file(directory / "genesis.bin", kGenesisBytesMax));
    return decode_genesis(file);
}

tl::unexpected<Error> of_other_network(const fs::path& file) {
    return fail(Code::kIo,
                file.string() +
                    " belongs to another network. If that was a trial, stop its nodes and remove "
                    "genesis.bin, client.toml, *.signature.json, nodes/*/node.toml and "
                    "nodes/*/data there; you can reuse the keys and parts");
}

// Writes genesis.bin, or leaves the same one.
Status keep_genesis(const fs::path& directory, const Bytes& content) {
    const fs::path file = directory / "genesis.bin";
    std::error_code ignored;
    if (!fs::exists(file, ignored)) {
        return write_file(file, content, /*owner_only=*/false);
    }
    SANQUAN_TRY_ASSIGN(const Bytes present, read_whole_file(file, kGenesisBytesMax));
    return present == content ? Status() : of_other_network(file);
}

const wire::GenesisOrganisation* find_organisation(const Genesis& genesis, const std::string& id) {
    const auto& all = genesis.message.organisations();
    const auto found =
        std::find_if(all.begin(), all.end(), [&](const auto& entry) { return entry.id() == id; });
    return found == all.end() ? nullptr : &*found;
}

bool same_key(const wire::PublicKey& a, const wire::PublicKey& b) {
    return a.algorithm() == b.algorithm() && a.key() == b.key();
}

// The pins of the nodes that genesis lists.
std::map<std::string, std::string> pins_of(const Genesis& genesis) {
    std::map<std::string, std::string> pins;
    for (const auto& node : genesis.message.validators()) {
        pins.emplace(node.name(), to_hex(node.tls_key()));
    }
    for (const auto& node : genesis.message.audit_nodes()) {
        pins.emplace(node.name(), to_hex(node.tls_key()));
    }
    return pins;
}

bool has_vote_key(const Genesis& genesis, const NodeIdentity& own) {
    const auto& all = genesis.message.validators();
    return std::any_of(all.begin(), all.end(), [&](const auto& node) {
        return node.name() == own.node.name && same_key(node.vote_key(), own.vote_key);
    });
}

// Whether genesis lists the node; refuses one of the same name with other keys.
Result<bool> is_in_genesis(const Genesis& genesis, const NodeIdentity& own) {
    const auto pins = pins_of(genesis);
    const auto listed = pins.find(own.node.name);
    if (listed == pins.end()) {
        return false;
    }
    if (listed->second != own.tls_pin().hex() || has_vote_key(genesis, own) != own.node.validator) {
        return fail(Code::kGenesisInvalid,
                    own.node.name +
                        " has different keys in genesis. If the network runs and those keys are "
                        "lost, remove this part file; see `sanquan node recover --help`");
    }
    return true;
}

fs::path node_toml_path(const JoinOptions& options, const NodeIdentity& node) {
    return options.directory / "nodes" / node.node.name / "node.toml";
}

// The nodes whose keys were made here, as their part files describe them.
Result<std::vector<NodeIdentity>> own_nodes(const JoinOptions& options) {
    std::vector<NodeIdentity> nodes;
    std::error_code error;
    for (fs::directory_iterator entry(options.directory, error), end; !error && entry != end;
         entry.increment(error)) {
        if (!entry->path().filename().string().ends_with(kPartSuffix)) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(auto part, load_part(entry->path()));
        if (part.node && part.organisation == options.organisation) {
            part.node->listen = options.listen.empty() ? part.node->listen : options.listen;
            nodes.push_back(std::move(*part.node));
        }
    }
    if (error) {
        return fail(Code::kIo,
                    fmt::format("cannot list {}: {}", options.directory.string(), error.message()));
    }
    return nodes;
}

// What a new node takes over from the node.toml files of the shared folder.
struct SharedSettings {
    std::map<std::string, std::string> addresses;  // of the peer ports
    std::set<std::string> archives;
    int confirmations = 1;  // the highest, which can only keep more blocks
    // SECURITY: only from the member's own plan, because a portal may name any visitor.
    std::vector<std::string> portals;
};

Result<SharedSettings> shared_settings(const fs::path& from, const client::Profile& profile) {
    SharedSettings found;
    const auto add = [&](const std::string& name, const std::string& address) {
        if (is_node_name(name) && client::parse_host_port(address)) {
            found.addresses.emplace(name, address);
        }
    };
    for (const auto& name : nodes_of(from)) {
        SANQUAN_TRY_ASSIGN(const auto node, read_node_toml(from / "nodes" / name / "node.toml"));
        found.confirmations = std::max(found.confirmations, node.confirmations);
        if (!node.validator) {
            found.archives.insert(node.name);
        }
        for (const auto& peer : node.peers) {
            add(peer.name, peer.address);
        }
        const auto listen = client::parse_host_port(node.peer_listen);
        for (const auto& known : profile.nodes) {
            if (listen && known.name == node.name) {
                add(node.name, client::host_port(known.host, std::to_string(listen->port)));
            }
        }
    }
    return found;
}

// As client.toml of `directory` says it; what lies elsewhere keeps its whole path.
fs::path from_folder(const fs::path& path, const fs::path& directory) {
    const auto relative = path.lexically_relative(directory.lexically_normal());
    return relative.empty() ? path : relative;
}

// The profile of this folder, or one for it: the addresses that `offered` says, with the pins of genesis.
Result<client::Profile> own_profile(const fs::path& directory, const Genesis& genesis,
                                    const client::Profile& offered) {
    std::error_code ignored;
    if (fs::exists(directory / "client.toml", ignored)) {
        SANQUAN_TRY_ASSIGN(auto profile, client::load_profile(directory));
        if (profile.chain.id != genesis.chain.id) {
            return of_other_network(directory / "client.toml");
        }
        for (auto* path : {&profile.genesis, &profile.keys_dir, &profile.passphrase_file}) {
            *path = from_folder(*path, directory);
        }
        for (auto& node : profile.nodes) {
            if (!node.ca_file.empty()) {
                node.ca_file = from_folder(node.ca_file, directory).string();
            }
        }
        return profile;
    }
    const auto pins = pins_of(genesis);
    std::vector<client::NodeAddress> nodes;
    for (auto node : offered.nodes) {
        if (const auto pin = pins.find(node.name); pin != pins.end()) {
            node.tls_pin = pin->second;
            node.ca_file.clear();
            nodes.push_back(std::move(node));
        }
    }
    return network_profile(genesis, std::move(nodes));
}

Status configure_node(const JoinOptions& options, const NodeIdentity& node,
                      const SharedSettings& shared) {
    std::vector<NodePeer> peers;
    for (const auto& [name, address] : shared.addresses) {
        if (name != node.node.name && !(node.node.validator && shared.archives.contains(name))) {
            peers.push_back({name, address});
        }
    }
    return write_file(node_toml_path(options, node),
                      node_toml_of(node, std::move(peers), shared.confirmations, shared.portals),
                      /*owner_only=*/false);
}

bool has_signed(const std::string& organisation, const fs::path& file, const Genesis& genesis) {
    const auto text = read_whole_file(file, kStatementBytesMax);
    if (!text) {
        return false;
    }
    const auto signer = parse_statement(*text, genesis);
    return signer && *signer == organisation;
}

// The first node that genesis lists as the organisation's and that is not among `own`; empty when there is none.
std::string foreign_node(const std::string& organisation, const Genesis& genesis,
                         const std::vector<NodeIdentity>& own) {
    std::string found;
    const auto look = [&](const auto& listed) {
        const bool is_own = std::any_of(own.begin(), own.end(), [&](const auto& node) {
            return node.node.name == listed.name();
        });
        if (found.empty() && listed.organisation() == organisation && !is_own) {
            found = listed.name();
        }
    };
    for (const auto& node : genesis.message.validators()) {
        look(node);
    }
    for (const auto& node : genesis.message.audit_nodes()) {
        look(node);
    }
    return found;
}

// By the key that stands in the organisation's entry of genesis.
Result<std::string> sign_genesis(const JoinOptions& options, const Genesis& genesis,
                                 const wire::GenesisOrganisation& entry) {
    client::KeyRing ring(options.directory / "keys", options.directory / "keys" / "passphrase");
    SANQUAN_TRY_ASSIGN(const auto keys, ring.keys_of(options.organisation));
    for (const auto* key : keys) {
        const auto own = to_wire(key->public_key());
        if (std::any_of(entry.keys().begin(), entry.keys().end(),
                        [&](const auto& listed) { return same_key(listed, own); })) {
            return statement_text(genesis.chain, options.organisation, *key);
        }
    }
    return fail(Code::kGenesisInvalid, options.organisation +
                                           " has a different key in genesis; if the key has since "
                                           "been replaced, add --only-configure");
}

// Refuses an address that would be written nowhere: node.toml is its operator's once it is there.
Status check_listen_used(const JoinOptions& options, const std::vector<NodeIdentity>& own,
                         const std::vector<NodeIdentity>& added) {
    if (options.listen.empty() || own.empty() || !added.empty()) {
        return {};
    }
    std::string files;
    for (const auto& node : own) {
        files += (files.empty() ? "" : ", ") + node_toml_path(options, node).string();
    }
    return fail(Code::kBadRequest,
                fmt::format("--listen applies only to a node's first configuration; edit the two "
                            "`listen` lines of {} to {}:PORT",
                            files, options.listen));
}

// The first block is later than genesis, and no validator votes for one that lies ahead of its clock.
Status check_has_begun(const Genesis& genesis) {
    const std::uint64_t now = client::now_ms().value;
    const std::uint64_t time = genesis.message.time_ms();
    if (time <= now + kGenesisAheadMsMax) {
        return {};
    }
    return fail(Code::kGenesisInvalid,
                fmt::format("it was made {} s ahead of this machine's clock, and the ledger would "
                            "stall until then; correct the wrong clock, and assemble genesis again "
                            "if it was the assembling machine's",
                            (time - now) / 1'000));
}

Status check_as_agreed(const JoinOptions& options, const Genesis& genesis) {
    Status status = options.agreed ? check_planned(genesis, *options.agreed)
                                   : check_planned(genesis, options.validators, options.codes);
    if (!status) {
        status.error().context +=
            options.agreed ? ". Nothing was signed; compare your plan with that of the assembler"
                           : ". Nothing was signed; if the founders wrote a plan, add --plan FILE";
    }
    return status;
}

// Signs genesis, unless that is done or not for this folder to do, and keeps it.
Status agree(const JoinOptions& options, const Genesis& genesis,
             const std::vector<NodeIdentity>& own, Joined& joined) {
    const auto* entry = find_organisation(genesis, options.organisation);
    const fs::path file = options.directory / (options.organisation + ".signature.json");
    joined.founder = entry != nullptr;
    std::optional<std::string> statement;
    if (entry != nullptr && has_signed(options.organisation, file, genesis)) {
        joined.signature = file;
    } else if (entry != nullptr && !options.only_configure) {
        SANQUAN_TRY(check_as_agreed(options, genesis));
        SANQUAN_TRY(check_has_begun(genesis));
        SANQUAN_TRY_ASSIGN(statement, sign_genesis(options, genesis, *entry));
        joined.foreign_node = foreign_node(options.organisation, genesis, own);
    }
    SANQUAN_TRY(keep_genesis(options.directory, genesis.bytes));
    if (statement && joined.foreign_node.empty()) {
        SANQUAN_TRY(replace_file(file, *statement));
        joined.signature = file;
    }
    return {};
}

// --install leaves a note in the place of a node's folder.
bool is_configured(const JoinOptions& options, const NodeIdentity& node) {
    std::error_code ignored;
    return fs::exists(node_toml_path(options, node), ignored) ||
           fs::exists(options.directory / "nodes" / (node.node.name + ".installed"), ignored);
}

Status configure_portal(const JoinOptions& options) {
    const fs::path file = options.directory / "portal.toml";
    std::error_code ignored;
    if (!options.agreed || !options.agreed->plan ||
        options.agreed->plan->portal.organisation != options.organisation ||
        fs::exists(file, ignored)) {
        return {};
    }
    return replace_file(file, planned_portal_toml(*options.agreed->plan));
}

}  // namespace

Result<Joined> join_network(const JoinOptions& options) {
    SANQUAN_TRY(check_listen(options.listen));
    if (!check_organisation_id(options.organisation)) {
        return fail(
            Code::kBadOrganisationId,
            fmt::format(
                "--organisation '{}'; check its spelling, or give an alias together with --plan",
                options.organisation));
    }
    SANQUAN_TRY_ASSIGN(const Genesis genesis, load_genesis(options.from));
    if (genesis.chain.id.hex() != options.digest) {
        return fail(Code::kGenesisInvalid,
                    fmt::format("its digest is {}, not {}. Do not sign it: confirm the digest with "
                                "the other members, and ask who sent {}",
                                genesis.chain.id.hex(), options.digest, options.from.string()));
    }
    std::error_code ignored;
    fs::create_directories(options.directory, ignored);  // a member that runs no node comes without
    SANQUAN_TRY_ASSIGN(const auto own, own_nodes(options));
    SANQUAN_TRY_ASSIGN(const auto offered, client::load_profile(options.from));
    SANQUAN_TRY_ASSIGN(auto shared, shared_settings(options.from, offered));
    SANQUAN_TRY_ASSIGN(auto profile, own_profile(options.directory, genesis, offered));
    if (options.agreed && options.agreed->plan) {
        name_organisations(*options.agreed->plan, profile);
        shared.confirmations =
            std::max(shared.confirmations, options.agreed->plan->archive_confirmations);
        shared.portals = options.agreed->plan->portal.addresses;
    }
    Joined joined;
    joined.network = genesis.message.network();
    joined.region =
        options.agreed ? options.agreed->region : genesis.message.organisations(0).region();
    joined.rules = rules_of(genesis.message);
    joined.strict = is_strict(genesis.message);
    joined.policy = policy_of(genesis.message);
    joined.suite = genesis.chain.suite;
    joined.kind = genesis.chain.profile;
    joined.validators = static_cast<std::size_t>(genesis.message.validators_size());
    joined.leading_group_quorum = genesis.message.leading_group_quorum();
    std::vector<NodeIdentity> nodes;  // that are new here
    for (const auto& node : own) {
        SANQUAN_TRY_ASSIGN(const bool listed, is_in_genesis(genesis, node));
        if (!is_configured(options, node)) {
            joined.nodes.push_back({node.node.name, node.node.validator, listed});
            nodes.push_back(node);
        }
    }
    SANQUAN_TRY(agree(options, genesis, own, joined));
    SANQUAN_TRY(check_listen_used(options, own, nodes));
    for (const auto& node : nodes) {
        SANQUAN_TRY(configure_node(options, node, shared));
        std::erase_if(profile.nodes,
                      [&](const auto& known) { return known.name == node.node.name; });
        profile.nodes.push_back(client_address(node));
    }
    SANQUAN_TRY(replace_file(options.directory / "client.toml", client::profile_toml(profile)));
    SANQUAN_TRY(configure_portal(options));
    if (!nodes_of(options.directory).empty() &&
        !fs::exists(options.directory / "start.sh", ignored)) {
        SANQUAN_TRY(write_scripts(options.directory));
    }
    return joined;
}

Result<std::vector<std::string>> missing_signatures(const fs::path& directory,
                                                    const std::vector<fs::path>& files) {
    SANQUAN_TRY_ASSIGN(const Genesis genesis, load_genesis(directory));
    std::set<std::string> missing;
    for (const auto& entry : genesis.message.organisations()) {
        missing.insert(entry.id());
    }
    for (const auto& file : files) {
        SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file, kStatementBytesMax));
        const auto organisation = parse_statement(text, genesis);
        if (!organisation) {
            return fail(organisation.error().code,
                        file.string() + ": " + organisation.error().context);
        }
        missing.erase(*organisation);
    }
    return std::vector<std::string>(missing.begin(), missing.end());
}

Status write_node_configuration(const fs::path& directory, const fs::path& from,
                                const NodeIdentity& node) {
    SANQUAN_TRY_ASSIGN(const auto offered, client::load_profile(from));
    SANQUAN_TRY_ASSIGN(const auto shared, shared_settings(from, offered));
    JoinOptions options;
    options.directory = directory;
    return configure_node(options, node, shared);
}

Status enter_in_profile(const fs::path& directory, const NodeIdentity& node) {
    SANQUAN_TRY_ASSIGN(const Genesis genesis, load_genesis(directory));
    SANQUAN_TRY_ASSIGN(auto profile, own_profile(directory, genesis, {}));
    std::erase_if(profile.nodes, [&](const auto& known) { return known.name == node.node.name; });
    profile.nodes.push_back(client_address(node));
    return replace_file(directory / "client.toml", client::profile_toml(profile));
}

}  // namespace sanquan::cli
