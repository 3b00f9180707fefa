// One split. Every payment is divided here: for a licence, a package, a call, a use, a share of revenue or an asset. Pure.
//
// 1. Tax and fees are those of the listing or the sale.
// 2. Each owner of the asset and of its sources gets at least its part of the share in its grant (dues.h).
// 3. An owner who was outvoted gets as much for each share as the majority pays itself (minority.h).
// 4. The seller gets the rest, and bears the rounding.
//
// The split is fixed when the buyer's money is set aside, so nobody gains by choosing the moment of a payment.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/revenue_terms.h"
#include "contracts/rights/shares.h"
#include "ledger/base/amount.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Who earns a payment, and under which terms.
struct Earning {
    std::string asset;
    std::string grant = {};     // under which the seller acts; empty when it sells what it owns
    std::string seller = {};    // empty for the asset's owners together
    Shares written = Shares();  // the split of the listing, or the fees of the sale
    bool owners_charge_too = false;  // the same use pays the owners a fee of their own
};

// The written split while it is fair to today's owners. Otherwise its tax and fees stay, and the rest is divided anew.
wire::Split split_of(const ReadView& view, const Context& context, const Earning& earning);
// The same for a caller that has read the stakes.
wire::Split split_of(const ReadView& view, const Context& context, const Earning& earning,
                     const std::vector<Stake>& stakes);

// Passes when `price` can pay every owner: kSharesExceedPrice, kShareRoundedAway, and kNoOwnerShare for too many owners.
Verdict check_earning(const ReadView& view, const Context& context, const Earning& earning,
                      const std::vector<Stake>& stakes, Amount price);

// The earning of a seller that has sold the asset. The owners take its place, and pay only the tax and the exchange.
Earning passed_to_owners(const Earning& earning);

// One part for each share, in their order; they sum to `price`. Co-owners take turns at a minor unit that they cannot
// divide, if `turn` counts a series of payments from 1.
using Parts = std::vector<wire::SettlementPart>;
Parts divide(Amount price, const wire::Split& split, std::uint64_t turn = 0);

using PayoutParts = std::map<std::string, Amount>;
PayoutParts by_payee(const Parts& parts);

// Credits everybody, and returns one fact per payee. The caller debits the payer or its escrow.
std::vector<Fact> pay_parts(Overlay& overlay, const std::string& currency,
                            const PayoutParts& parts);

}  // namespace sanquan::contracts
