#include "client/trade/publish/stock.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <system_error>
#include <utility>

#include "client/api/requests.h"
#include "client/lib/download_request.h"
#include "client/seller/apis/node_meter_ledger.h"
#include "client/seller/apis/served_apis.h"
#include "client/seller/sealed/order_key.h"
#include "client/seller/storage/samples.h"
#include "client/support/progress.h"
#include "client/trade/sell/sale_records.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::trade {
namespace {

using StockRows = std::vector<api::ServedAsset>;

// A delivery key may not read everything, and an older node lacks some lists. An outage must not pass for either.
template <typename Value>
Result<Value> empty_if_refused(Result<Value> answer) {
    const bool is_refused = !answer && info(answer.error().code).group != CodeGroup::kOperating &&
                            answer.error().code != Code::kRateLimited;
    return is_refused ? Result<Value>(Value()) : std::move(answer);
}

// Returns whether the asset's calls are sold.
Result<bool> add_stock_api(const SellerLedger& seller, const StockFile& asset,
                           const StockRows& listings, Stock& stock) {
    const Member& member = seller.ledger->member();
    StockApi api{asset.asset, asset.name, {}};
    std::map<std::string, std::string> methods;
    for (const auto& row : listings) {
        if (row.listed()) {
            continue;  // it offers a file
        }
        SANQUAN_TRY_ASSIGN(const auto answer,
                           empty_if_refused(api::get_listing(*seller.ledger, row.listing())));
        auto routes = answer.listing().calls().routes();
        for (const auto& route : routes) {
            methods[route.name()] = route.method();
        }
        if (api.routes.empty() || (!routes.empty() && answer.listing().effective_status() ==
                                                          word_of(api::ListingStatus::kListed))) {
            api.routes = std::move(routes);
        }
    }
    for (const auto& route : api.routes) {
        methods.erase(route.name());
    }
    const auto served = seller::load_api_text(seller.folder, asset.asset);
    for (const auto& [name, method] : methods) {
        if (!served || !served->routes.contains(name)) {
            stock.earlier_routes.insert({asset.asset, name, method});
        }
    }
    const bool is_served = seller::has_served_api(seller.folder, asset.asset);
    const bool is_api =
        !api.routes.empty() ||
        asset.content == to_hex(api_fingerprint(member.chain, member.id, asset.name));
    if (is_api && !is_served) {
        stock.lost_apis.push_back(std::move(api));
    }
    return is_api || is_served;
}

Status add_stock_editions(Ledger& ledger, const StockFile& asset, Stock& stock) {
    SANQUAN_TRY_ASSIGN(const auto editions,
                       empty_if_refused(load_every_edition(ledger, asset.asset, "")));
    bool names_content = asset.content.empty();
    for (const auto& edition : editions) {
        StockFile file = asset;
        file.content = edition.content();
        file.edition = edition.number();
        file.name = edition.name().empty() ? asset.name : edition.name();
        file.is_due = asset.is_due && edition.withdrawn_ms() == 0;
        file.is_copied = editions.size() > 1 || !edition.date().empty();
        names_content = names_content || file.content == asset.content;
        const std::string state = edition.state();
        if (!file.content.empty() && state != text(Code::kEditionStopped) &&
            state != text(Code::kContentWithdrawn)) {
            stock.files.push_back(std::move(file));
        }
    }
    if (!names_content) {
        stock.files.push_back(asset);
    }
    return {};
}

Status add_stock_asset(const SellerLedger& seller, const std::string& code,
                       const StockRows& listings, Stock& stock) {
    // SECURITY: the code comes from a node, and goes into file names.
    if (!seller::is_plain_code(code)) {
        return fail(Code::kBadAnswer, "an asset's code is malformed");
    }
    Ledger& ledger = *seller.ledger;
    const bool is_listed = std::ranges::any_of(listings, &api::ServedAsset::listed);
    SANQUAN_TRY_ASSIGN(const auto entry, empty_if_refused(api::get_asset(ledger, code)));
    const StockFile asset{
        .asset = code,
        .content = listings.empty() ? entry.asset().content() : listings.front().content(),
        .name = entry.dataset().dataset().identifier(),
        .is_due = is_listed || std::ranges::any_of(listings, &api::ServedAsset::sold),
        .is_personal = entry.asset().source_class() == api::SourceClass::kPersonalData};
    SANQUAN_TRY_ASSIGN(const bool is_api, add_stock_api(seller, asset, listings, stock));
    SANQUAN_TRY(is_api && !is_listed ? Status() : add_stock_editions(ledger, asset, stock));
    SANQUAN_TRY_ASSIGN(const auto sample,
                       empty_if_refused(api::GetAccess().sample(true).asset(code).get(ledger)));
    if (sample.allowed()) {
        stock.files.push_back({.asset = code,
                               .content = sample.fingerprint(),
                               .is_due = !listings.empty(),
                               .is_sample = true});
    }
    return {};
}

// The rows of the seller's listings, by asset. An asset that still waits for the offices has none.
Result<std::map<std::string, StockRows>> load_stock_assets(Ledger& ledger) {
    const std::string seller = client::encode_segment(ledger.member().id);
    SANQUAN_TRY_ASSIGN(const auto listings,
                       empty_if_refused(load_list(ledger, api::ListServedAssets(seller).limit(100),
                                                  &api::ServedAssetPage::assets, kEveryPage)));
    SANQUAN_TRY_ASSIGN(const auto owned,
                       load_list(ledger, api::ListAssets().limit(100).owner(seller),
                                 &api::AssetPage::assets, kEveryPage));
    std::map<std::string, StockRows> assets;
    for (const auto& row : listings) {
        assets[row.asset()].push_back(row);
    }
    for (const auto& row : owned) {
        if (!row.asset().content().empty() && !is_ended_asset(row.asset())) {
            assets.try_emplace(row.code());
        }
    }
    return assets;
}

Status add_open_business(const SellerLedger& seller, Stock& stock) {
    Ledger& ledger = *seller.ledger;
    SANQUAN_TRY_ASSIGN(const auto orders, load_list(ledger, api::ListOrders().status("FUNDED"),
                                                    &api::OrderPage::orders, kEveryPage));
    for (const auto& order : orders) {
        const std::string id = order.id();
        if (order.seller() != ledger.member().id || seller::load_order_key(seller.folder, id)) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const auto answer, api::get_order(ledger, id));
        if (answer.has_sealed()) {
            stock.keyless_orders.push_back(id);
        }
    }
    if (std::error_code absent;
        std::filesystem::exists(seller.folder / seller::kCallsFolder, absent)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto meters, load_list(ledger, api::ListMeters().limit(100),
                                                    &api::MeterPage::meters, kEveryPage));
    for (const auto& meter : meters) {
        if (meter.seller() == ledger.member().id &&
            meter.effective_status() != api::MeterEffectiveStatus::kClosed) {
            stock.uncounted_meters.push_back(meter.id());
        }
    }
    return {};
}

}  // namespace

Result<Stock> load_stock(const Session& session, const SellerLedger& seller) {
    Progress progress(session, session.say("Asking the ledger", "正在查询账本"));
    SANQUAN_TRY_ASSIGN(const auto assets, load_stock_assets(*seller.ledger));
    Stock stock;
    for (const auto& [code, listings] : assets) {
        SANQUAN_TRY(add_stock_asset(seller, code, listings, stock));
        progress.update(code);
    }
    SANQUAN_TRY(add_open_business(seller, stock));
    return stock;
}

}  // namespace sanquan::trade
