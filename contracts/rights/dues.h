// What each owner is owed of a price: the share in its grant times its ownership, whatever else a
// product contains. Listings, paid uses and sales of products all ask here. Pure.
//
// Stated shares add up, but of an owner's single shares (single_share.h) only the highest counts.
// The default share counts once per owner, and whoever owns at least as much of
// the product has traded it for that, unless it was outvoted there.
// Grants of rules version 1 divide one default share among them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "contracts/money/portions.h"
#include "contracts/rights/revenue_terms.h"
#include "contracts/rights/shares.h"

namespace sanquan::contracts {

// Basis points by owner.
using Dues = std::map<std::string, std::uint64_t>;

// The ledger pays dues rounded up. It accepts a listing that rounds them down, as older programs do.
enum class DuesRounded : std::uint8_t { kDown, kUp };

// The dues of everybody except `seller`, who is empty when the owners of `asset` sell.
Dues dues_of(const ReadView& view, const Context& context, const wire::AssetRecord& asset,
             const std::vector<Stake>& stakes, const std::string& seller,
             DuesRounded rounded = DuesRounded::kDown);

std::uint64_t total_of(const Dues& dues);

// Passes when the shares give each owner its due, and co-owners the same rate: kOwnerShareTooLow.
Verdict require_dues_met(const Shares& shares, Dues dues, const std::vector<Stake>& stakes,
                         const std::string& seller);

// kSharesExceedPrice.
Verdict require_payable(const Dues& dues);

// The split of a payment that has no listing. Payable dues rise in proportion until they reach the
// network's least share, and `seller` gets the rest.
std::vector<Portion> portions_of(const ReadView& view, const Context& context, const Dues& dues,
                                 const std::string& seller);

}  // namespace sanquan::contracts
