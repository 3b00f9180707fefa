#include "client/cli/founding/network_parts.h"

#include <fmt/core.h>

#include <algorithm>
#include <map>

#include "client/cli/founding/part_file.h"
#include "client/lib/key_ring.h"
#include "client/support/write_file.h"
#include "ledger/base/limits.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/suite.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

Result<PlannedNode> planned_node(const NetworkPlan& plan, const PartOptions& options) {
    for (const auto& node : plan.nodes) {
        if (node.name != options.node) {
            continue;
        }
        if (node.organisation != options.organisation) {
            return fail(Code::kBadRequest,
                        fmt::format("node {} belongs to {}", node.name, node.organisation));
        }
        return node;
    }
    return fail(
        Code::kBadRequest,
        fmt::format("no node '{}' in this plan: sector-authority, platform-company, data-exchange, "
                    "informatisation-authority, operator-5 to operator-128, regulator-audit; for a "
                    "node that joins a running network give its folder with --from",
                    options.node));
}

Status check_organisation(const NetworkPlan& plan, const std::string& id) {
    std::string names;
    for (const auto& organisation : plan.organisations) {
        if (organisation.id == id) {
            return {};
        }
        if (!organisation.id.starts_with("X-OPERATOR-")) {
            names += organisation.id + ", ";
        }
    }
    return fail(Code::kBadRequest,
                fmt::format("no organisation '{}' in this plan: {}X-OPERATOR-5 to X-OPERATOR-128; "
                            "for your own organisations add --plan FILE (sanquan network plan)",
                            id, names));
}

// The node that the part is to describe, none for an organisation that runs none; refuses what would be refused later,
// on another machine.
Result<std::optional<PlannedNode>> check_part(const PartOptions& options) {
    if (!options.node.empty() && (options.peer_port == 0 || options.client_port == 0 ||
                                  client::host_kind(options.host) == client::HostKind::kInvalid)) {
        return fail(Code::kBadRequest,
                    "a node needs --host (a DNS name or an IP address), --peer-port and "
                    "--client-port so that others can connect to it");
    }
    if (options.chain) {
        SANQUAN_TRY(check_organisation_id(options.organisation));
        if (!is_node_name(options.node)) {
            return fail(Code::kBadNodeName, "--node '" + options.node + "'");
        }
        return std::optional(PlannedNode{options.node, options.organisation, !options.audit});
    }
    if (options.plan && options.node.empty()) {
        return std::optional<PlannedNode>();
    }
    if (options.plan) {
        SANQUAN_TRY_ASSIGN(auto node, planned_node(*options.plan, options));
        return std::optional(std::move(node));
    }
    // The names of nodes do not depend on how many there are.
    SANQUAN_TRY_ASSIGN(const auto plan, plan_network(limits::kValidatorsMax));
    SANQUAN_TRY(check_organisation(plan, options.organisation));
    if (options.node.empty()) {
        return std::optional<PlannedNode>();
    }
    SANQUAN_TRY_ASSIGN(auto node, planned_node(plan, options));
    return std::optional(std::move(node));
}

// Refuses where an earlier part or its node's keys lie, and says how to make them anew. A node that has joined keeps its
// keys: with its folder its votes would be lost.
Status check_is_new(const PartOptions& options, const fs::path& file) {
    const fs::path folder = options.directory / "nodes" / options.node;
    std::error_code ignored;
    const bool has_file = fs::exists(file, ignored);
    const bool has_keys = !options.node.empty() && fs::exists(folder / "passphrase", ignored);
    if (!has_file && !has_keys) {
        return {};
    }
    std::string text = has_file ? file.string() + " already exists; you can send it as it is"
                                : folder.string() + " holds the keys of an earlier part";
    if (has_keys && fs::exists(folder / "node.toml", ignored)) {
        return fail(Code::kIo, text + "; its node has already joined a network");
    }
    text += "; to change it, remove " + (has_file ? file.string() : std::string()) +
            (has_file && has_keys ? " and " : "") + (has_keys ? folder.string() : std::string());
    return fail(Code::kIo, text + ", then run this again; the organisation's key is kept");
}

// What the organisation runs on its machine for its part in the plan.
std::string keys_command(const NetworkPlan& plan, const std::string& organisation,
                         const std::string& name = {}) {
    std::string command = fmt::format("sanquan network keys{} --dir DIR --organisation {}",
                                      plan.code_lists ? " --plan FILE" : "", organisation);
    for (const auto& node : plan.nodes) {
        if (node.organisation == organisation && (name.empty() || node.name == name)) {
            return command.append(" --node ")
                .append(node.name)
                .append(node.host.empty() ? " --host HOST --peer-port PORT --client-port PORT"
                                          : "");
        }
    }
    return command;
}

