#include "node/index/shop_index.h"

#include <set>
#include <string_view>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/listings/plans.h"
#include "contracts/money/meter_records.h"
#include "contracts/odrl/odrl_usable.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"
#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

// BOUND: for one question. With more writes than these in the log, it is cheaper to read the listings again.
constexpr std::size_t kShopListingsReadMax = 20'000;
constexpr std::size_t kShopWritesReadMax = 50'000;
constexpr std::size_t kShopListingsPerRange = 1'000;

void add_written(const StateWrites& writes, std::string_view prefix, std::set<std::string>& names) {
    for (auto write = writes.lower_bound(prefix);
         write != writes.end() && write->first.starts_with(prefix); ++write) {
        names.insert(write->first.substr(prefix.size()));
    }
}

ShopRow make_shop_row(const StateSnapshot& state, const wire::ListingRecord& listing) {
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
            .is_trial = plan->plan().trial()};
}

}  // namespace

Status ShopIndex::walk(bool only_public, const Visitor& visit) {
    const std::lock_guard lock(mutex_);
    // SECURITY: older rows would still count a listing that has just been hidden.
    if (!read_to_ && !follow_changes(ledger_.state().height)) {
        rows_.clear();
        read_to_ = Bytes();
    }
    if (read_to_ && !read_listings()) {
        return fail(Code::kTimeout, "the node is reading the listings; ask again shortly");
    }
    const StateSnapshot state = ledger_.state();
    const bool has_form = reports::has_public_listings(*state.view, state.height.next());
    for (const auto& [asset, listings] : rows_) {
        for (const auto& [id, row] : listings) {
            if (state.time.value < row.valid_until_ms &&
                (!only_public || row.publicity.is_public(has_form, state.time))) {
                visit(asset, id, row);
            }
        }
    }
    return {};
}

bool ShopIndex::follow_changes(Height head) {
    if (level_ >= head) {
        return true;
    }
    const Bytes statements = keys::statements(reports::kPublicListingForm, "asset/");
    std::set<std::string> listings;
    std::set<std::string> assets;
    std::size_t read = 0;
    Height reached = level_;
    const Status walked =
        ledger_.walk_changes(level_.next(), [&](Height height, const StateWrites& writes) {
            add_written(writes, "listing/", listings);
            add_written(writes, "asset/", assets);
            add_written(writes, "dataset/", assets);
            add_written(writes, statements, assets);
            read += writes.size() + 1;
            reached = height;
            return Result<bool>(height < head && read < kShopWritesReadMax);
        });
    if (!walked || reached < head) {
        return false;
    }
    const StateSnapshot state = ledger_.state();
    for (const std::string& id : listings) {
        put(state, state.view->get(keys::listing(id)).value_or(Bytes()));
    }
    for (const std::string& asset : assets) {
        read_again(state, asset);
    }
    level_ = reached;
    return true;
}

// What changes meanwhile is left to follow_changes, which starts at the height of the first range.
bool ShopIndex::read_listings() {
    const bool is_resumed = read_to_ != Bytes();
    for (std::size_t read = 0; read_to_ && read < kShopListingsReadMax;
         read += kShopListingsPerRange) {
        const StateRange range = read_range(ledger_, "listing/", *read_to_, kShopListingsPerRange);
        if (read_to_->empty()) {
            level_ = range.state.height;
        }
        for (const auto& record : range.records) {
            put(range.state, record.second);
        }
        read_to_ = range.records.size() < kShopListingsPerRange
                       ? std::nullopt
                       : std::optional(range.records.back().first);
    }
    return !read_to_ && (!is_resumed || follow_changes(ledger_.state().height));
}

void ShopIndex::put(const StateSnapshot& state, const Bytes& value) {
    wire::ListingRecord listing;
    if (!listing.ParseFromString(value)) {
        return;
    }
    auto& listings = rows_[listing.terms().asset()];
    listings.erase(listing.id());
    if (listing.status() == wire::LISTED && state.time.value < listing.terms().valid_until_ms()) {
        listings[listing.id()] = make_shop_row(state, listing);
    }
    if (listings.empty()) {
        rows_.erase(listing.terms().asset());
    }
}

void ShopIndex::read_again(const StateSnapshot& state, const std::string& asset) {
    if (auto known = rows_.extract(asset)) {
        for (const auto& listing : known.mapped()) {
            put(state, state.view->get(keys::listing(listing.first)).value_or(Bytes()));
        }
    }
}

}  // namespace sanquan::node
