// A catalogue on its way to the ledger. Each step of an import fills in more of it; README.md lists the steps.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/import/catalogues/harvest.h"
#include "client/import/datasets/holdings.h"
#include "client/support/session.h"

namespace sanquan::imports {

struct ImportFlags {
    HarvestOptions harvest;
    std::string as;
    std::string catalogue;
    std::string region;
    std::string mapping;
    std::string sector;
    std::string owner;
    std::string owners;
    std::string suggest_owners;
    std::string kind;
    std::string source_class;
    std::string reason;
    std::string report;
    std::string out;
    std::size_t batch = 0;  // 0: as many as suit the destination
    RulesVersion offline_rules = kFirstRules;
    bool is_check = false;
    bool dry_run = false;
    bool update = false;
    bool partial = false;
    bool refresh = false;
    bool strict = false;
    bool all = false;
};

struct Publisher {
    std::string path;            // "City of Dali > Education Bureau"
    std::string key;             // path_key
    std::set<std::string> keys;  // that one, and those under the parents of RowAliases
    HarvestedText name;
    bool has_parent = false;
    std::string released_name;  // folded, as release 0.1 read it
    wire::OrganisationKind kind{};
    std::size_t datasets = 0;
    std::string owner;
    bool is_assigned = false;  // a person named the owner
    bool is_needed = false;    // the owner is not on the ledger yet and has new datasets
    bool is_registered = false;
    std::set<std::string> present_owners;  // of its datasets that the ledger has
    std::set<std::string> suggestions;
    boost::json::object refusal;
};

// How a record differs from the ledger before anything is sent.
enum class Difference : std::uint8_t { kNew, kChanged, kGone, kSame, kLeftOut };
enum class Delivery : std::uint8_t { kNotSent, kDone, kRefused, kUnanswered };

struct CatalogueRecord {
    std::size_t number = 0;  // 0 for one that is gone
    std::string place;
    std::string identifier;
    std::string title;
    std::string digest;  // hexadecimal
    std::string released_identifier;
    std::string released_digest;
    RowAliases aliases;
    std::string left_out;
    Bytes packed;  // a RegisterAsset; encoded, it takes a third of the memory
    bool has_access = false;
    bool states_access = false;
    bool is_exported = false;  // it comes from this ledger's own export
    Publisher* publisher = nullptr;
    std::string sector;
    std::string subject;  // the one that decided the sector
    std::vector<HarvestNote> notes;

    const HeldDataset* held = nullptr;
    Difference difference = Difference::kNew;
    Delivery delivery = Delivery::kNotSent;
    bool is_narrowed = false;  // its revision was refused, but the narrower access took effect
    std::string asset;
    boost::json::object refusal;  // a result of a receipt

    [[nodiscard]] wire::RegisterAsset unpack() const;
    [[nodiscard]] bool is_outdated() const {
        return difference == Difference::kChanged || difference == Difference::kGone;
    }
};

struct Catalogue {
    Harvest harvest;
    std::string name;                     // new datasets are registered under it
    std::set<std::string> earlier_names;  // earlier imports filed some of its datasets under these
    std::map<std::string, Publisher> publishers;  // by key
    std::deque<CatalogueRecord> records;
    std::map<std::string, std::size_t> notes;     // counted by field and reason
    std::map<std::string, std::size_t> findings;  // warnings, with the number of datasets concerned
    std::set<std::string> obstacles;              // while there is one, nothing is sent
    std::map<std::string, std::size_t> unmapped_subjects;
};

// What every step works on.
struct CatalogueImport {
    Session& session;
    const ImportFlags& flags;
    Holdings& ledger;
    Catalogue& catalogue;

    void warn(const char* english, const char* chinese) const {
        ++catalogue.findings[session.say(english, chinese)];
    }
};

// Reads the files into records and publishers, and gives each record its sector.
Status load_records(const CatalogueImport& job);

// Names the catalogue and finds each record's asset. kBadRequest when only a person can tell which catalogue it is.
Status identify_catalogue(const CatalogueImport& job);

// Decides which records have changed, and appends those that are gone.
Status compare_records(const CatalogueImport& job);

// Stops a spreadsheet whose identifiers have moved to other rows: its assets would come to describe each other's data.
Status find_renumbering(const CatalogueImport& job);

// Finds what the ledger would refuse wholesale: missing sectors, and owners that the sender may not register.
void find_obstacles(const CatalogueImport& job);

}  // namespace sanquan::imports