bool runs_several_nodes(const NetworkPlan& plan, const std::string& organisation) {
    return std::ranges::count(plan.nodes, organisation, &PlannedNode::organisation) > 1;
}

using PartsByOrganisation = std::map<std::string, std::vector<Part>>;

Result<PartsByOrganisation> load_parts(const NetworkPlan& plan,
                                       const std::vector<fs::path>& files) {
    PartsByOrganisation parts;
    for (const auto& file : files) {
        SANQUAN_TRY_ASSIGN(auto part, load_part(file));
        auto& own = parts[part.organisation];
        for (const Part& other : own) {
            if (!runs_several_nodes(plan, part.organisation) || !part.node || !other.node ||
                part.node->node.name == other.node->node.name ||
                part.key.key() != other.key.key()) {
                return fail(
                    Code::kBadRequest,
                    fmt::format(
                        "two parts of {}; give one for each of its nodes, all made in one folder",
                        part.organisation));
            }
        }
        own.push_back(std::move(part));
    }
    return parts;
}

Result<NodeIdentity> offered_node(const NetworkPlan& plan, const PlannedNode& node,
                                  const std::vector<Part>& parts) {
    for (const Part& part : parts) {
        const auto& offered = part.node;
        if (offered && offered->node.name == node.name &&
            offered->node.validator == node.validator &&
            (node.host.empty() ||
             (offered->host == node.host && offered->peer_port == node.peer_port &&
              offered->client_port == node.client_port))) {
            return *offered;
        }
    }
    return fail(
        Code::kBadRequest,
        fmt::format("{}'s part has no {} {}{}; on its machine {}: {}", node.organisation,
                    node.validator ? "validator" : "audit node", node.name,
                    node.host.empty() ? "" : " at the plan's address",
                    runs_several_nodes(plan, node.organisation) ? "run" : "remove the part and run",
                    keys_command(plan, node.organisation, node.name)));
}

Result<const SigningKey*> own_key(client::KeyRing& ring, const PartOptions& options) {
    const auto held = ring.keys_of(options.organisation);
    if (!held && held.error().code != Code::kNoSigningKey) {
        return tl::unexpected(held.error());
    }
    if (!held || !options.keys.organisation_key.empty()) {
        return ring.create(options.organisation, options.keys.for_organisation(options.suite));
    }
    const SigningKey* key = held->back();  // the ledger may have revoked the ones before
    const bool wants_device = !options.keys.for_organisation(options.suite).device.empty();
    const bool fits = options.suite == Suite::kStandard ||
                      key->public_key().algorithm == key_algorithm(options.suite);
    // Genesis would list this key, and not the one that the founder asked for.
    if (!options.chain && (!fits || (wants_device && !key->device()))) {
        return fail(Code::kBadRequest,
                    fmt::format("{} holds an earlier key of {} that is {}; choose another --dir",
                                options.directory.string(), options.organisation,
                                fits ? "not in a device" : "not an SM2 key"));
    }
    return key;
}

// Enters the node. For a running network its keys prove that they are held.
Status describe_node(const PartOptions& options, const PlannedNode& node, const NodeKeys& keys,
                     Part& part) {
    part.node = identity_of(node, keys);
    if (!options.chain) {
        return {};
    }
    const auto prove = [&](const SigningKey& key) {
        return key.try_sign(
            possession_message(*options.chain, options.organisation, key.public_key()));
    };
    SANQUAN_TRY_ASSIGN(part.tls_possession, prove(keys.tls.key));
    if (keys.vote) {
        SANQUAN_TRY_ASSIGN(part.vote_possession, prove(keys.vote->key));
    }
    return {};
}

}  // namespace

