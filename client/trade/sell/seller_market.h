// What a node can tell a seller only by reading a whole table. A run asks once, however many files it sells. One thread.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/trade/ledger.h"

namespace sanquan::trade {

class SellerMarket {
  public:
    explicit SellerMarket(Ledger& ledger) : ledger_(ledger) {}

    // With many sales, one reading of all listings is cheaper than one for each asset.
    void expect_many_assets(bool are_many) { has_many_assets_ = are_many; }

    // The member's listings of the asset that had not been withdrawn at the first call, however they were made.
    Result<std::vector<std::string>> load_listings_of(const std::string& asset);

    // The private offers and negotiated prices on a listing that a buyer can still use.
    Result<std::size_t> count_agreed_prices(const std::string& listing);

  private:
    Ledger& ledger_;
    bool has_many_assets_ = false;
    bool has_all_listings_ = false;
    std::map<std::string, std::vector<std::string>> listings_;         // by asset
    std::optional<std::map<std::string, std::size_t>> agreed_prices_;  // by listing
};

}  // namespace sanquan::trade
