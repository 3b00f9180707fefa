// Which of the seller's listings of an asset a run deals with.
//
// The node names the newest that is on sale, and that is another plan, or the old terms, as soon as the sale's own waits for approval.
// So the seller's references decide (seller_listings.h).
#pragma once

#include <optional>
#include <string>

#include "client/trade/ledger.h"
#include "client/trade/sell/listing/seller_listings.h"
#include "client/trade/sell/sale.h"
#include "client/trade/sell/sale_records.h"
#include "client/trade/sell/seller_market.h"

namespace sanquan::trade {

// One look at one sale.
class ListingChooser {
  public:
    ListingChooser(Ledger& ledger, SellerMarket& market, Sale& sale)
        : ledger_(ledger), market_(market), sale_(sale), listings_(ledger, sale.file.asset) {}

    // Finds the listing that --listing or --plan names, which supplies the terms that were not chosen. kBadRequest.
    Status find_named(const Session& session, bool starts_again);

    // Takes that one, otherwise the sale's own, otherwise the node's. Afterwards `sale.way` describes it.
    Status choose();

    // Asks for --plan or --listing if new terms could be meant for any of several listings.
    Status require_one_meaning();

  private:
    Status find_by_id(const Session& session);
    Status find_by_plan(bool starts_again);
    Status take_named(SaleListing listing);
    Result<std::optional<SaleListing>> load_usual(const std::optional<SaleListing>& nodes);
    Status take(const SaleListing& listing, const SaleListing& nodes);

    Ledger& ledger_;
    SellerMarket& market_;
    Sale& sale_;
    SellerListings listings_;
    std::optional<SaleListing> named_;
    bool is_new_plan_ = false;
    bool is_stand_in_ = false;  // `sell` did not make the listing, and the user did not name it
};

// Whether a run like this one has made the present listing.
bool has_own_listing(const Sale& sale);

// For the sale's next listing. The ledger takes a reference once, so two runs that saw the same state cannot both add one.
std::string next_listing_reference(const Sale& sale);

}  // namespace sanquan::trade
