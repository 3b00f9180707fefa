// Pays a price that has no listing to its sellers and owners: a use, or a product sold whole. Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "contracts/rights/revenue_terms.h"
#include "ledger/base/amount.h"

namespace sanquan::contracts {

struct Payout {
    std::string asset;
    std::string grant;                  // the owners' grant that the sellers act under, if any
    std::set<std::string> sellers;      // the empty id stands for the asset's owners together
    wire::Money price;                  // of each seller
    std::set<std::string> former = {};  // sellers whose part goes to the owners (former_owners.h)
};

// kBelowLeastPrice, kSharesExceedPrice, kShareRoundedAway, and kNoOwnerShare for too many owners.
Verdict check_payout(const Payout& payout, const Context& context, const ReadView& view);

// What each payee gets, for a payout that check_payout has passed.
using PayoutParts = std::map<std::string, Amount>;
PayoutParts payout_parts(const Payout& payout, const Context& context, const ReadView& view);

// Credits everybody, and returns one fact per payee. The caller debits the payer.
std::vector<Fact> make_payout(const Payout& payout, const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
