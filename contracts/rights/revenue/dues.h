// Computes the royalty ("due") that each owner must get from a price, in basis points. Listings,
// paid uses and sales of products all use it. Pure.
//
// An owner's due is the royalty rate in the grant times its ownership of the granted asset. A
// product has several sources, whose dues combine as follows:
//
//  1. Rates that the grants state add up. Of an owner's single shares (single_share.h), only the
//     highest counts.
//  2. A grant that states no rate has the network's default rate. Default dues never add up: the
//     owner gets the highest one, or the sum from rule 1 if that is more.
//  3. A source's owner gets no default due if its share of the product itself is at least as large
//     as that due. It keeps the due if the product's other owners made the seller's grant without
//     it.
//  4. Grants from rules version 1 have no rate, and divide one default rate equally.
//
// Example: source X is granted at 30%, and belongs to A (60%) and B (40%). Source Y is granted at
// 20%, and belongs to A. For these sources, A is due 1,800 + 2,000 = 3,800 basis points, and B
// 1,200. If both grants had the default rate of 10%, A would be due 1,000 and B 400. Under rule 3,
// B would lose those 400 if it owned 4% of the product or more.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "contracts/money/portions.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "contracts/rights/revenue/shares.h"

namespace sanquan::contracts {

// Basis points by owner.
using Dues = std::map<std::string, std::uint64_t>;

// The ledger pays dues rounded up. It accepts a listing that rounds them down, as older programs do.
enum class DuesRounded : std::uint8_t { kDown, kUp };

// Returns the dues of everybody except `seller`, which is empty when the owners of `asset` sell it
// together.
Dues dues_of(const ReadView& view, const Context& context, const wire::AssetRecord& asset,
             const std::vector<RoyaltySource>& sources, const std::string& seller,
             DuesRounded rounded = DuesRounded::kDown);

std::uint64_t total_of(const Dues& dues);

// Passes when the shares give each owner its due, and co-owners the same rate: kOwnerShareTooLow.
Verdict require_dues_met(const Shares& shares, Dues dues, const std::vector<RoyaltySource>& sources,
                         const std::string& seller);

// Refuses with kSharesExceedPrice if the dues add up to more than the whole price.
Verdict require_payable(const Dues& dues);

// Returns the split of a payment that has no listing. The dues must have passed require_payable. If
// their sum is below the network's minimum share for owners, all rise in proportion until they
// reach it. `seller` gets the rest.
std::vector<Portion> portions_of(const ReadView& view, const Context& context, const Dues& dues,
                                 const std::string& seller);

}  // namespace sanquan::contracts
