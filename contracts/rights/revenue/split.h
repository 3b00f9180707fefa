// Divides a payment among tax, fees, owners and seller. Payments for licences, packages, calls,
// uses, revenue shares and assets all follow these rules. Pure.
//
//  1. The listing or the sale states the tax and the fees.
//  2. Each owner of the asset and of its sources gets at least its royalty (dues.h).
//  3. If a majority of co-owners pays itself, the others get the same rate (minority.h).
//  4. The seller gets the rest, and pays for rounding the owners' amounts up.
//
// The split is fixed when the buyer's money is set aside, so nobody gains by choosing the moment of
// a payment.
//
// Example: a listing gives 6% to tax, 4% to the exchange, 60% to the owner and 30% to the seller. A
// price of 1,001 fen pays them 60, 40, 601 and 300 fen.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "contracts/rights/revenue/shares.h"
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

// Returns `earning.written` if that still gives the present owners their dues. Otherwise the owners
// get their dues first, the written tax and fees come out of the remainder, and the seller gets the
// rest. Rule 3 applies in both cases.
wire::Split split_of(const ReadView& view, const Context& context, const Earning& earning);
// The same, for a caller that has already read the royalty sources.
wire::Split split_of(const ReadView& view, const Context& context, const Earning& earning,
                     const std::vector<RoyaltySource>& sources);

// Passes when `price` can pay every owner: kSharesExceedPrice, kShareRoundedAway, and kNoOwnerShare for too many owners.
Verdict check_earning(const ReadView& view, const Context& context, const Earning& earning,
                      const std::vector<RoyaltySource>& sources, Amount price);

// Redirects an earning to the asset's owners, after its seller has sold the asset. Of the written
// split, only the tax and the exchange's fee remain.
Earning passed_to_owners(const Earning& earning);

// `divide` returns one part for each share, in order, and the parts sum to `price`. A share of the
// owners together gives one part for each owner. If n co-owners divide less than n * n minor units,
// they take turns at being rounded up, provided that `turn` numbers a series of payments from 1.
using Parts = std::vector<wire::SettlementPart>;
Parts divide(Amount price, const wire::Split& split, std::uint64_t turn = 0);

using PayoutParts = std::map<std::string, Amount>;
PayoutParts by_payee(const Parts& parts);

// Credits everybody, and returns one fact per payee. The caller debits the payer or its escrow.
std::vector<Fact> pay_parts(Overlay& overlay, const std::string& currency,
                            const PayoutParts& parts);

}  // namespace sanquan::contracts
