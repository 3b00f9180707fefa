#include "node/gateway/views/market/asset_listings.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/state_keys.h"
#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

// BOUND: for one asset.
constexpr std::size_t kListingRowsMax = 1'000;
constexpr std::size_t kListingsOfAssetMax = 32;
constexpr std::size_t kListingsWithoutJournalMax = 10'000;

}  // namespace

Status AssetListings::read_journal(const StateSnapshot& state, const std::string& code,
                                   std::set<std::string>& ids) {
    std::size_t rows = 0;
    const auto note = [&](const journal::Row& row) {
        if (row.kind == journal::Kind::kListing) {
            ids.insert(row.subject);
        } else if (row.kind == journal::Kind::kOrder && row.operation == "place_order") {
            if (const auto order =
                    contracts::peek<wire::OrderRecord>(*state.view, keys::order(row.subject))) {
                ids.insert(order->listing());
            }
        }
        ++rows_read_;
        return ++rows % kListingRowsMax != 0 && ids.size() < kListingsOfAssetMax;
    };
    journal::Filter filter{.to = state.height, .asset = code, .descending = true};
    SANQUAN_TRY(journal_.walk(filter, note));
    // A series buries its own listings under its editions, and a quiet one has no orders that name them.
    if (rows == kListingRowsMax && contracts::series_of(*state.view, code)->editions() > 1) {
        journal::Filter only_listings = filter;
        only_listings.kinds = {journal::Kind::kListing};
        rows = 0;
        SANQUAN_TRY(journal_.walk(only_listings, note));
    }
    // Anybody can bury a listing under refused operations that name its asset, but not the asset's first rows.
    filter.descending = false;
    return rows == kListingRowsMax ? journal_.walk(filter, note) : Status();
}

// For a node that began from a snapshot. Returns whether it saw every listing.
bool AssetListings::read_all_listings(const std::string& code, std::set<std::string>& ids) {
    const auto records = read_range(ledger_, "listing/", {}, kListingsWithoutJournalMax).records;
    rows_read_ += records.size();
    wire::ListingRecord listing;
    for (const auto& [key, value] : records) {
        if (listing.ParseFromString(value) && listing.terms().asset() == code) {
            ids.insert(listing.id());
        }
    }
    return records.size() < kListingsWithoutJournalMax;
}

Status AssetListings::read_filed(const std::string& code, std::set<std::string>& ids) {
    std::vector<std::string> found;
    SANQUAN_TRY(filed_.filed("listing/", Facet::kAsset, code).append_to(found));
    rows_read_ += found.size();
    ids.insert(found.begin(), found.end());
    return {};
}

Status AssetListings::read_ids(const StateSnapshot& state, const std::string& code,
                               std::set<std::string>& ids) {
    if (skips_journal_) {
        return read_filed(code, ids);
    }
    Status read = read_journal(state, code, ids);
    const Code why = read ? Code::kOk : read.error().code;
    if ((why == Code::kTimeout || why == Code::kHistoryPruned) && filed_.state() != nullptr) {
        skips_journal_ = why == Code::kTimeout;
        return read_filed(code, ids);
    }
    if (why == Code::kHistoryPruned && read_all_listings(code, ids)) {
        return {};
    }
    return read;
}

Result<std::vector<wire::ListingRecord>> AssetListings::of(const StateSnapshot& state,
                                                           const std::string& code) {
    std::vector<wire::ListingRecord> listings;
    if (contracts::load_asset(*state.view, code).stage() < wire::PROCESSED) {
        return listings;
    }
    std::set<std::string> ids;
    SANQUAN_TRY(read_ids(state, code, ids));
    for (const std::string& id : ids) {
        auto listing = contracts::load<wire::ListingRecord>(*state.view, keys::listing(id));
        if (listing && listing->terms().asset() == code) {
            listings.push_back(*std::move(listing));
        }
    }
    std::ranges::stable_sort(listings, std::greater(), &wire::ListingRecord::created_ms);
    return listings;
}

}  // namespace sanquan::node
