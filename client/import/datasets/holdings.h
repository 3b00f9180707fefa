// What the ledger holds already, read once and in bulk, so that comparing asks nothing per dataset.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/lib/ledger_client.h"
#include "client/support/session.h"
#include "ledger/codec/operations_asset.pb.h"
#include "ledger/model/rules_version.h"

namespace sanquan::imports {

struct HeldDataset {
    std::string code;
    std::string catalogue;
    std::string identifier;
    std::string publisher;  // folded
    std::string path;       // path_key; empty when the asset has no details
    std::string digest;
    std::string fingerprint;
    std::string registered_by;
    std::vector<std::string> owners;
    wire::AccessLevel access{};
    wire::SourceClass source_class{};
    bool has_ended = false;
    bool is_revised = false;
    bool is_gone = false;

    [[nodiscard]] bool is_owned_by(const std::string& organisation) const;
};

struct HeldOrganisation {
    std::set<std::string> names;  // folded
    std::string source;
    bool has_keys = false;
};

struct Holdings {
    std::optional<client::LedgerClient> client;  // none: a dry run without a ledger
    RulesVersion rules = kFirstRules;
    std::string chain;
    std::string sender;
    std::deque<HeldDataset> datasets;  // ascending by code
    std::map<std::string, HeldOrganisation> organisations;
    std::map<std::string, std::string> sectors;  // by folded code and names
    std::set<std::string> registrars;            // those who may register for others
    bool sender_registers_owners = false;

    [[nodiscard]] bool has_revisions() const { return rules > kFirstRules; }
    [[nodiscard]] const HeldDataset* find(const std::string& code) const;
    // The fields of the asset's dataset and details. This asks a node.
    Result<wire::RegisterAsset> load_fields(const std::string& code);
    // Whether the last revision of its access left the record's digest alone. This asks a node.
    Result<bool> is_access_set_by_hand(const Session& session, const std::string& code);
};

// Reads as the organisation `as`, or anonymously.
Result<Holdings> load_holdings(Session& session, const std::string& as);

}  // namespace sanquan::imports
