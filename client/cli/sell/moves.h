// What the party can sign now for one sale.
//
// SECURITY: the node only names the steps. Every operation is built here, from the user's own choices.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/cli/sell/sale.h"

namespace sanquan::cli {

// They take effect together.
struct SaleMoves {
    std::vector<std::string> steps;
    std::vector<wire::Operation> operations;
    std::set<std::string> co_owners;  // they must sign too
};

// Basis points by organisation.
using OwnerShares = std::map<std::string, std::uint64_t>;
// Those that the user named, and those that the ledger names once the file is registered.
OwnerShares named_owners(const Sale& sale);
OwnerShares owners_of(const Sale& sale);

std::uint64_t way_time_ms(const Sale& sale);

// The grant whose least price and share bind an operator or protect co-owners; empty if there is none.
std::string binding_grant(const SellingParty& party, const Sale& sale);

// Whether the ledger would refuse one of its steps even after the earlier ones.
bool is_blocked(const Sale& sale);

// Empty while others must act. kSaleEnded, and kBadRequest for a choice that is still missing.
Result<SaleMoves> next_moves(const Context& context, const SellingParty& party, const Sale& sale);

// The listing as far as it is known yet: the present one with this run's changes, or a new one.
Result<wire::CreateListing> planned_listing(const Context& context, const Sale& sale);

}  // namespace sanquan::cli