Status follow_plan(const NetworkPlan& plan, PartOptions& options) {
    options.plan = plan;
    options.organisation = plan.id_of(options.organisation);
    if (std::ranges::count(plan.organisations, options.organisation, &PlannedOrganisation::id) ==
        0) {
        return fail(Code::kBadRequest, fmt::format("no organisation '{}' in the plan; give the "
                                                   "alias or id of one of its [[organisations]]",
                                                   options.organisation));
    }
    std::string names;
    std::vector<PlannedNode> meant;
    for (const auto& node : plan.nodes) {
        if (node.organisation == options.organisation) {
            names.append(" ").append(node.name);
            if (options.node.empty() || options.node == node.name) {
                meant.push_back(node);
            }
        }
    }
    const bool has_address =
        !options.host.empty() || options.peer_port != 0 || options.client_port != 0;
    if (names.empty()) {
        return options.node.empty() && !has_address
                   ? Status()
                   : fail(Code::kBadRequest,
                          fmt::format("the plan gives {} no node; leave out --node and its address",
                                      options.organisation));
    }
    if (meant.size() != 1) {
        return fail(Code::kBadRequest, "run this with --node once for each of:" + names);
    }
    const PlannedNode& node = meant.front();
    options.node = node.name;
    if (node.host.empty()) {
        return {};
    }
    if (has_address) {
        return fail(Code::kBadRequest, fmt::format("the plan has the address of {}; leave out "
                                                   "--host and the ports, or change the plan",
                                                   node.name));
    }
    options.host = node.host;
    options.peer_port = node.peer_port;
    options.client_port = node.client_port;
    return {};
}

Result<fs::path> create_part(const PartOptions& options) {
    SANQUAN_TRY_ASSIGN(auto node, check_part(options));
    const bool one_of_several =
        options.plan && runs_several_nodes(*options.plan, options.organisation);
    const std::string subject =
        options.chain || one_of_several ? options.node : options.organisation;
    fs::path file = options.directory / (subject + ".part.json");
    SANQUAN_TRY(check_is_new(options, file));
    Part part;
    part.organisation = options.organisation;
    std::optional<NodeKeys> node_keys;
    if (node) {
        node->host = options.host;
        node->peer_port = options.peer_port;
        node->client_port = options.client_port;
        SANQUAN_TRY_ASSIGN(node_keys, make_node_keys(*node, options.keys, options.suite));
        SANQUAN_TRY(describe_node(options, *node, *node_keys, part));
    } else if (!options.keys.signing_key.empty() || !options.keys.tls_key.empty()) {
        return fail(Code::kBadRequest, "this part has no node; leave out --vote-key and --tls-key");
    }
    client::KeyRing ring(options.directory / "keys", options.directory / "keys" / "passphrase");
    SANQUAN_TRY_ASSIGN(const auto* key, own_key(ring, options));
    part.key = to_wire(key->public_key());
    SANQUAN_TRY_ASSIGN(const std::string text, part_text(part, *key));
    SANQUAN_TRY(node_keys ? keep_node_keys(options.directory, options.node, *node_keys) : Status());
    SANQUAN_TRY(write_file(file, text, /*owner_only=*/false));
    return file;
}

Result<client::Profile> assemble_network(const NetworkOptions& options,
                                         const std::vector<fs::path>& files) {
    SANQUAN_TRY_ASSIGN(const auto plan, plan_of(options));
    SANQUAN_TRY_ASSIGN(const auto parts, load_parts(plan, files));
    SANQUAN_TRY_ASSIGN(wire::Genesis genesis, genesis_frame(options, plan));
    SANQUAN_TRY(check_region(genesis, options.region));
    std::map<std::string, PlannedOrganisation> ascending;
    for (const auto& organisation : plan.organisations) {
        ascending.emplace(organisation.id, organisation);
    }
    for (const auto& [id, part] : parts) {
        if (!ascending.contains(id)) {
            return fail(
                Code::kBadRequest,
                options.plan
                    ? fmt::format("{} is not in the plan; add it there, or leave out its part", id)
                    : fmt::format("{} is not part of a network with {} validators; check "
                                  "--validators, or add --plan FILE",
                                  id, options.validators));
        }
    }
    for (const auto& [id, organisation] : ascending) {
        const auto part = parts.find(id);
        if (part == parts.end()) {
            return fail(Code::kBadRequest, fmt::format("the part of {} ({}) is missing: {}", id,
                                                       organisation.alias, keys_command(plan, id)));
        }
        add_organisation(organisation, options.region, part->second.front().key, genesis);
    }
    std::vector<NodeIdentity> nodes;
    for (const auto& node : plan.nodes) {
        SANQUAN_TRY_ASSIGN(auto offered, offered_node(plan, node, parts.at(node.organisation)));
        nodes.push_back(std::move(offered));
    }
    std::error_code error;
    if (fs::exists(options.directory / "genesis.bin", error)) {
        return fail(
            Code::kIo,
            options.directory.string() +
                " already contains a genesis; remove that folder or choose another with --dir");
    }
    fs::create_directories(options.directory, error);
    return finish_network(options.directory, std::move(genesis), plan, nodes);
}

}  // namespace sanquan::cli
