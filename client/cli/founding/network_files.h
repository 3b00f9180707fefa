// Writes what a network is made of: keys, genesis, one TOML file per node, start scripts, the
// client profile.
//
//   DIR/genesis.bin  DIR/client.toml  DIR/start.sh  DIR/stop.sh
//   DIR/keys/passphrase  DIR/keys/<organisation>.pem
//   DIR/nodes/<name>/{node.toml, passphrase, vote.pem, tls.pem, tls.crt}, later data/, node.log,
//   node.pid
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/founding/network_plan.h"
#include "client/cli/founding/strict_rules.h"
#include "client/cli/processes/node_keys.h"
#include "client/cli/processes/node_toml.h"
#include "client/lib/profile.h"
#include "ledger/base/result.h"
#include "ledger/codec/genesis.pb.h"
#include "ledger/crypto/tls_certificate.h"
#include "ledger/model/genesis.h"
#include "ledger/model/rules_version.h"

namespace sanquan::cli {

namespace fs = std::filesystem;

struct NetworkOptions {
    fs::path directory;
    std::size_t validators = 4;
    bool demo = false;              // profile
    bool sm3 = false;               // hash
    std::string network_name;       // in genesis
    std::string region = "530000";  // of all organisations of the plan
    std::string host = "127.0.0.1";
    std::string listen;           // IP address; empty: listen_address(host)
    std::uint16_t base_port = 0;  // 0: free ports
    fs::path codes;               // folder of code lists; empty: the embedded ones
    RulesVersion rules = kNewestRules;
    bool strict = false;
    std::string policy = {};               // the named set of requirements, or none
    std::optional<NetworkPlan> plan = {};  // a written one
    Suite suite = Suite::kStandard;
    KeyChoice keys = {};  // of create_network
};

// The written plan, or the built-in one for the options' validators and sectors.
Result<NetworkPlan> plan_of(const NetworkOptions& options);

// Gives the profile the plan's aliases.
void name_organisations(const NetworkPlan& plan, client::Profile& profile);

// The public part of one node's key material.
struct NodeIdentity {
    PlannedNode node;
    std::string host;    // where the others reach it
    std::string listen;  // IP address that it binds to
    std::uint16_t peer_port = 0;
    std::uint16_t client_port = 0;
    wire::PublicKey tls_key;
    wire::PublicKey vote_key;  // validators

    // SHA-256 of the TLS key's SubjectPublicKeyInfo.
    [[nodiscard]] SpkiHash tls_pin() const;
};

// Makes vote key (validators), TLS key and certificate, and writes no file.
Result<NodeKeys> make_node_keys(const PlannedNode& node, const KeyChoice& choice, Suite suite);

// With the node's host and ports. Where it listens is left to the caller.
NodeIdentity identity_of(const PlannedNode& node, const NodeKeys& keys);

// Writes them below DIR/nodes/<name>; kIo when they exist.
Status keep_node_keys(const fs::path& directory, const std::string& name, const NodeKeys& keys);

// Genesis without organisations, roles and nodes: code lists, algorithms, timing. kIo, kBadConfig.
Result<wire::Genesis> genesis_frame(const NetworkOptions& options, const NetworkPlan& plan);

// kRegionUnknown unless genesis lists the region.
Status check_region(const wire::Genesis& genesis, const std::string& region);

// Enters the organisation with its region, key and roles; organisations come in ascending order of
// their ids.
void add_organisation(const PlannedOrganisation& organisation, const std::string& region,
                      const wire::PublicKey& key, wire::Genesis& genesis);

// Enters nodes, checks genesis as a node would, and writes genesis.bin, client.toml and node.toml files.
Result<client::Profile> finish_network(const fs::path& directory, wire::Genesis genesis,
                                       const NetworkPlan& plan,
                                       const std::vector<NodeIdentity>& nodes);

// The profile of a user of the network, with the files that lie beside client.toml: nodes as given, an alias for each
// organisation of genesis ("data-exchange" for X-DATA-EXCHANGE).
client::Profile network_profile(const Genesis& genesis, std::vector<client::NodeAddress> nodes);

// The node as clients know it.
client::NodeAddress client_address(const NodeIdentity& identity);

// node.toml of the node, which knows `peers`.
std::string node_toml_of(const NodeIdentity& identity, std::vector<NodePeer> peers,
                         int confirmations = 1, const std::vector<std::string>& portals = {});

// start.sh and stop.sh of a folder with nodes; kIo.
Status write_scripts(const fs::path& directory);

// What is done for a node, by name, once its files are there.
using InitialiseNode = std::function<Status(const std::string&)>;

// Everything at once on one machine; kDirectoryExists (it is not empty), and what the parts refuse. What fails
// leaves the folder as it was.
Result<client::Profile> create_network(
    const NetworkOptions& options,
    const InitialiseNode& initialise = [](const std::string&) { return Status(); });

}  // namespace sanquan::cli
