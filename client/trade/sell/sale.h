// One file or API on its way to a listing: what the user chose, what that means, and how far the ledger has come.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/seller/served_apis.h"
#include "client/seller/served_files.h"
#include "client/support/session.h"
#include "client/trade/sell/sale_way.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::trade {

// As typed, by the name of the option. Lists are joined by commas, and routes by line breaks.
using SaleChoices = std::map<std::string, std::string>;

// The organisation that runs the command.
struct SellingParty {
    std::string id;
    std::set<std::string> also;    // co-owners whose keys are here
    boost::json::object record;    // its entry in the register
    std::filesystem::path folder;  // of its delivery service
    std::string server;            // its published service, if that runs from another folder
    bool again = false;
    Chain chain = {};
    bool has_rules_4 =
        true;  // earlier rules know no required sealing, and no fee, tax or least price of a call
    std::map<std::string, seller::ObjectStore> stores = {};  // read once, if a sale names one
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
    bool rounds_up = false;  // the owners' parts, as the ledger does
};

// What the ledger says about sealed delivery.
struct SealedOffer {
    std::string state;  // the listing's: OK, or the code that refuses a sealed order
    bool was_offered = false;
    std::set<std::string> consenting;
};

// A seller may have several listings of one asset, and a run deals with one of them.
struct ListingChoice {
    std::string shown;          // the only one that this run may change
    std::string other;          // another one that is known to stay as it is
    bool is_side_plan = false;  // the user named it, and it is not the sale's own
    bool keeps_to_own =
        false;  // another plan does not stand in for the sale's own, once that has ended
};

// Why the user's choices cannot take effect on the ledger as it is. Each kind has its own remedy.
struct SaleConflict {
    enum class Kind : std::uint8_t {
        kAssetEnded,
        kAssetSold,  // to `subject`
        kOtherContent,
        kOtherDeclaration,  // `subject` is the option
        kTermTooLong,
        kGrantTooShort,     // and the party cannot give itself a longer one
        kOperatorsGrant,    // `subject` fixes another price or share
        kOperatorsListing,  // only the operator can change it
        kOtherDraft,        // `subject` asks the co-owners for other terms
        kDraftLapsed,       // the co-owners did not sign `subject`
        kListingEnded,      // `subject`
        kListingNotShown,   // `subject` has taken the place of the one that the user saw
        kTooManyUncertified,
        kTooManyDrafts,
        kDailyQuotaSpent,
    };

    Kind kind;
    std::string subject = {};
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
    std::filesystem::path packed_from = {};  // the folder, if `file` is its ZIP file
    seller::ApiText api = {};  // if the party serves calls; `file.object` is then the API's name

    SaleWay way = {};
    ListingChoice chosen = {};
    std::optional<wire::CreateListing> listed = {};
    std::optional<wire::RevenueTermsRecord> granted = {};  // of a grant that binds other parties
    std::optional<wire::CallOffer> least_call_price = {};  // of that grant
    bool is_public = false;                                // visitors see its listing
    std::set<std::string> consenting = {};  // the owners who have consented to the sample
    SealedOffer sealed = {};
    std::string same_content_as = {};
    std::string draft = {};  // waits for the other owners
    std::vector<std::string> signed_steps = {};
    std::optional<Error> failure = {};
    std::optional<SaleConflict> conflict = {};  // explains a failure that has no text
    boost::json::object refusal = {};           // the result of the refused operation

    [[nodiscard]] bool is_api() const { return choices.contains("api"); }
    [[nodiscard]] bool has_signed(const std::string& step) const;
    // Whether it failed, or waiting cannot help it.
    [[nodiscard]] bool is_stuck() const { return failure || way.is_blocked(); }
    // The listing that new terms would replace, if any.
    [[nodiscard]] const std::string& present_listing() const {
        return way.listing.empty() ? way.unsellable : way.listing;
    }
    void stop_at(SaleConflict found);
    [[nodiscard]] std::string choice(const std::string& option) const {
        const auto found = choices.find(option);
        return found == choices.end() ? std::string() : found->second;
    }
};

// Those that the user named, and those that the ledger names once the file is registered.
OwnerShares named_owners(const Sale& sale);
OwnerShares owners_of(const Sale& sale);
// Whether the seller is one of several owners.
bool is_co_owned(const Sale& sale);

// The grant whose least price and share bind an operator or protect co-owners; empty if there is none.
std::string binding_grant(const SellingParty& party, const Sale& sale);

// `as` is an alias or an id. kPartyUnknown.
Result<SellingParty> load_selling_party(Session& session, const std::string& as);

}  // namespace sanquan::trade
