// Grants whose share counts once for each owner, however many of its datasets a product uses. Pure.
//
// The owners ask for this in a statement. The mark is made with the grant, so ending the statement changes no listing's dues.
#pragma once

#include <string>
#include <string_view>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// The id of that statement. It is empty if the grant's share counts for each source.
std::string single_share_basis(const ReadView& view, std::string_view holder,
                               std::string_view grant);
// The grant exists.
bool is_single_share(const ReadView& view, std::string_view grant);

void mark_single_share(Overlay& overlay, std::string_view holder, std::string_view grant,
                       const std::string& statement);

}  // namespace sanquan::contracts
