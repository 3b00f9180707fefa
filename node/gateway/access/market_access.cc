#include "node/gateway/access/market_access.h"

#include "contracts/core/records.h"
#include "contracts/market/disputes/disputes.h"
#include "ledger/model/state_keys.h"
#include "node/reports/public_listing.h"
#include "node/reports/tasks.h"

namespace sanquan::node {

bool is_public_listing(const StateSnapshot& state, const wire::ListingRecord& listing) {
    return reports::publicity_of(*state.view, state.time, listing)
        .is_public(reports::has_public_listings(*state.view, state.height.next()), state.time);
}

bool hears_dispute(const StateSnapshot& state, const wire::OrderRecord& order,
                   const MaybeViewer& viewer) {
    if (!viewer ||
        (order.complaint().empty() && !contracts::exists(*state.view, keys::dispute(order.id())))) {
        return false;
    }
    return names(contracts::dispute_of(*state.view, order), viewer->organisation) ||
           (has_role(state, viewer->organisation, wire::LEADING_GROUP) &&
            reports::leading_group_hears(*state.view, order));
}

}  // namespace sanquan::node
