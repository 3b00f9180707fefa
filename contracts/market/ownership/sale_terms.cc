#include "contracts/market/ownership/sale_terms.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/money/balances.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/pledges.h"
#include "ledger/crypto/digest.h"

namespace sanquan::contracts {
namespace {

// A transaction does not say when it was signed, so the first moment at which it was admissible stands in.
TimeMs earliest_signature(const ReadView& view, const Context& context) {
    if (context.drafted.value != 0) {
        return context.drafted;
    }
    const std::uint64_t until = context.valid_until.value;
    if (until == 0) {
        return TimeMs{context.time.value + 1};
    }
    return TimeMs{until - std::min(until, parameter(view, context, Parameter::kValidityWindowMs))};
}

// BOUND: stops once there are more than one holder can have, because a sale has the weight of one operation.
std::vector<std::string> grants_of_sellers(const ReadView& view, const wire::TradeOwnership& sale,
                                           const wire::AssetRecord& asset) {
    std::vector<std::string> ids;
    if (!exists<tables::Grants>(view, sale.asset())) {
        return ids;
    }
    for (const wire::OwnershipShare& owner : asset.owners()) {
        if (owner.organisation() == sale.buyer() || ids.size() > limits::kHolderGrantsMax) {
            continue;
        }
        if (const auto held = peek<tables::Right>(view, sale.asset(), owner.organisation())) {
            ids.insert(ids.end(), held->grants().begin(), held->grants().end());
        }
    }
    return ids;
}

std::uint64_t end_unordered(Overlay& overlay, const Context& context,
                            const std::vector<std::string>& ids) {
    std::uint64_t ended = 0;
    for (const std::string& id : ids) {
        const wire::GrantRecord term = *peek_term(overlay, id);
        if (term.revoked_ms() == 0 && term.order().empty() &&
            context.time.value < term.valid_until_ms()) {
            auto grant = load_existing<wire::GrantRecord>(overlay, keys::grant(id));
            grant.set_revoked_ms(context.time.value);
            grant.set_revoked_by(grant.holder());
            store(overlay, keys::grant(id), grant);
            ++ended;
        }
    }
    return ended;
}

}  // namespace

SaleTerms sale_terms(const ReadView& view, const Chain& chain, const std::string& code,
                     const std::string& buyer) {
    const auto revision = peek<tables::GrantRevision>(view, code);
    const wire::AssetRecord asset = load_asset(view, code);
    const Bytes& content = asset.content();
    const Bytes state = keys::join({"sale", code, to_hex(content),
                                    std::to_string(revision ? revision->number() : 0),
                                    view.get(keys::grants(code)).value_or(Bytes())});
    // Empty until the postconditions on ownership have written, so a draft that was signed before the upgrade stays good.
    const Bytes sources = state_of_sources(view, code, asset, buyer);
    return {content, Bytes(hash(chain.content_hash(), {state + sources}).view())};
}

Verdict check_as_signed(const ReadView& view, const Context& context,
                        const wire::TradeOwnership& sale, const wire::AssetRecord& asset,
                        TimeMs changed) {
    std::vector<Fact> facts;
    if (!sale.content().empty() && sale.content() != asset.content()) {
        facts = {hex_fact("content", sale.content())};
    } else if (!sale.grants().empty()) {
        // Somebody who buys a product and then its source knows of the pledge that it has just received.
        if (sale.grants() != sale_terms(view, context.chain, sale.asset()).grants &&
            sale.grants() != sale_terms(view, context.chain, sale.asset(), sale.buyer()).grants) {
            facts = {hex_fact("grants", sale.grants())};
        }
    } else if (changed.value != 0) {
        if (const TimeMs earliest = earliest_signature(view, context); changed >= earliest) {
            facts = {fact("changed", changed), fact("signed_at_earliest", earliest)};
        }
    }
    if (facts.empty()) {
        return kPass;
    }
    const SaleTerms now = sale_terms(view, context.chain, sale.asset());
    return refuse(Code::kSaleChanged, std::move(facts),
                  {hex_fact("content", now.content), hex_fact("grants", now.grants)});
}

Verdict check_sellers_grants(const ReadView& view, const wire::TradeOwnership& sale,
                             const wire::AssetRecord& asset) {
    if (asset.owners_size() == 1 ||
        grants_of_sellers(view, sale, asset).size() <= limits::kHolderGrantsMax) {
        return kPass;
    }
    return refuse(Code::kSellersHoldTooMany, {fact("asset", sale.asset())},
                  {fact("grants_at_most", std::uint64_t{limits::kHolderGrantsMax})});
}

std::uint64_t end_sellers_grants(Overlay& overlay, const Context& context,
                                 const wire::TradeOwnership& sale, const wire::AssetRecord& asset) {
    return end_unordered(overlay, context, grants_of_sellers(overlay, sale, asset));
}

void end_own_grants(Overlay& overlay, const Context& context, const std::string& code,
                    const std::string& seller) {
    if (const auto held = peek<tables::Right>(overlay, code, seller)) {
        end_unordered(overlay, context, {held->grants().begin(), held->grants().end()});
    }
}

Verdict require_buyers_funds(const ReadView& view, const Context& context, const std::string& buyer,
                             const wire::Money& price) {
    Verdict verdict = require_funds(view, buyer, price);
    if (verdict.refused() && context.has(Change::kSaleHidesBalance)) {
        std::erase_if(verdict.refusal().facts,
                      [](const Fact& one) { return one.name == "balance"; });
    }
    return verdict;
}

}  // namespace sanquan::contracts
