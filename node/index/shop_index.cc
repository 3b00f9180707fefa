#include "node/index/shop_index.h"

#include <chrono>
#include <tuple>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/listings/plans.h"
#include "contracts/money/meter_records.h"
#include "contracts/odrl/odrl_usable.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"
#include "node/index/catalogue_entry.h"
#include "node/reports/provided.h"

namespace sanquan::node {
namespace {

ShopRow make_shop_row(const StateSnapshot& state, const wire::ListingRecord& listing,
                      FacetNumbers& facets) {
    const ReadView& view = *state.view;
    const wire::CreateListing& terms = listing.terms();
    const auto plan = contracts::plan_of(view, listing.id());
    const auto calls = contracts::find_call_offer(view, listing.id());
    wire::Money price = terms.price();
    if (!terms.has_price()) {
        price = calls ? calls->price()
                      : contracts::least_payment(terms.constraints()).value_or(wire::Money());
    }
    std::string frequency = calls ? "calls" : "once";
    if (plan->plan().subscription()) {
        const auto dataset =
            contracts::peek<wire::DatasetRecord>(view, keys::dataset(terms.asset()));
        frequency = contracts::or_blank(dataset)->dataset().accrual_periodicity();
    }
    return {.sector = listing.sector(),
            .created_ms = listing.created_ms(),
            .valid_until_ms = terms.valid_until_ms(),
            .publicity = reports::publicity_of(view, state.time, listing),
            .price = contracts::amount_of(price),
            .currency = price.currency(),
            .frequency = frequency.empty() ? "irregular" : frequency,
            .is_trial = plan->plan().trial(),
            .asset = facets.make_row(load_entry(view, terms.asset()))};
}

template <typename ByAsset, typename Visit>
void visit_among(const ByAsset& all, const std::optional<std::vector<std::string>>& among,
                 const Visit& visit) {
    if (!among) {
        for (const auto& [asset, value] : all) {
            visit(asset, value);
        }
        return;
    }
    for (const std::string& asset : *among) {
        if (const auto found = all.find(asset); found != all.end()) {
            visit(asset, found->second);
        }
    }
}

}  // namespace

ShopIndex::ShopIndex(const LedgerService& ledger)
    : ledger_(ledger),
      keys_(ledger,
            {.listed = {"listing/", keys::channel("")},
             .watched = {"listing/", "asset/", "dataset/", "dataset-details/", keys::channel(""),
                         keys::statements(reports::kPublicListingForm, "asset/"),
                         keys::statements(kProvisionForm, "asset/")},
             .read = std::bind_front(&ShopIndex::read, this),
             .clear = [this] {
                 sorted_.clear();
                 rows_.clear();
                 datasets_.clear();
                 facets_ = {};
             }}) {}

Status ShopIndex::walk(bool only_public, const Visitor& visit, bool with_datasets,
                       const std::optional<std::vector<std::string>>& among) {
    const std::lock_guard lock(mutex_);
    SANQUAN_TRY(catch_up());
    const StateSnapshot state = ledger_.state();
    const bool has_form = reports::has_public_listings(*state.view, state.height.next());
    visit_among(rows_, among, [&](const std::string& asset, const auto& listings) {
        for (const auto& [id, row] : listings) {
            if (state.time.value < row.valid_until_ms &&
                (!only_public || row.publicity.is_public(has_form, state.time))) {
                visit(asset, id, row);
            }
        }
    });
    if (with_datasets) {
        visit_among(datasets_, among, [&](const std::string& asset, const ShopRow& row) {
            visit(asset, asset, row);
        });
    }
    return {};
}

Status ShopIndex::with_sorted(bool only_public,
                              const std::function<void(const SortedOffers&)>& use) {
    const std::lock_guard lock(mutex_);
    SANQUAN_TRY(catch_up());
    use(sorted(only_public));
    return {};
}

Result<SearchResult> ShopIndex::find_assets(bool only_public, const SearchQuestion& question) {
    const std::lock_guard lock(mutex_);
    SANQUAN_TRY(catch_up());
    return sorted(only_public).find_assets(question, facets_);
}

Follower::Clock::duration ShopIndex::take_turn() {
    const std::unique_lock lock(mutex_, std::try_to_lock);
    if (lock && last_asked_ && Follower::Clock::now() < *last_asked_ + std::chrono::hours(1)) {
        std::ignore = keys_.catch_up();  // the next turn or question continues
    }
    return std::chrono::seconds(1);
}

SortedOffers& ShopIndex::sorted(bool only_public) {
    const StateSnapshot state = ledger_.state();
    const bool has_form = reports::has_public_listings(*state.view, state.height.next());
    if (std::exchange(has_form_, has_form) != has_form) {
        sorted_.clear();
    }
    const auto [known, is_new] = sorted_.try_emplace(only_public, only_public, has_form);
    SortedOffers& offers = known->second;
    if (is_new) {
        for (const auto& asset : rows_) {
            for (const ShopEntry& listing : asset.second) {
                offers.add(listing);
            }
        }
        for (const ShopEntry& dataset : datasets_) {
            offers.add(dataset);
        }
    }
    offers.expire(state.time);
    return offers;
}

Status ShopIndex::catch_up() {
    last_asked_ = Follower::Clock::now();
    if (!keys_.catch_up()) {
        return fail(Code::kTimeout, "the node is reading the listings; ask again shortly");
    }
    return {};
}

void ShopIndex::insert(Rows& rows, const std::string& id, ShopRow row) {
    const ShopEntry& offer = *rows.emplace(id, std::move(row)).first;
    for (auto& audience : sorted_) {
        audience.second.add(offer);
    }
}

void ShopIndex::erase(Rows& rows, const std::string& id) {
    if (const auto offer = rows.find(id); offer != rows.end()) {
        for (auto& audience : sorted_) {
            audience.second.remove(*offer);
        }
        rows.erase(offer);
    }
}

void ShopIndex::read(const StateSnapshot& state, const Bytes& key, const Bytes& value) {
    if (key.starts_with("listing/")) {
        put(state, value);
        return;
    }
    const std::string asset = key.substr(key.rfind('/') + 1);
    read_again(state, asset);
    put_dataset(state, asset);
}

void ShopIndex::put_dataset(const StateSnapshot& state, const std::string& asset) {
    const ReadView& view = *state.view;
    erase(datasets_, asset);
    if (!contracts::exists(view, keys::channel(asset))) {
        return;
    }
    const auto block = contracts::block_on(view, ledger_.chain(), state.height.next(), state.time);
    const auto provision = reports::provision_of(view, contracts::question_context(block), asset);
    if (provision && reports::is_in_shop(*provision)) {
        const auto entry = contracts::peek<wire::DatasetRecord>(view, keys::dataset(asset));
        ShopRow row;
        row.sector = sector_of(asset);
        row.created_ms = provision->made_ms;
        row.frequency = reports::provided_frequency(contracts::or_blank(entry)->dataset());
        row.way = provision->way;
        insert(datasets_, asset, std::move(row));
    }
}

void ShopIndex::put(const StateSnapshot& state, const Bytes& value) {
    wire::ListingRecord listing;
    if (!listing.ParseFromString(value)) {
        return;
    }
    auto& listings = rows_[listing.terms().asset()];
    erase(listings, listing.id());
    if (listing.status() == wire::LISTED && state.time.value < listing.terms().valid_until_ms()) {
        insert(listings, listing.id(), make_shop_row(state, listing, facets_));
    }
    if (listings.empty()) {
        rows_.erase(listing.terms().asset());
    }
}

void ShopIndex::read_again(const StateSnapshot& state, const std::string& asset) {
    if (auto known = rows_.extract(asset)) {
        while (!known.mapped().empty()) {
            const std::string id = known.mapped().begin()->first;
            erase(known.mapped(), id);
            put(state, state.view->get(keys::listing(id)).value_or(Bytes()));
        }
    }
}

}  // namespace sanquan::node
