#include "node/gateway/views/sale_view.h"

#include <algorithm>
#include <cstdint>
#include <set>

#include "contracts/core/records.h"
#include "contracts/market/sale_terms.h"
#include "contracts/rights/grant_chain.h"
#include "contracts/rights/revision.h"
#include "ledger/model/state_keys.h"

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
            contracts::load_term(view, id).right() == wire::USAGE ? usage : operation;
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

}  // namespace

boost::json::object sale_json(const ReadView& view, const contracts::BlockContext& block,
                              const std::string& code, const wire::AssetRecord& asset) {
    const std::string nobody;
    const std::set<std::string> no_signers;
    const contracts::Context context{block.chain, block.height, block.time, {},
                                     0,           nobody,       no_signers, block.rules};
    wire::TradeOwnership sale;
    sale.set_asset(code);
    Overlay sold(view);
    const std::uint64_t ending = block.has(contracts::Change::kSellerKeepsNothing)
                                     ? contracts::end_sellers_grants(sold, context, sale, asset)
                                     : 0;
    const contracts::SaleTerms terms = contracts::sale_terms(view, code);
    boost::json::object body = burdens_json(sold, code, block.time);
    body["code"] = code;
    body["content"] = to_hex(terms.content);
    body["grants"] = to_hex(terms.grants);
    body["grants_ending"] = std::to_string(ending);
    body["revised"] = contracts::last_unseen_change(view, context, code, asset, nobody).value != 0;
    body["binding"] = block.has(contracts::Change::kSaleAsSigned);
    return body;
}

}  // namespace sanquan::node
