// Making grants: the checks and writes that GrantRight and a purchase share.
#pragma once

#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

struct GrantRequest {
    const wire::GrantRight& terms;
    const std::string& grantor;
    // Tells the grants of one operation apart, such as the two legs of an exchange.
    std::uint32_t ordinal = 0;
    // Whose settlement makes the grant, at any moment from now to the end of `terms`; empty when none does.
    // The market has judged the order.
    std::string_view order = {};
    TimeMs not_before = {};  // an exclusive renewal shuts nobody out until the running licence ends
};

// Shape alone: right, actions strictly ascending and of the right, term, constraints supported.
Verdict preflight_grant(const wire::GrantRight& terms, const Context& context);

// Whether `grantor` may grant this now: asset certified; holder registered; the grantor holds the
// live parent grant with authority to grant, or is an owner with the owners' majority in
// `context.signers`; scope, term, constraints, depth and sector within the parent's; no overlap
// with exclusive grants nor with what a delivery sells; franchise respected. Usage that is paid for is a trade: outside an order the
// asset must be tradable() for the purposes that the constraints name.
Verdict check_grant(const GrantRequest& request, const Context& context, const ReadView& view);

// kIdTaken: the next grant of this operation would have the id of another.
Verdict require_new_grant(const Context& context, const ReadView& view, std::uint32_t ordinal = 0);

// Writes what check_grant passed, now or when an order was delivered, and returns the grant's id.
std::string write_grant(const GrantRequest& request, const Context& context, Overlay& overlay);

// Passes unless a right that was given since the grant's revocation excludes it, or is excluded by it: kExclusiveClash.
Verdict check_place_still_free(const std::string& id, const Context& context, const ReadView& view);

// Undoes the grant's revocation.
void restore_grant(const std::string& id, const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
