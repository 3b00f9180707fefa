// The door for ownership. A seller keeps no more than its share and cannot undo what it sold, and no office gives an asset
// away alone. What the buyer signs for stands in market/ownership/sale_terms.h.
#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/party_records.h"
#include "contracts/core/records.h"
#include "contracts/market/meters/meter_split.h"
#include "contracts/postconditions/doors.h"
#include "contracts/postconditions/ownership/handover.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_ties.h"
#include "ledger/model/split_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

bool can_consent(const Passage& passage, const std::string& owner) {
    return passage.context.signers.contains(owner) ||
           ask_party(passage.overlay, passage.context, owner, [](PartyRecords& party) {
               return party.organisation() != nullptr && party.organisation()->threshold() != 0;
           });
}

// Nearly every sale is of this kind, and the contract has then done all there is to do. Before it is licensed, an asset
// earns nothing and is nobody's source.
bool is_plain_sale(const Passage& passage, const Written<wire::AssetRecord>& asset) {
    const wire::AssetRecord& before = *asset.before;
    return before.owners_size() == 1 && asset.after->owners_size() == 1 && !before.derived() &&
           can_consent(passage, before.owners(0).organisation()) &&
           (before.stage() < wire::LICENSED || !exists<tables::Grants>(passage.overlay, asset.id));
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

Verdict guard_owners(Passage& passage, const Written<wire::AssetRecord>& asset) {
    if (!asset.before || !asset.after) {
        return kPass;
    }
    if (have_same_owners(*asset.before, *asset.after)) {
        return guard_source_state(passage, asset);
    }
    if (is_plain_sale(passage, asset)) {
        return kPass;
    }
    const Handover handover = handover_of(asset);
    if (std::ranges::none_of(handover.sellers, [&](const std::string& seller) {
            return can_consent(passage, seller);
        })) {
        SANQUAN_TRY_PASS(check_displacement(passage, handover));
    }
    if (exists<tables::Grants>(passage.overlay, handover.code)) {
        SANQUAN_TRY_PASS(guard_source_owners(passage, handover));
        take_sellers_rights(passage, handover);
        SANQUAN_TRY_PASS(pass_subscribers_on(passage, handover));
        if (passage.context.has(Change::kMetersKeepTheirSplit)) {
            note_owners_change(passage.overlay, passage.context, handover.code, handover.before);
        }
    }
    pass_officers_post(passage, handover);
    if (handover.after.derived()) {
        pledge_sources(passage, handover);
    }
    return kPass;
}

Verdict guard_revocation(Passage& passage, const Written<wire::GrantRecord>& grant) {
    if (!grant.before || !grant.after || grant.after->revoked_ms() == 0) {
        return kPass;
    }
    if (grant.before->revoked_ms() == 0) {
        spare_products(passage, std::string(grant.id), *grant.after);
    } else if (grant.before->revoked_by() != grant.after->revoked_by()) {
        return end_sparing(passage, std::string(grant.id), *grant.after);
    }
    return kPass;
}

// A meter pays those who owned the data when it was opened.
Verdict keep_meter_split(Passage& passage, const Written<wire::MeterRecord>& meter) {
    const Bytes key = keys::meter_split(meter.id);
    if (!meter.before && meter.after->has_deposit()) {
        fix_meter_split(passage.overlay, passage.context, *meter.after);
    } else if (meter.after->status() == wire::METER_CLOSED && exists(passage.overlay, key)) {
        passage.overlay.erase(key);
    }
    return kPass;
}

}  // namespace

Verdict pass_ownership_door(Passage& passage) {
    if (passage.context.has(Change::kAssetsSoldByOrder)) {
        SANQUAN_TRY_PASS(guard_reserved_assets(passage));
    }
    if (passage.context.has(Change::kMetersKeepTheirSplit)) {
        SANQUAN_TRY_PASS(passage.each<tables::Meter>(keep_meter_split));
    }
    SANQUAN_TRY_PASS(passage.each<tables::Asset>(guard_owners));
    SANQUAN_TRY_PASS(passage.each<tables::Grant>(guard_revocation));
    SANQUAN_TRY_PASS(passage.each<tables::Derivation>(guard_source_renewal));
    return passage.each<tables::Agreement>(guard_sold_cooperation);
}

}  // namespace sanquan::contracts
