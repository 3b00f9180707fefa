// A statement that stops orders also stops sales, direct licences, and the trade in products and copies.
#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/doors/stop/guards.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts::stop_door {
namespace {

Verdict check_inherited_stops(const Passage& passage, std::string_view code) {
    const ReadView& view = passage.overlay;
    if (!has_order_requirements(view, passage.context)) {
        return kPass;
    }
    const auto asset = peek_existing<wire::AssetRecord>(view, keys::asset(code));
    return require_no_trade_stop(inherited_trade_stops(view, passage.context, code, *asset));
}

// Nearly every sale ends with the first read: nothing was ever stated against its seller or the seller's assets.
Verdict check_change_of_owners(Passage& passage, const Written<wire::AssetRecord>& written) {
    bool has_changed = false;
    bool is_watched = false;
    for (const wire::OwnershipShare& owner : written.before->owners()) {
        const std::string& seller = owner.organisation();
        if (share_of(*written.after, seller) >= owner.basis_points()) {
            continue;
        }
        has_changed = true;
        if (exists(passage.overlay, keys::organisation_stop_watch(seller))) {
            is_watched = true;
            SANQUAN_TRY_PASS(require_no_trade_stop(
                own_trade_stops(passage.overlay, passage.context, written.id, seller)));
        }
    }
    // A finding that is not yet overdue goes with the asset.
    if (is_watched && exists(passage.overlay, keys::stop_watch(keys::asset(written.id)))) {
        for (const wire::OwnershipShare& owner : written.after->owners()) {
            watch_subject(passage.overlay, passage.context.time,
                          keys::organisation(owner.organisation()));
        }
    }
    if (!(is_watched || (has_changed && written.after->derived())) ||
        !has_order_requirements(passage.overlay, passage.context)) {
        return kPass;
    }
    // The stops are those that bound the sellers.
    return require_no_trade_stop(
        inherited_trade_stops(passage.overlay, passage.context, written.id, *written.before));
}

}  // namespace

Verdict guard_asset(Passage& passage, const Written<wire::AssetRecord>& written) {
    if (!written.before || !written.after) {
        return kPass;
    }
    SANQUAN_TRY_PASS(guard_grading(passage, written));
    // The owners of a stopped asset could otherwise cancel it and have its content certified again.
    if (written.before->certificate().empty() && !written.after->certificate().empty()) {
        return check_inherited_stops(passage, written.id);
    }
    return check_change_of_owners(passage, written);
}

// An order has met the requirements already. Other rights stay open, because a remedy may need a contractor.
Verdict guard_grant(Passage& passage, const Written<wire::GrantRecord>& written) {
    if (written.before || !written.after || !written.after->order().empty()) {
        return kPass;
    }
    const wire::GrantRecord& grant = *written.after;
    const ReadView& view = passage.overlay;
    const bool allows_use = std::find(grant.actions().begin(), grant.actions().end(), wire::USE) !=
                            grant.actions().end();
    if ((grant.right() != wire::USAGE && !allows_use) ||
        !has_order_requirements(view, passage.context) ||
        share_of(*peek_existing<wire::AssetRecord>(view, keys::asset(grant.asset())),
                 grant.holder()) > 0) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_no_trade_stop(
        own_trade_stops(view, passage.context, grant.asset(), grant.grantor())));
    return check_inherited_stops(passage, grant.asset());
}

Verdict guard_listing(Passage& passage, const Written<wire::ListingRecord>& written) {
    return written.before || !written.after
               ? kPass
               : check_inherited_stops(passage, written.after->terms().asset());
}

Verdict guard_stopped_order(Passage& passage, const Written<wire::OrderRecord>& written) {
    return written.before || !written.after
               ? kPass
               : check_inherited_stops(passage, written.after->asset());
}

}  // namespace sanquan::contracts::stop_door
