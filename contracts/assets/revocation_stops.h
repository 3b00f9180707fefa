// Handles appeals against an office's revocation of a grant, an agreement, a listing or a role. A
// bank's correction of a balance is appealed in the same way. These functions say who may appeal
// and when the revocation becomes final, and undo it if the appeal succeeds. Pure.
//
// Example: an agreement that runs until day 100 is revoked on day 40 and restored on day 55. It
// regains those 15 days, and now runs until day 115.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "contracts/assets/named_stops.h"

namespace sanquan::contracts {

Bytes revocation_case_key(ByteView subject);

// `name` is the key of what was revoked. That of a grant may be followed by a product that rests on it.
std::optional<Stop> find_revocation_stop(const ReadView& view, const Context& context,
                                         std::string_view name);

// The revoked grants on which the product rests.
std::set<std::string> revoked_source_grants(const ReadView& view, std::string_view product);

// Whether the organisation held, gave or owns what was revoked, holds a right that rests on it, or owns the stop's heir.
bool is_party_to_revocation(const ReadView& view, const Stop& stop,
                            const std::string& organisation);

// An appeal keeps the revocation open for `stop.upheld_ms_max` beyond the time to appeal.
void await_revocation_decision(Overlay& overlay, const Context& context, const Stop& stop);

// Records that an appeal failed. Other parties can still appeal until the original deadline.
void uphold_revocation(Overlay& overlay, const Stop& stop);

// Checks that the revocation can be undone, since a conflicting right or role may have been granted
// meanwhile: kExclusiveClash, and the codes for granting a role.
Verdict check_reversal(const ReadView& view, const Context& context, const Stop& stop);

// Puts back what was revoked.
void reverse_revocation(Overlay& overlay, const Context& context, const Stop& stop);

}  // namespace sanquan::contracts
