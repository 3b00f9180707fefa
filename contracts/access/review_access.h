// The part of /v1/access that answers for a reviewing office (assets/open_reviews.h). Pure.
#pragma once

#include <optional>

#include "contracts/access/access.h"
#include "contracts/core/contract.h"

namespace sanquan::contracts {

// The sample or file that the question's key may have because its organisation reviews the asset, if there is one.
// The gate is not asked, because it demands the very reviews that are open.
std::optional<Access> access_for_review(const ReadView& view, const Context& now,
                                        const AccessQuestion& question);

}  // namespace sanquan::contracts
