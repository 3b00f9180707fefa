// ChangeListing: approval or refusal by the exchange, pause and resumption and delisting by the seller, revocation by an authority.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/policy/stand_ins.h"
#include "contracts/rights/as_seen.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/base/limits.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

struct ListingEdge {
    wire::ListingChange change;
    wire::ListingStatus from;
    wire::ListingStatus to;
};

// The life cycle of a listing; what is not here is refused.
constexpr ListingEdge kListingEdges[] = {
    {wire::APPROVE, wire::COMPLIANCE_CHECK, wire::LISTED},
    {wire::PAUSE, wire::LISTED, wire::PAUSED},
    {wire::UNPAUSE, wire::PAUSED, wire::LISTED},
    {wire::DELIST, wire::COMPLIANCE_CHECK, wire::DELISTED},
    {wire::DELIST, wire::LISTED, wire::DELISTED},
    {wire::DELIST, wire::PAUSED, wire::DELISTED},
    {wire::REVOKE_LISTING, wire::COMPLIANCE_CHECK, wire::LISTING_REVOKED},
    {wire::REVOKE_LISTING, wire::LISTED, wire::LISTING_REVOKED},
    {wire::REVOKE_LISTING, wire::PAUSED, wire::LISTING_REVOKED},
    {wire::REVOKE_LISTING, wire::DELISTED, wire::LISTING_REVOKED},  // its orders go on until then
};

const ListingEdge* find_edge(wire::ListingChange change, wire::ListingStatus from) {
    for (const ListingEdge& edge : kListingEdges) {
        if (edge.change == change && edge.from == from) {
            return &edge;
        }
    }
    return nullptr;
}

bool checks_listing(const ReadView& view, const wire::ListingRecord& listing,
                    const Context& context) {
    const bool is_venue = context.sender == listing.terms().exchange() &&
                          holds_role(view, context, context.sender, wire::EXCHANGE);
    return is_venue || replaces_silent_exchange(view, context, listing);
}

bool refuses_listing(const ReadView& view, const wire::ListingRecord& listing,
                     wire::ListingChange change, const Context& context) {
    return context.has(Change::kListingsRefused) && change == wire::DELIST &&
           listing.status() == wire::COMPLIANCE_CHECK && context.sender != listing.seller() &&
           checks_listing(view, listing, context);
}

Verdict check_actor(const ReadView& view, const wire::ListingRecord& listing,
                    wire::ListingChange change, const Context& context) {
    if (change == wire::APPROVE) {
        return checks_listing(view, listing, context)
                   ? kPass
                   : refuse(Code::kNotTheExchange, {{"sender", context.sender}},
                            {{"sender", listing.terms().exchange()}});
    }
    if (change == wire::REVOKE_LISTING) {
        if (holds_role(view, context, context.sender, wire::INFORMATISATION_AUTHORITY)) {
            return kPass;
        }
        return authority_of_sector(view, context, context.sender, listing.sector());
    }
    return context.sender == listing.seller()
               ? kPass
               : refuse(Code::kNotTheSeller, {{"sender", context.sender}},
                        {{"sender", listing.seller()}});
}

}  // namespace

Verdict ChangeListingContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.change() == wire::REVOKE_LISTING) {
        return check_reason(operation.reason());
    }
    return check_optional_name("reason", operation.reason(), limits::kNameBytesMax);
}

Verdict ChangeListingContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& operation = stage.operation;
    const auto [listing, verdict] = find_listing(view, operation.listing());
    if (verdict.refused()) {
        return verdict;
    }
    SANQUAN_TRY_PASS(refuses_listing(view, listing, operation.change(), stage.context)
                         ? check_reason(operation.reason())
                         : check_actor(view, listing, operation.change(), stage.context));
    if (operation.change() != wire::REVOKE_LISTING) {
        SANQUAN_TRY_PASS(require_not_frozen(view, stage.context, keys::listing(listing.id())));
    }
    if (find_edge(operation.change(), listing.status()) == nullptr) {
        return refuse(Code::kListingStatus,
                      {{"listing.status", wire::ListingStatus_Name(listing.status())},
                       {"change", wire::ListingChange_Name(operation.change())}});
    }
    SANQUAN_TRY_PASS(
        require_as_seen(view, stage.context.chain, listing.terms().asset(), operation.seen()));
    if (operation.change() == wire::APPROVE || operation.change() == wire::UNPAUSE) {
        return tradable(view, stage.context, listing.terms().asset(), purposes_of(listing.terms()));
    }
    return kPass;
}

Outcome ChangeListingContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& operation = stage.operation;
    auto listing = find_listing(overlay, operation.listing()).record;
    const bool is_refusal = refuses_listing(overlay, listing, operation.change(), stage.context);
    listing.set_status(find_edge(operation.change(), listing.status())->to);
    store(overlay, keys::listing(listing.id()), listing);
    Outcome outcome{listing.id(), {{"status", wire::ListingStatus_Name(listing.status())}}};
    if (is_refusal) {
        outcome.facts.push_back(fact("reason", operation.reason()));
    }
    if (operation.change() == wire::APPROVE) {
        retire_predecessor(overlay, listing, outcome);
    }
    return outcome;
}

}  // namespace sanquan::contracts
