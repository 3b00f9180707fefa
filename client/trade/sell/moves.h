// What the party can sign now for one sale.
//
// SECURITY: the node only names the steps. Every operation is built here, from the user's own choices.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// They take effect together.
struct SaleMoves {
    std::vector<std::string> steps;
    std::vector<wire::Operation> operations;
    std::set<std::string> co_owners;   // they must sign too
    std::string changed_listing = {};  // an existing one that they withdraw, or offer sealed
    std::optional<SaleConflict> conflict = {};  // instead of operations
};

struct SaleTurn {
    Sale* sale;
    SaleMoves moves;
};

wire::Operation& add_move(SaleMoves& moves, const std::string& step);

// Empty while others must act. kBadRequest for a choice that is still missing.
Result<SaleMoves> next_moves(const Session& session, const SellingParty& party, const Sale& sale);

}  // namespace sanquan::trade
