// Divides and pays a price directly, without escrow. That is the fee for one use of a licence, or
// the price of a product that is sold whole. A use can have several sellers: each is paid `price`,
// which split.h then divides. Pure.
//
// Example: a use costs 15 fen, and its only seller owes the owner a royalty of 25%. The owner's
// 3.75 fen are rounded up to 4, and the seller gets 11.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "contracts/rights/revenue/revenue_terms.h"
#include "contracts/rights/revenue/split.h"
#include "ledger/base/amount.h"

namespace sanquan::contracts {

struct Payout {
    std::string asset;
    std::string grant;                  // the owners' grant that the sellers act under, if any
    std::set<std::string> sellers;      // the empty id stands for the asset's owners together
    wire::Money price;                  // of each seller
    std::set<std::string> former = {};  // sellers whose part goes to the owners (former_owners.h)
    std::string order = {};             // that bought the licence, if any
    std::uint64_t turn = 0;             // counts the licence's uses
};

// What one of the sellers earns.
Earning earning_of(const ReadView& view, const Payout& payout, const std::string& seller);

// kBelowLeastPrice, kSharesExceedPrice, kShareRoundedAway, and kNoOwnerShare for too many owners.
Verdict check_payout(const Payout& payout, const Context& context, const ReadView& view);

// What each payee gets, for a payout that check_payout has passed.
PayoutParts payout_parts(const Payout& payout, const Context& context, const ReadView& view);

// Credits everybody, and returns one fact per payee. The caller debits the payer.
std::vector<Fact> make_payout(const Payout& payout, const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
