#include "node/gateway/views/market/sale_view.h"

#include <algorithm>
#include <cstdint>
#include <set>

#include "contracts/access/access.h"
#include "contracts/core/records.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/market/ownership/sale_terms.h"
#include "contracts/market/ownership/seller_powers.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/revision.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/model/ownership_keys.h"
#include "node/gateway/views/market/sale_burdens.h"

namespace sanquan::node {
namespace {

boost::json::object burdens_json(const ReadView& view, const std::string& code, TimeMs now) {
    const auto index = contracts::load<wire::GrantIndexRecord>(view, keys::grants(code))
                           .value_or(wire::GrantIndexRecord());
    // BOUND: older pages are not read. The index's own dates, which count revoked grants too, stand in for them.
    std::uint64_t operation = index.full_pages() > 0 ? index.operation_until_ms() : 0;
    std::uint64_t usage = index.full_pages() > 0 ? index.usage_until_ms() : 0;
    std::uint64_t exclusive = 0;
    for (const std::string& id : index.grants()) {
        std::uint64_t& until =
            contracts::peek_term(view, id)->right() == wire::USAGE ? usage : operation;
        until = std::max(until, contracts::effective_term(view, id).until);
    }
    for (const std::string& id : index.exclusive()) {
        exclusive = std::max(exclusive, contracts::effective_term(view, id).until);
    }
    const auto if_ahead = [&](std::uint64_t until) {
        return std::to_string(until > now.value ? until : 0);
    };
    return {{"operation_until_ms", if_ahead(operation)},
            {"usage_until_ms", if_ahead(usage)},
            {"exclusive_until_ms", if_ahead(exclusive)},
            {"sold_until_ms", if_ahead(index.sold_until_ms())},
            {"open_deliveries", index.open_deliveries() > 0},
            {"open_exclusive_deliveries", index.open_exclusive_deliveries() > 0}};
}

// Ends in `sold` what ends with the sale, and returns how many grants those are.
std::uint64_t end_with_sale(Overlay& sold, const contracts::Context& context,
                            const std::string& code, const wire::AssetRecord& asset,
                            const SharesOnSale& shares) {
    if (!context.has(contracts::Change::kSellerKeepsNothing)) {
        return 0;
    }
    const std::uint32_t held = contracts::share_of(asset, shares.seller);
    if (!shares.seller.empty() && shares.basis_points < held) {
        const bool gives_up = context.has(contracts::Change::kSaleShowsBurdens) &&
                              contracts::gives_up_rights(
                                  sold, context,
                                  {held, held - shares.basis_points,
                                   contracts::share_of(asset, shares.buyer) + shares.basis_points});
        return gives_up ? contracts::end_sellers_powers(sold, context, code, shares.seller).size()
                        : 0;
    }
    wire::TradeOwnership sale;
    sale.set_asset(code);
    sale.set_buyer(shares.buyer);
    wire::AssetRecord leaving = asset;
    if (!shares.seller.empty()) {
        leaving.clear_owners();
        leaving.add_owners()->set_organisation(shares.seller);
    }
    return contracts::end_sellers_grants(sold, context, sale, leaving);
}

std::set<std::string> sellers_of(const wire::AssetRecord& asset, const SharesOnSale& shares) {
    std::set<std::string> sellers;
    for (const wire::OwnershipShare& owner : asset.owners()) {
        if (shares.seller.empty() ? owner.organisation() != shares.buyer
                                  : owner.organisation() == shares.seller) {
            sellers.insert(owner.organisation());
        }
    }
    return sellers;
}

bool former_owner_may_object(const ReadView& view, const std::string& code) {
    const auto separation = contracts::peek<wire::SeparationRecord>(view, keys::separation(code));
    return separation &&
           std::ranges::any_of(separation->former_owners(), [&](const std::string& owner) {
               return !contracts::exists(view, keys::objection(code, owner));
           });
}

}  // namespace

boost::json::object sale_json(const ReadView& view, const contracts::BlockContext& block,
                              const std::string& code, const wire::AssetRecord& asset,
                              const SharesOnSale& shares) {
    const std::string nobody;
    const std::set<std::string> sellers = sellers_of(asset, shares);
    const contracts::Context context{block.chain, block.height, block.time, {},
                                     0,           nobody,       sellers,    block.rules};
    Overlay sold(view);
    const std::uint64_t ending = end_with_sale(sold, context, code, asset, shares);
    const contracts::SaleTerms terms = contracts::sale_terms(view, block.chain, code);
    boost::json::object body = burdens_json(sold, code, block.time);
    body["code"] = code;
    body["content"] = to_hex(terms.content);
    body["grants"] = to_hex(terms.grants);
    body["grants_ending"] = std::to_string(ending);
    body["revised"] = contracts::last_unseen_change(view, context, code, asset, nobody).value != 0;
    body["binding"] = block.has(contracts::Change::kSaleAsSigned);
    body["carries_data"] = false;
    wire::CreateListing offered;
    offered.set_asset(code);
    const bool has_content =
        block.has(contracts::Change::kAssetsSoldByOrder) && !asset.content().empty();
    body["delivery_possible"] =
        has_content &&
        contracts::decide_listed_file(view, block, offered) != Code::kAccessRawPublicData;
    body["reserved"] = has_content && contracts::reserving_order(view, asset) != nullptr;
    body["former_owner_may_object"] = former_owner_may_object(view, code);
    body["shares_content"] = !contracts::copies_of(view, code).empty();
    if (block.has(contracts::Change::kSubscribersFollowSeries) &&
        contracts::is_live_data(view, code)) {
        body["subscribers_follow"] = true;
    }
    add_remaining_rights(sold, context, code, body);
    add_owners_rights(view, context, code, body);
    add_sources(view, context, code, body);
    return body;
}

}  // namespace sanquan::node
