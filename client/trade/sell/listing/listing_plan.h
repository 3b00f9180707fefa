// The terms that a sale would list: those of its present listing, with the choices that count now.
#pragma once

#include <cstdint>

#include "client/trade/sell/listing/grant_plan.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// Whether the option counts now. What an earlier run chose must not undo what the seller has changed by other commands since.
bool is_chosen(const Sale& sale, const SaleOption& option);

// In basis points: what the fee and the tax leave.
std::uint32_t co_owners_share(const SaleTerms& terms);
// A lower price, or another fee or tax, changes what the co-owners agreed to.
bool needs_co_owners_again(const Sale& sale);

// A trial costs nothing unless it has a price.
bool is_free_trial(const Sale& sale);

// The listing as far as it is known yet: the present one with this run's changes, or a new one.
Result<wire::CreateListing> planned_listing(const Session& session, const Sale& sale);
bool will_replace_listing(const Session& session, const Sale& sale);

// The end of a new listing whose licences run for `term_ms`. A replacement keeps the present end, if the grant allows and
// the run does not extend it.
std::uint64_t planned_offer_end_ms(const Sale& sale, std::uint64_t term_ms);

}  // namespace sanquan::trade
