// One file or API on its way to a listing: what the user chose, what that means, and how far the ledger has come.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/seller/apis/route_guide.h"
#include "client/seller/apis/served_apis.h"
#include "client/seller/storage/served_files.h"
#include "client/support/session.h"
#include "client/trade/sell/sale_options.h"
#include "client/trade/sell/sale_way.h"
#include "client/trade/signed_inspection.h"
#include "ledger/codec/invoice.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::trade {

// The organisation that runs the command.
struct SellingParty {
    std::string id;
    std::set<std::string> also;      // co-owners whose keys are here
    api::OrganisationRecord record;  // its entry in the register
    std::filesystem::path folder;    // of its delivery service
    std::string server;              // its published service, if that runs from another folder
    bool again = false;
    Chain chain = {};
    // Earlier rules know no series, plans or required sealing, and no fee, tax or minimum price of a call.
    bool has_rules_4 = true;
    bool has_rules_5 = true;  // earlier rules know no promise of working days
    std::map<std::string, seller::ObjectStore> stores = {};  // read once, if a sale names one
    std::string host = {};    // that delivers for it; `server` is then the host's
    bool has_rules_6 = true;  // earlier rules know no provision
    std::set<std::string> hosted =
        {};                    // the assets that its host had when a run of `provide` began
    bool asks_owners = false;  // those of a minimum price may be sent a draft
    std::map<std::string, std::string> platforms =
        {};  // by sector, for `provide`; empty where there are several
};

constexpr std::uint64_t kAllHistory = std::numeric_limits<std::uint64_t>::max();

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
    std::optional<std::uint32_t> tariff;  // the fee that the exchange asks
    bool renews_fee = false;  // the listing is replaced anyway, so its split takes `fee`
    wire::SplitShare tax;
    std::optional<wire::SetVat> vat;
    wire::CallOffer calls;
    bool rounds_up = false;  // the owners' parts, as the ledger does
    std::string frequency;   // such as R/P1D
    std::uint64_t history_ms = 0;
};

// What the ledger says about the asset as a series.
struct SeriesState {
    bool is_read = false;
    bool is_live = false;
    bool is_approved = false;
    bool has_editions = false;  // on record
    std::string frequency;
    std::string first_date;
    bool has_other_rows = false;  // edition 1 does not say what --rows does
    std::string authority;  // must sign too, because making it a series interrupts running licences
};

// Those who hold a running licence for an asset.
struct Customers {
    std::string asset;      // empty if nobody asked
    bool is_known = false;  // older nodes do not tell
    std::size_t count = 0;
    std::uint64_t until_ms = 0;  // the end of the last licence
};

// New terms that were refused or withdrawn before their approval.
struct EndedChange {
    std::string listing;
    wire::CreateListing terms;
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
    bool follows_file_plan = false;  // a new plan, beside one that sells the same file
    bool is_waiting = false;         // for the exchange
    std::string replaces;            // the listing whose place that waiting one will take
    bool old_terms_sell = false;     // `replaces` is on sale meanwhile
    std::optional<EndedChange> ended_change;
    std::string new_reference;      // for a listing that replaces none
    std::size_t agreed_prices = 0;  // that lapse with the present listing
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
        kPlanUnsigned,      // the owners of a minimum price must sign the subscription
        kDraftLapsed,       // the co-owners did not sign `subject`
        kListingEnded,      // `subject`
        kListingNotShown,   // `subject` has taken the place of the one that the user saw
        kChangeEnded,       // `subject` had these terms, and was not approved
        kWhichPlan,         // `subject` has a line for each option that would choose one
        kNoSubscription,    // `subject` is the option that needs one
        kIsSubscription,    // `subject` is the option that one cannot have
        kTooManyUncertified,
        kTooManyDrafts,
        kDailyQuotaSpent,
        kProvisionEnded,
        kConsentEnded,  // for the party `subject`
    };

    Kind kind;
    std::string subject = {};
};

// What a route's document or its probe has shown.
struct RouteFinding {
    std::string route;  // empty for the whole service
    std::string kind;   // "works", "untried", or a word for the trouble
    std::string sentence;
};

// An asset that a product is made from.
struct ProductSource {
    std::string asset;
    std::string grant;
    api::AssetRecord record;
    std::string through = {};  // the source that contains it; empty if the user named it
    std::optional<wire::RevenueTermsRecord> terms = {};  // unless the grant has none, or hides them
};

// What is inside the file and the sample, and what the ledger says about that.
struct SaleInspection {
    inspect::Inspection file;
    inspect::Inspection sample;
    std::string misfit;  // a warning, if the file lacks columns of the sample
    std::vector<inspect::Column> schema;
    inspect::Layout stated_layout;
    Explanations explanations;
    FileInspections known;        // before this run signed
    std::string known_of;         // the asset
    bool is_signed = false;       // by this run
    bool stays_unsigned = false;  // the ledger refused it, or another plan of the asset signs it
    bool has_changed_promise = false;
};

