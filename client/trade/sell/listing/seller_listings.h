// The listings that one seller has of one asset, each as it stands after all changes. One thread.
//
// The references of the listings link them, so every machine of the seller sees the same:
//
//   sell/ASSET/LAST           the sale's own; LAST was the seller's listing before it, if any
//   sell/ASSET/replaces/OLD   the sale's own, with new terms
//   plan/ASSET/new/N          a further plan; `sell` had made N listings of the asset before
//   plan/ASSET/replaces/OLD   another plan with new terms
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/trade/ledger.h"
#include "client/trade/sell/sale_records.h"

namespace sanquan::trade {

std::string own_stem(const std::string& asset);
std::string side_stem(const std::string& asset);
std::string replacing_reference(const std::string& stem, const std::string& old);

// Neither withdrawn nor expired.
bool is_live(const SaleListing& listing);

// It reads nothing until it is asked, and only the member's own references.
class SellerListings {
  public:
    SellerListings(Ledger& ledger, std::string asset) : ledger_(ledger), asset_(std::move(asset)) {}

    // The listing that has taken the place of `id`, or waits to. A change that ended unapproved leaves the earlier one in place.
    Result<SaleListing> load_latest(std::string id);
    // The sale's own, in any state.
    Result<std::optional<SaleListing>> load_own();
    // The latest of those that `sell` made and of `others`, newest first.
    Result<std::vector<SaleListing>> load_plans(const std::vector<std::string>& others);
    // The ledger takes a reference once, so two runs that saw the same state cannot both add a plan.
    Result<std::string> load_new_plan_reference();
    // Whether `sell` has added a plan beside the sale's own.
    Result<bool> has_further_plan();

  private:
    Status load_references();

    Ledger& ledger_;
    std::string asset_;
    bool is_loaded_ = false;
    // Listing ids, by the rest of their references.
    std::map<std::string, std::string> own_;
    std::map<std::string, std::string> side_;
    std::map<std::string, std::string> replacements_;  // by the listing that each replaces
};

}  // namespace sanquan::trade
