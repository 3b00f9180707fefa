// What the buyer of a whole asset gets, what stays on the asset, and what the sellers lose with it.
// TradeOwnership enforces these terms, and the gateway shows them to those who are about to sign.
#pragma once

#include <cstdint>
#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/operations_market.pb.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// What a TradeOwnership names.
struct SaleTerms {
    Bytes content;
    Bytes
        grants;  // changes with every grant, delivery, new content and new licence of a source, and as rights/grants/pledges.h says
};
// The asset must exist. With a `buyer`, the terms leave out what was pledged to that buyer alone.
SaleTerms sale_terms(const ReadView& view, const Chain& chain, const std::string& code,
                     const std::string& buyer = {});

// kSaleChanged. `changed` is the buyer's last_unseen_change.
Verdict check_as_signed(const ReadView& view, const Context& context,
                        const wire::TradeOwnership& sale, const wire::AssetRecord& asset,
                        TimeMs changed);

// The sellers hold few enough grants for one sale to end them: kSellersHoldTooMany.
Verdict check_sellers_grants(const ReadView& view, const wire::TradeOwnership& sale,
                             const wire::AssetRecord& asset);

// Ends the sellers' grants on the asset, except licences that they ordered like any customer. Returns how many ended.
std::uint64_t end_sellers_grants(Overlay& overlay, const Context& context,
                                 const wire::TradeOwnership& sale, const wire::AssetRecord& asset);
// The same for one owner that has passed on its last share.
void end_own_grants(Overlay& overlay, const Context& context, const std::string& code,
                    const std::string& seller);

// kInsufficientFunds, without the balance: the seller and the broker read the receipt too.
Verdict require_buyers_funds(const ReadView& view, const Context& context, const std::string& buyer,
                             const wire::Money& price);

}  // namespace sanquan::contracts
