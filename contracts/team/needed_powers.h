// Buyers, sellers and offices share many operations. The side on which an organisation stands says which power its key needs,
// so that a purchaser cannot cancel a sale, nor an exchange's salesperson approve a listing. Pure.
#pragma once

#include "contracts/parties/powers.h"

namespace sanquan::contracts {

// Those of listed_powers() that serve `party` as a signer of the operation, or kAdminister if none does.
// A record that does not exist narrows nothing, because the contract refuses the operation anyway.
Powers needed_powers(const wire::Operation& operation, const std::string& party,
                     const std::string& sender, const ReadView& view, Height height);

}  // namespace sanquan::contracts
