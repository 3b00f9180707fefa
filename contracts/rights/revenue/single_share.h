// Marks grants with a "single share": a royalty that an owner gets only once, however many of its
// datasets a product uses. Pure.
//
// The owners ask for this in a statement. The mark is stored when the grant is made, so ending the
// statement changes no listing's royalties.
//
// Example: a product uses two datasets of one owner, granted at 20% and 30%. The owner is due 30%
// if both grants have the mark, and 50% otherwise.
#pragma once

#include <string>
#include <string_view>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// The id of that statement. It is empty if the grant's share counts for each source.
std::string single_share_basis(const ReadView& view, std::string_view holder,
                               std::string_view grant);
// The grant must exist.
bool is_single_share(const ReadView& view, std::string_view grant);

void mark_single_share(Overlay& overlay, std::string_view holder, std::string_view grant,
                       const std::string& statement);

}  // namespace sanquan::contracts
