// The postcondition for ownership. A seller keeps no more than its share and cannot undo what it sold, and no office gives an asset
// away alone. What the buyer signs for stands in market/ownership/sale_terms.h.
#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/party_records.h"
#include "contracts/core/records.h"
#include "contracts/market/meters/meter_split.h"
#include "contracts/postconditions/ownership/handover.h"
#include "contracts/postconditions/postconditions.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_ties.h"
#include "ledger/model/split_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

bool can_consent(const WriteSet& writes, const std::string& owner) {
    return writes.context.signers.contains(owner) ||
           ask_party(writes.overlay, writes.context, owner, [](PartyRecords& party) {
               return party.organisation() != nullptr && party.organisation()->threshold() != 0;
           });
}

// Nearly every sale is of this kind, and the contract has then done all there is to do. Before it is licensed, an asset
// earns nothing and is nobody's source.
bool is_plain_sale(const WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    const wire::AssetRecord& before = *asset.before;
    return before.owners_size() == 1 && asset.after->owners_size() == 1 && !before.derived() &&
           can_consent(writes, before.owners(0).organisation()) &&
           (before.stage() < wire::LICENSED || !exists<tables::Grants>(writes.overlay, asset.id));
}

Handover handover_of(const Written<wire::AssetRecord>& asset) {
    Handover handover{std::string(asset.id), *asset.before, *asset.after, {}, {}};
    for (const wire::OwnershipShare& owner : handover.before.owners()) {
        if (share_of(handover.after, owner.organisation()) < owner.basis_points()) {
            handover.sellers.insert(owner.organisation());
        }
    }
    for (const wire::OwnershipShare& owner : handover.after.owners()) {
        if (owner.basis_points() > share_of(handover.before, owner.organisation()) &&
            owner.basis_points() > share_of(handover.after, handover.buyer)) {
            handover.buyer = owner.organisation();
        }
    }
    return handover;
}

Verdict guard_owners(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    if (!asset.before || !asset.after) {
        return kPass;
    }
    if (have_same_owners(*asset.before, *asset.after)) {
        return guard_source_state(writes, asset);
    }
    if (is_plain_sale(writes, asset)) {
        return kPass;
    }
    const Handover handover = handover_of(asset);
    if (std::ranges::none_of(handover.sellers, [&](const std::string& seller) {
            return can_consent(writes, seller);
        })) {
        SANQUAN_TRY_PASS(check_displacement(writes, handover));
    }
    if (exists<tables::Grants>(writes.overlay, handover.code)) {
        SANQUAN_TRY_PASS(guard_source_owners(writes, handover));
        take_sellers_rights(writes, handover);
        SANQUAN_TRY_PASS(pass_subscribers_on(writes, handover));
        if (writes.context.has(Change::kMetersKeepTheirSplit)) {
            note_owners_change(writes.overlay, writes.context, handover.code, handover.before);
        }
    }
    pass_officers_post(writes, handover);
    if (handover.after.derived()) {
        pledge_sources(writes, handover);
    }
    return kPass;
}

Verdict guard_revocation(WriteSet& writes, const Written<wire::GrantRecord>& grant) {
    if (!grant.before || !grant.after || grant.after->revoked_ms() == 0) {
        return kPass;
    }
    if (grant.before->revoked_ms() == 0) {
        spare_products(writes, std::string(grant.id), *grant.after);
    } else if (grant.before->revoked_by() != grant.after->revoked_by()) {
        return end_sparing(writes, std::string(grant.id), *grant.after);
    }
    return kPass;
}

// A meter pays those who owned the data when it was opened.
Verdict keep_meter_split(WriteSet& writes, const Written<wire::MeterRecord>& meter) {
    const Bytes key = keys::meter_split(meter.id);
    if (!meter.before && meter.after->has_deposit()) {
        fix_meter_split(writes.overlay, writes.context, *meter.after);
    } else if (meter.after->status() == wire::METER_CLOSED && exists(writes.overlay, key)) {
        writes.overlay.erase(key);
    }
    return kPass;
}

}  // namespace

Verdict check_ownership_postcondition(WriteSet& writes) {
    if (writes.context.has(Change::kAssetsSoldByOrder)) {
        SANQUAN_TRY_PASS(guard_reserved_assets(writes));
    }
    if (writes.context.has(Change::kMetersKeepTheirSplit)) {
        SANQUAN_TRY_PASS(writes.each<tables::Meter>(keep_meter_split));
    }
    SANQUAN_TRY_PASS(writes.each<tables::Asset>(guard_owners));
    SANQUAN_TRY_PASS(writes.each<tables::Grant>(guard_revocation));
    SANQUAN_TRY_PASS(writes.each<tables::Derivation>(guard_source_renewal));
    return writes.each<tables::Agreement>(guard_sold_cooperation);
}

}  // namespace sanquan::contracts
