// An office's revocation as a stop: who can appeal it, how long it stays open, and how a decision undoes it. Pure.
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

// The other parties keep what is left of their time to appeal.
void uphold_revocation(Overlay& overlay, const Stop& stop);

// Passes unless somebody else has taken the place meanwhile: kExclusiveClash, and the codes for granting a role.
Verdict check_reversal(const ReadView& view, const Context& context, const Stop& stop);

// Puts back what was revoked.
void reverse_revocation(Overlay& overlay, const Context& context, const Stop& stop);

}  // namespace sanquan::contracts
