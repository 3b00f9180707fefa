// Approval clocks: when an office is overdue, and who may then decide in its place. Called by contracts and reports.
//
// The code list "stand-in" has one entry, MATTER.OFFICE, for each escalation. A vote cannot add one.
//
// Example: asset.review_periods is 15 working days. If a review is requested on Monday 1 March and
// no holiday follows, the stand-in may decide from 00:00 on 23 March.
#pragma once

#include <optional>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether the list names an office of the sender for `matter`, and the review period since `asked` is over.
bool stands_in(const ReadView& view, const Context& context, std::string_view matter, TimeMs asked,
               std::string_view sector = {});

// Since when an asset has waited for its secrecy or security review. Empty when no clock runs: outside the policy set,
// before the asset needs the review, and after a negative verdict.
std::optional<TimeMs> review_asked(const ReadView& view, const Context& context,
                                   std::string_view code, const wire::AssetRecord& asset,
                                   wire::ReviewKind kind);

// Whether the sender may give that review because it is overdue.
bool replaces_silent_reviewer(const ReadView& view, const Context& context, std::string_view code,
                              const wire::AssetRecord& asset, wire::ReviewKind kind);

// Whether the sender may approve a listing because its exchange is overdue. Only under the policy set.
bool replaces_silent_exchange(const ReadView& view, const Context& context,
                              const wire::ListingRecord& listing);

}  // namespace sanquan::contracts
