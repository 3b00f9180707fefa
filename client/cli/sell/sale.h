// One file or API on its way to a listing: what the user chose, what that means, and how far the ledger has come.
#pragma once

#include <boost/json/object.hpp>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/seller/served_apis.h"
#include "client/seller/served_files.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {

// As typed, by the name of the option. Lists are joined by commas, and routes by line breaks.
using SaleChoices = std::map<std::string, std::string>;

// The organisation that runs the command.
struct SellingParty {
    std::string as;  // as typed
    std::string id;
    std::set<std::string> also;    // co-owners whose keys are here
    boost::json::object record;    // its entry in the register
    std::filesystem::path folder;  // of its delivery service
    std::string server;            // its published service, if that runs from another folder
    bool again = false;
    Chain chain = {};
};

// Empty fields were not chosen.
struct SaleTerms {
    wire::Money price;
    std::uint64_t term_ms = 0;
    std::uint64_t until_ms = 0;
    std::vector<std::string> purposes;
    std::uint64_t uses = 0;
    std::string seller;  // the operator, or the party itself
    std::uint32_t owners_share = 0;
    std::string exchange;
    std::uint32_t fee = 0;
    wire::SplitShare tax;
    wire::CallOffer calls;
};

// What the ledger says about sealed delivery.
struct SealedOffer {
    std::string state;  // the listing's: OK, or the code that refuses a sealed order
    bool was_offered = false;
    std::set<std::string> consenting;
};

struct Sale {
    std::string name;         // of the file, as the user would type it
    seller::ServedFile file;  // its asset is empty until it is registered
    SaleChoices choices;
    std::set<std::string> stated = {};  // the choices of this run; the others are remembered
    Bytes fingerprint = {};
    Bytes sample = {};
    Bytes sample_digest = {};
    SaleTerms terms = {};
    wire::RegisterAsset registration = {};  // only the owners, unless the file may be new
    std::filesystem::path moved_from = {};
    seller::ApiText api = {};  // if the party serves calls; `file.object` is then the API's name

    boost::json::object way = {};  // the node's answer about its steps
    std::optional<wire::CreateListing> listed = {};
    std::optional<wire::RevenueTermsRecord> granted = {};  // of a grant that binds other parties
    bool is_public = false;                                // visitors see its listing
    std::set<std::string> consenting = {};  // the owners who have consented to the sample
    SealedOffer sealed = {};
    std::string same_content_as = {};
    std::string draft = {};  // waits for the other owners
    std::vector<std::string> signed_steps = {};
    std::optional<Error> failure = {};
    boost::json::object refusal = {};  // the result of the refused operation

    [[nodiscard]] bool is_api() const { return choices.contains("api"); }
    // How `sanquan sell` is told of it.
    [[nodiscard]] std::string command() const;
    [[nodiscard]] std::string choice(const std::string& option) const {
        const auto found = choices.find(option);
        return found == choices.end() ? std::string() : found->second;
    }
};

// The notes about files that are no longer where they were, by their size in bytes.
using LostFiles = std::multimap<std::string, boost::json::object>;
LostFiles load_lost_files(const SellingParty& party);

// Adds what earlier runs noted about the file, and then its fingerprint, terms and registration.
Status prepare_sale(Context& context, const SellingParty& party, const LostFiles& lost, Sale& sale);

// The registration alone, for a file whose earlier asset has ended.
Status describe_sale(Context& context, const SellingParty& party, Sale& sale);

// Remembers the choices and the asset, and tells `sanquan serve` about the file once it is registered.
Status save_sale(const SellingParty& party, const Sale& sale);

}  // namespace sanquan::cli
