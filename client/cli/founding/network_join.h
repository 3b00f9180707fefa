// Taking part in a network that others assembled or run: its genesis is checked against a digest and one's own keys, and
// this machine's configuration is written from them.
//
// SECURITY: whoever hands out the folder is not trusted: of it only the genesis of that digest, the addresses of
// nodes and a higher number of archive confirmations are taken, pins and organisations come from genesis, and a genesis
// that gives anybody more than the plan is refused.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/founding/network_files.h"
#include "ledger/base/result.h"
#include "ledger/model/rules_version.h"

namespace sanquan::cli {

struct JoinOptions {
    fs::path directory;  // with the organisation's keys and part files
    fs::path from;       // with genesis.bin, client.toml and the nodes' node.toml
    std::string organisation;
    std::string digest;
    std::string listen;  // IP address for this machine's nodes; empty: as their host says
    fs::path codes;      // folder of code lists that genesis must have; empty: the embedded ones
    std::size_t validators = 4;                 // that the members agreed on
    bool only_configure = false;                // signs nothing
    std::optional<NetworkOptions> agreed = {};  // a written plan, instead of codes and validators
};

struct JoinedNode {
    std::string name;
    bool validator = true;
    bool in_genesis = true;  // else the ledger must admit it
};

struct Joined {
    std::string network;
    std::string region;  // of the first organisation
    ChainProfile kind = ChainProfile::kProduction;
    std::size_t validators = 0;
    std::uint32_t leading_group_quorum = 0;
    bool founder = false;  // genesis lists the organisation
    bool strict = false;
    Suite suite = Suite::kStandard;
    std::string policy = {};            // the named set of requirements, or none
    RulesVersion rules = kFirstRules;   // of genesis
    std::optional<fs::path> signature;  // of an organisation of genesis, over the digest
    // The organisation's node in genesis whose part is not in the folder: then nothing is signed.
    std::string foreign_node;
    std::vector<JoinedNode> nodes;  // that have got their node.toml now
};

// An organisation signs a genesis that is as planned (client/cli/founding/planned_genesis.h) and lists its own keys, and once.
// Writes genesis.bin, client.toml and scripts into `directory`, and node.toml for each of its nodes that has none.
// The operator of a planned portal gets portal.toml, unless it has one.
// kBadRequest, kGenesisInvalid, kIo.
Result<Joined> join_network(const JoinOptions& options);

// Checks signature files against `directory`/genesis.bin and answers the organisations of genesis that have not signed.
// kBadRequest, kGenesisInvalid, kSigInvalid, kIo.
Result<std::vector<std::string>> missing_signatures(const fs::path& directory,
                                                    const std::vector<fs::path>& files);

// Writes node.toml of a node of `directory`, with the peers that the folder `from` names. kBadProfile, kIo.
Status write_node_configuration(const fs::path& directory, const fs::path& from,
                                const NodeIdentity& node);

// Puts the node into client.toml of `directory`, in place of one of the same name. kBadProfile, kIo.
Status enter_in_profile(const fs::path& directory, const NodeIdentity& node);

}  // namespace sanquan::cli