// Empty fields were not chosen.
struct EntrustingTerms {
    std::string platform;
    std::uint32_t basis_points = 0;
    std::uint64_t term_ms = 0;
    std::string price_min;  // in minor units
    std::string currency;

    bool operator==(const EntrustingTerms&) const = default;
};

// What the owners state when they provide a dataset without a price.
struct ProvisionTerms {
    std::string way;
    std::string file;
    std::string terms_of_use;
    std::vector<std::string> conditions;
    std::set<std::string> offices;
    EntrustingTerms entrusting = {};

    bool operator==(const ProvisionTerms&) const = default;
};

// What the ledger says about that.
struct ProvisionState {
    std::optional<ProvisionTerms> stated;
    bool is_in_force = false;
    bool has_ended = false;
    std::set<std::string> hosts;      // that have the owners' consent
    std::set<std::string> withdrawn;  // hosts and recipients that have lost it
};

struct Sale {
    std::string name;  // of the file, as the user would type it; without a file, the asset's code
    seller::ServedFile file;  // its asset is empty until it is registered
    SaleOptions options;
    std::string table_row = {};  // "offers.csv, row 3", if the choices come from a table
    std::map<std::string, std::string> headings = {};  // of that row's cells, by option
    bool is_further_plan = false;                 // the note has another plan as the sale's own
    std::vector<std::string> pending_plans = {};  // that earlier runs could not list yet
    std::filesystem::path note_file = {};
    std::string earlier_asset = {};  // that the file was, before --identifier made it a new one
    Bytes fingerprint = {};
    std::uint64_t size = 0;  // in bytes
    Bytes sample = {};
    Bytes sample_digest = {};
    SaleInspection inside = {};
    SaleTerms terms = {};
    wire::RegisterAsset registration = {};  // only the owners, unless the file may be new
    std::filesystem::path moved_from = {};
    std::filesystem::path packed_from = {};  // the folder, if `file` is its ZIP file
    seller::ApiText api = {};  // if the party serves calls; `file.object` is then the API's name
    seller::RouteGuides guides = {};
    std::vector<RouteFinding> findings = {};
    std::map<std::string, std::string> probed_answers = {};  // by route, with their values hidden
    std::map<std::string, std::string> given_answers = {};   // by route, from --example-answer
    std::vector<ProductSource> sources = {};                 // read only if the file may be new
    api::ProductPreview preview = {};  // of a new product, unless the node is too old

    SaleWay way = {};
    bool is_changed = false;  // the file is neither the asset's content nor one of its editions
    SeriesState series = {};
    Customers customers = {};
    std::uint64_t latest_grant_end_ms = 0;  // of a new grant, if the party could give one
    ListingChoice chosen = {};
    std::optional<wire::CreateListing> listed = {};
    std::optional<wire::SetVat> listed_vat = {};
    std::optional<wire::RevenueTermsRecord> granted = {};    // of a grant that binds other parties
    std::optional<wire::CallOffer> minimum_call_price = {};  // of that grant
    bool is_public = false;                                  // visitors see its listing
    std::set<std::string> consenting = {};  // the owners who have consented to the sample
    SealedOffer sealed = {};
    std::string same_content_as = {};
    std::string draft = {};  // waits for the other owners
    std::vector<std::string> signed_steps = {};
    std::optional<Error> failure = {};
    std::optional<SaleConflict> conflict = {};  // explains a failure that has no text
    boost::json::object refusal = {};           // the result of the refused operation
    bool is_provided = false;  // its steps lead to a provision instead of a listing
    ProvisionState provision = {};
    EntrustingTerms entrusting = {};  // as the options say

    [[nodiscard]] bool is_api() const { return options.api.is_set; }
    [[nodiscard]] bool has_file() const {
        return !is_api() && (!file.path.empty() || !file.object.empty());
    }
    [[nodiscard]] bool has_signed(const std::string& step) const;
    // Whether it failed, or waiting cannot help it.
    [[nodiscard]] bool is_stuck() const { return failure || way.is_blocked(); }
    // The listing that new terms would replace, if any.
    [[nodiscard]] const std::string& present_listing() const {
        return way.listing.empty() ? way.unsellable : way.listing;
    }
    void stop_at(SaleConflict found);
};

// kBadRequest, with an example of what the option takes.
tl::unexpected<Error> bad_choice(const Session& session, const Sale& sale, const SaleOption& option,
                                 const std::string& example);

// Those that the user named, and those that the ledger names once the file is registered.
OwnerShares named_owners(const Sale& sale);
OwnerShares owners_of(const Sale& sale);
// Whether the seller is one of several owners.
bool is_co_owned(const Sale& sale);

// The grant whose minimum price and share bind an operator or protect co-owners; empty if there is none.
std::string binding_grant(const SellingParty& party, const Sale& sale);

// `as` is an alias or an id. kPartyUnknown.
Result<SellingParty> load_selling_party(Session& session, const std::string& as);

}  // namespace sanquan::trade
