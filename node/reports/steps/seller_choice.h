// Who would sell an asset, under which grant and by which listing, as far as the reader may know.
#pragma once

#include "node/reports/steps/simulation.h"

namespace sanquan::steps {

// Fills in the seller, its listings and the exchanges.
void choose_seller(const Simulation& simulation, Way& way);

// Passes when the grant lets its holder sell a licence of that term, once the asset is certified.
contracts::Verdict check_selling_grant(const Simulation& simulation, const std::string& grant,
                                       std::uint64_t term_ms);

// The seller's newest grant that passes; empty if there is none.
std::string find_selling_grant(const Simulation& simulation, const std::string& seller,
                               std::uint64_t term_ms);

// Whether `organisation` was given a right to operate the asset that has not ended.
bool operates(const ReadView& state, const contracts::Context& context, const std::string& asset,
              const std::string& organisation);

// The latest end of a grant that the owners give now, whatever the franchise.
std::uint64_t longest_grant_end(const ReadView& state, const contracts::Context& context,
                                const std::string& asset);

// The highest of the minimum prices that the owners have set; empty if there is none.
wire::Money minimum_price_of(const std::vector<contracts::RoyaltySource>& sources);

}  // namespace sanquan::steps
