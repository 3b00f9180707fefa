#include "client/trade/sell/listing/seller_listings.h"

#include <algorithm>
#include <functional>
#include <set>
#include <string_view>

#include "client/trade/sell/sale_way.h"

namespace sanquan::trade {
namespace {

constexpr std::string_view kReplaces = "replaces/";
constexpr std::string_view kNewPlan = "new/";

}  // namespace

std::string own_stem(const std::string& asset) { return "sell/" + asset + '/'; }
std::string side_stem(const std::string& asset) { return "plan/" + asset + '/'; }

std::string replacing_reference(const std::string& stem, const std::string& old) {
    return stem + std::string(kReplaces) + old;
}

bool is_live(const SaleListing& listing) {
    return !is_withdrawn_status(listing.status) && listing.status != "LISTING_EXPIRED";
}

Status SellerListings::load_references() {
    if (is_loaded_) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(own_, load_listing_ids(ledger_, own_stem(asset_)));
    SANQUAN_TRY_ASSIGN(side_, load_listing_ids(ledger_, side_stem(asset_)));
    for (const auto* ids : {&own_, &side_}) {
        for (const auto& [rest, id] : *ids) {
            if (rest.starts_with(kReplaces)) {
                replacements_[rest.substr(kReplaces.size())] = id;
            }
        }
    }
    is_loaded_ = true;
    return {};
}

Result<SaleListing> SellerListings::load_latest(std::string id) {
    SANQUAN_TRY(load_references());
    auto replacements = replacements_;
    // A node's answers must not lead in a circle.
    std::set<std::string> followed;
    while (true) {
        while (const auto next = replacements.extract(id)) {
            id = next.mapped();
        }
        SANQUAN_TRY_ASSIGN(SaleListing listing, load_sale_listing(ledger_, id));
        id = listing.successor;
        if (id.empty() && !is_live(listing) && !listing.replaces.empty()) {
            SANQUAN_TRY_ASSIGN(SaleListing earlier, load_sale_listing(ledger_, listing.replaces));
            if (earlier.successor.empty() && is_live(earlier)) {
                earlier.ended_change = EndedChange{listing.id, std::move(listing.terms)};
                return earlier;
            }
            id = earlier.successor == listing.id ? "" : earlier.successor;
        }
        if (id.empty() || !followed.insert(id).second) {
            return listing;
        }
    }
}

Result<std::optional<SaleListing>> SellerListings::load_own() {
    SANQUAN_TRY(load_references());
    std::optional<SaleListing> newest;
    for (const auto& entry : own_) {
        if (!replacements_.contains(entry.second)) {
            SANQUAN_TRY_ASSIGN(auto listing, load_latest(entry.second));
            if (!newest || listing.created_ms > newest->created_ms) {
                newest = std::move(listing);
            }
        }
    }
    return newest;
}

Result<std::vector<SaleListing>> SellerListings::load_plans(
    const std::vector<std::string>& others) {
    SANQUAN_TRY(load_references());
    std::set<std::string> ids(others.begin(), others.end());
    for (const auto* made : {&own_, &side_}) {
        for (const auto& entry : *made) {
            if (!replacements_.contains(entry.second)) {
                ids.insert(entry.second);
            }
        }
    }
    std::vector<SaleListing> plans;
    std::set<std::string> being_replaced;
    for (const std::string& id : ids) {
        SANQUAN_TRY_ASSIGN(auto listing, load_latest(id));
        if (is_live(listing)) {
            being_replaced.insert(listing.replaces);
        }
        if (std::ranges::count(plans, listing.id, &SaleListing::id) == 0) {
            plans.push_back(std::move(listing));
        }
    }
    std::erase_if(plans, [&](const SaleListing& one) { return being_replaced.contains(one.id); });
    std::ranges::stable_sort(plans, std::greater(), &SaleListing::created_ms);
    return plans;
}

Result<std::string> SellerListings::load_new_plan_reference() {
    SANQUAN_TRY(load_references());
    return side_stem(asset_) + std::string(kNewPlan) + std::to_string(own_.size() + side_.size());
}

Result<bool> SellerListings::has_further_plan() {
    SANQUAN_TRY(load_references());
    return std::ranges::any_of(side_,
                               [](const auto& entry) { return entry.first.starts_with(kNewPlan); });
}

}  // namespace sanquan::trade
