#include "node/index/interests.h"

#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/money/deposit_records.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/split_keys.h"
#include "ledger/model/state_keys.h"
#include "node/index/index_keys.h"
#include "node/index/state_range.h"
#include "node/reports/deals/deals.h"

namespace sanquan::node {
namespace {

// BOUND: each costs a look-up for every page. With more, reading the page's blocks is cheaper.
constexpr std::size_t kInterestsMax = 5'000;
constexpr std::size_t kRecordsPerRecovery = 1'024;
constexpr std::string_view kRecoveredAssets = "asset/";
constexpr std::string_view kRecoveredOrders = "order/";

void interests_in_asset(const ReadView& state, const std::string& code,
                        const InterestVisitor& visit) {
    const auto asset = contracts::peek<wire::AssetRecord>(state, keys::asset(code));
    if (!asset) {
        return;
    }
    visit(index_keys::kOwned, asset->responsible_officer(), code);
    for (const auto& owner : asset->owners()) {
        visit(index_keys::kOwned, owner.organisation(), code);
    }
    if (const auto made = contracts::peek<wire::DerivationRecord>(state, keys::derivation(code))) {
        for (const auto& input : made->inputs()) {
            visit(index_keys::kProduct, input.asset(), code);
            if (const auto sector = sector_of(input.asset()); sector != sector_of(code)) {
                visit(index_keys::kProduct, sector, code);
            }
        }
    }
}

// The rows of an order name its three parties, but not its further payees.
void interests_in_order(const ReadView& state, const wire::OrderRecord& order,
                        const InterestVisitor& visit) {
    using contracts::peek;
    const auto add = [&](const auto& payees) {
        for (const auto& payee : payees) {
            const std::string& party = payee.organisation();
            if (party != order.seller() && party != order.buyer() && party != order.exchange()) {
                visit(index_keys::kPaying, party, order.asset());
            }
        }
    };
    add(order.paid());
    if (const auto deposit = contracts::find_deposit(state, order.id())) {
        add(deposit->paid());
    }
    if (const auto split = peek<wire::Split>(state, keys::listing_split(order.listing()))) {
        add(split->shares());
    } else if (const auto listing =
                   peek<wire::ListingRecord>(state, keys::listing(order.listing()))) {
        add(listing->terms().split());
    } else if (const auto sale =
                   peek<wire::OwnershipOrderRecord>(state, keys::order_sale(order.id()))) {
        add(sale->split().shares());
    }
}

void interests_in_step(const ReadView& state, const journal::Row& row, const std::string& deal,
                       const InterestVisitor& visit) {
    const auto add_unnamed = [&](const std::string& party) {
        if (!row.names(party) && !row.asset.empty()) {
            visit(index_keys::kPaying, party, row.asset);
        }
    };
    for (const journal::Movement& moved : row.movements) {
        add_unnamed(moved.party);
    }
    if (const auto order = contracts::peek<wire::OrderRecord>(state, keys::order(deal))) {
        interests_in_order(state, *order, visit);
        for (const std::string* party : {&order->seller(), &order->buyer(), &order->exchange()}) {
            add_unnamed(*party);
        }
    }
}

Status append_interests(const IndexStore& store, const Bytes& term,
                        std::vector<std::string>& assets) {
    SANQUAN_TRY_ASSIGN(const auto found, store.scan({term, {}, kInterestsMax + 1}));
    for (const auto& [key, value] : found) {
        assets.push_back(key.substr(term.size()));
    }
    return {};
}

}  // namespace

void each_interest(const ReadView& state, const journal::Row& row, const InterestVisitor& visit) {
    using journal::Kind;
    if (row.kind == Kind::kRefusal || row.kind == Kind::kListing) {
        return;
    }
    if (row.kind == Kind::kSale || row.kind == Kind::kShares) {
        visit(index_keys::kOwned, row.buyer, row.asset);
    } else if (!row.asset.empty() && row.buyer.empty()) {
        interests_in_asset(state, row.asset, visit);
    }
    const std::string deal =
        row.kind == Kind::kOrder ? row.subject : deals::continued_deal(state, row);
    if (!deal.empty()) {
        interests_in_step(state, row, deal, visit);
    }
}

void begin_recovering_interests(KvBatch& batch) {
    batch.put(index_keys::kRecovered, kRecoveredAssets);
}

// What changes behind the cursor has a row, so the state may move on between the steps.
Result<bool> recover_interests(const LedgerService& ledger, IndexStore& store) {
    SANQUAN_TRY_ASSIGN(Bytes cursor, store.get(index_keys::kRecovered));
    if (cursor.empty()) {
        return false;
    }
    const bool reads_assets = cursor.starts_with(kRecoveredAssets);
    const StateRange range = read_range(ledger, reads_assets ? kRecoveredAssets : kRecoveredOrders,
                                        cursor, kRecordsPerRecovery);
    KvBatch batch;
    const InterestVisitor file = [&](char list, std::string_view name, std::string_view asset) {
        batch.put(index_keys::term(list, name).append(asset), "");
    };
    wire::OrderRecord order;
    for (const auto& [key, value] : range.records) {
        if (reads_assets) {
            interests_in_asset(*range.state.view, key.substr(kRecoveredAssets.size()), file);
        } else if (order.ParseFromString(value)) {
            interests_in_order(*range.state.view, order, file);
        }
        cursor = key;
    }
    if (range.records.size() < kRecordsPerRecovery) {
        cursor = reads_assets ? kRecoveredOrders : "";
    }
    batch.put(index_keys::kRecovered, cursor);
    SANQUAN_TRY(store.write(batch));
    return !cursor.empty();
}

Result<Interests> load_interests(const IndexStore& store, const std::string& party,
                                 const IsOwnAsset& is_own, const std::set<std::string>& sectors) {
    using index_keys::term;
    SANQUAN_TRY_ASSIGN(const Bytes recovered, store.get(index_keys::kRecovered));
    std::vector<std::string> paying;
    std::vector<std::string> family;
    SANQUAN_TRY(append_interests(store, term(index_keys::kPaying, party), paying));
    SANQUAN_TRY(append_interests(store, term(index_keys::kOwned, party), family));
    if (!recovered.empty() || paying.size() > kInterestsMax || family.size() > kInterestsMax) {
        return Interests();
    }
    std::erase_if(family, [&](const std::string& asset) { return !is_own(asset); });
    for (const std::string& sector : sectors) {
        SANQUAN_TRY(append_interests(store, term(index_keys::kProduct, sector), family));
    }
    std::set<std::string> assets;
    for (std::size_t next = 0; next < family.size(); ++next) {
        if (assets.insert(family[next]).second) {
            SANQUAN_TRY(append_interests(store, term(index_keys::kProduct, family[next]), family));
        }
        if (assets.size() > kInterestsMax) {
            return Interests();
        }
    }
    assets.insert(paying.begin(), paying.end());
    return Interests(std::move(assets));
}

}  // namespace sanquan::node
