// Who takes part in a network that `sanquan network create` makes: organisations, their roles,
// their nodes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "ledger/base/result.h"
#include "ledger/codec/genesis.pb.h"
#include "ledger/codec/operations_party.pb.h"

namespace sanquan::cli {

struct PlannedRole {
    wire::Role role = wire::ROLE_UNSPECIFIED;
    std::string sector;  // of a SECTOR_AUTHORITY
    bool lead = true;    // of that sector
    wire::ProviderKind service = wire::PROVIDER_KIND_UNSPECIFIED;
};

struct PlannedOrganisation {
    std::string alias;  // what a person types: "settlement-bank"
    std::string id;     // "X-SETTLEMENT-BANK"
    std::string name_zh;
    std::string name_en;
    wire::OrganisationKind kind = wire::GOVERNMENT_BODY;
    std::vector<PlannedRole> roles;
    std::string region = {};  // empty: that of the network
    std::vector<std::string> backup_keys = {};
};

struct PlannedNode {
    std::string name;          // "data-exchange"
    std::string organisation;  // id
    bool validator = true;     // else an audit node
    std::string host = {};     // empty: the plan leaves the address open
    std::uint16_t peer_port = 0;
    std::uint16_t client_port = 0;
};

struct PlannedPortal {
    std::string organisation;  // id; empty: the plan has no portal
    std::string url;
    std::vector<std::string> addresses;  // from which it reaches the nodes
    std::vector<std::string> private_services;
    std::string tables;  // [contact] and [mail] of its portal.toml
};

struct PlannedHost {
    std::string organisation;  // id; empty: the plan has no host
    std::string address;
    std::string quota;
};

using PlannedParameters = std::map<std::string, std::uint64_t>;

struct NetworkPlan {
    std::vector<PlannedOrganisation> organisations;
    std::vector<PlannedNode> nodes;  // validators first
    std::uint32_t leading_group_quorum = 2;
    std::optional<wire::Genesis> code_lists;  // sectors, regions and currencies of a written plan
    std::vector<std::string> calendar;        // as parameters of genesis (ledger/model/day_span.h)
    PlannedParameters parameters;             // rule parameters that genesis names
    int archive_confirmations = 1;            // for node.toml; genesis does not hold it
    PlannedPortal portal;
    PlannedHost host;

    [[nodiscard]] int archives() const;  // the audit nodes
    [[nodiscard]] std::string id_of(const std::string& alias_or_id) const;
};

// How a plan spells the values 1 to `last` of a wire enum: "leading-group" for LEADING_GROUP.
template <typename Enum>
std::vector<std::string> plan_words(Enum last) {
    std::vector<std::string> words;
    for (int value = 1; value <= last; ++value) {
        const auto* named = google::protobuf::GetEnumDescriptor<Enum>()->FindValueByNumber(value);
        for (char& letter : words.emplace_back(named->name())) {
            letter = letter == '_' ? '-' : static_cast<char>(letter - 'A' + 'a');
        }
    }
    return words;
}

// The four organisations of the 2017 policy (sector authority, platform company, data exchange,
// informatisation authority) with one validator each, an audit node of the regulator, a settlement
// bank, the secrecy and cyber-security authorities and a leading group of three. With more
// validators, technical operators join; with one, the informatisation authority's validator stands
// alone and there is no audit node. kBadRequest (two or three validators, or more than
// limits::kValidatorsMax).
Result<NetworkPlan> plan_network(std::size_t validators);

// The plan's organisations by ascending id, as they stand in genesis.
std::vector<PlannedOrganisation> ascending_organisations(const NetworkPlan& plan);

}  // namespace sanquan::cli
