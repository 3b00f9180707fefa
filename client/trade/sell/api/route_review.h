// `sell --api` over public data: the statements by which the offices see the routes that they review.
#pragma once

#include <string>
#include <vector>

#include "client/trade/sell/moves.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

constexpr const char* kRoutesStep = "routes";

struct RouteForReview {
    wire::CallRoute offered;
    std::string target;
    std::string parameters;
    std::string answer = {};
};

// Reads the files of --example-answer. kBadRequest.
Status read_given_answers(const Session& session, Sale& sale);

// The routes that are new to the offices, or have changed.
std::vector<RouteForReview> routes_for_review(const SellingParty& party, const Sale& sale);

// States those, and takes back the unreviewed ones that are no longer offered.
void add_route_moves(const SellingParty& party, const Sale& sale, SaleMoves& moves);

bool awaits_route_review(const Sale& sale);

}  // namespace sanquan::trade
