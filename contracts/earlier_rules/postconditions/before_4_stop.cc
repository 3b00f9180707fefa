// Under rules version 3, this postcondition extended the statements that stop orders to other trade. The gate does so now.
#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/postconditions/stop/guards.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts::stop_postcondition {

// Nearly every sale ends with the first read: nothing was ever stated against its seller or the seller's assets.
Verdict check_sale_before_4(WriteSet& writes, const Written<wire::AssetRecord>& written) {
    bool has_changed = false;
    bool is_watched = false;
    for (const wire::OwnershipShare& owner : written.before->owners()) {
        const std::string& seller = owner.organisation();
        if (share_of(*written.after, seller) >= owner.basis_points()) {
            continue;
        }
        has_changed = true;
        if (exists(writes.overlay, keys::organisation_stop_watch(seller))) {
            is_watched = true;
            SANQUAN_TRY_PASS(require_no_trade_stop(
                own_trade_stops(writes.overlay, writes.context, written.id, seller)));
        }
    }
    // A finding that is not yet overdue goes with the asset.
    if (is_watched && exists<tables::StopWatch>(writes.overlay, keys::asset(written.id))) {
        for (const wire::OwnershipShare& owner : written.after->owners()) {
            watch_subject(writes.overlay, writes.context.time,
                          keys::organisation(owner.organisation()));
        }
    }
    if (!(is_watched || (has_changed && written.after->derived())) ||
        !has_order_requirements(writes.overlay, writes.context)) {
        return kPass;
    }
    // The stops are those that bound the sellers.
    return require_no_trade_stop(
        inherited_trade_stops(writes.overlay, writes.context, written.id, *written.before));
}

namespace {

// An order has met the requirements already. Other rights stay open, because a remedy may need a contractor.
Verdict guard_grant(WriteSet& writes, const Written<wire::GrantRecord>& written) {
    if (written.before || !written.after || !written.after->order().empty()) {
        return kPass;
    }
    const wire::GrantRecord& grant = *written.after;
    const ReadView& view = writes.overlay;
    const bool allows_use = std::find(grant.actions().begin(), grant.actions().end(), wire::USE) !=
                            grant.actions().end();
    if ((grant.right() != wire::USAGE && !allows_use) ||
        !has_order_requirements(view, writes.context) ||
        share_of(*peek_existing<tables::Asset>(view, grant.asset()), grant.holder()) > 0) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_no_trade_stop(
        own_trade_stops(view, writes.context, grant.asset(), grant.grantor())));
    return check_inherited_stops(writes, grant.asset());
}

Verdict guard_listing(WriteSet& writes, const Written<wire::ListingRecord>& written) {
    return written.before || !written.after
               ? kPass
               : check_inherited_stops(writes, written.after->terms().asset());
}

Verdict guard_stopped_order(WriteSet& writes, const Written<wire::OrderRecord>& written) {
    return written.before || !written.after ? kPass
                                            : check_inherited_stops(writes, written.after->asset());
}

}  // namespace

Verdict check_trade_before_4(WriteSet& writes) {
    SANQUAN_TRY_PASS(writes.each<tables::Grant>(guard_grant));
    SANQUAN_TRY_PASS(writes.each<tables::Listing>(guard_listing));
    return writes.each<tables::Order>(guard_stopped_order);
}

}  // namespace sanquan::contracts::stop_postcondition
