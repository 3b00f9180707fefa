// A seller keeps no power and no income beyond the share that it keeps.
#include <algorithm>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/market/ownership/seller_powers.h"
#include "contracts/postconditions/ownership/handover.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/revenue/former_owners.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/model/office_keys.h"
#include "ledger/model/ownership_keys.h"

namespace sanquan::contracts {
namespace {

// The officer reads all trades and can stop them, so the post follows control. Empty if it stays where it is.
std::string next_officer(const WriteSet& writes, const Handover& handover) {
    const std::uint64_t majority =
        parameter(writes.overlay, writes.context, Parameter::kOwnersMajority);
    if (share_of(handover.before, handover.buyer) < majority &&
        share_of(handover.after, handover.buyer) >= majority) {
        return handover.buyer;
    }
    const std::string& officer = handover.after.responsible_officer();
    const wire::OwnershipShare& largest =
        *std::ranges::max_element(handover.after.owners(), {}, &wire::OwnershipShare::basis_points);
    const bool is_outgrown =
        handover.sellers.contains(officer) &&
        share_of(handover.after, officer) < largest.basis_points() &&
        writes.context.signers.contains(largest.organisation()) &&
        gives_up_rights(writes.overlay, writes.context, shares_sold_by(officer, handover));
    return is_outgrown ? largest.organisation() : std::string();
}

}  // namespace

void take_sellers_rights(WriteSet& writes, const Handover& handover) {
    Overlay& overlay = writes.overlay;
    std::uint64_t ended = 0;
    for (const std::string& seller : handover.sellers) {
        const SharesSold sold = shares_sold_by(seller, handover);
        if (!exists<tables::Right>(overlay, handover.code, seller) ||
            !gives_up_rights(overlay, writes.context, sold)) {
            continue;
        }
        wire::SellerRecord record;
        record.set_sold_ms(writes.context.time.value);
        store(overlay, keys::seller(handover.code, seller), record);
        if (sold.seller_after == 0) {
            continue;  // the contract has ended its grants
        }
        for (const std::string& id :
             end_sellers_powers(overlay, writes.context, handover.code, seller)) {
            spare_products(writes, id, *peek_term(overlay, id));
            ++ended;
        }
    }
    if (ended > 0) {
        writes.outcome.facts.push_back(fact("grants_ended", ended));
    }
}

void pass_officers_post(WriteSet& writes, const Handover& handover) {
    const std::string& officer = handover.after.responsible_officer();
    const std::string next = officer == handover.buyer ? "" : next_officer(writes, handover);
    if (next.empty()) {
        return;
    }
    if (const Bytes named = keys::named_officer(handover.code); exists(writes.overlay, named)) {
        writes.overlay.erase(named);  // whoever the sellers named must not step in later
    }
    if (!officer.empty()) {
        wire::AssetRecord asset = load_asset(writes.overlay, handover.code);
        asset.set_responsible_officer(next);
        store(writes.overlay, keys::asset(handover.code), asset);
        writes.outcome.facts.push_back(fact("responsible_officer", next));
    }
}

// The share of revenue now goes to the owners, so the former seller can neither waive it nor cut it short.
Verdict guard_sold_cooperation(WriteSet& writes, const Written<wire::AgreementRecord>& agreement) {
    if (!agreement.before || !agreement.after) {
        return kPass;
    }
    const wire::AgreementRecord& after = *agreement.after;
    const wire::AgreedLicence* licence = cooperation_of(*agreement.before);
    const bool is_cut = after.ends_ms() < agreement.before->ends_ms() ||
                        (after.status() != agreement.before->status() &&
                         after.status() != wire::AGREEMENT_IN_FORCE);
    if (licence == nullptr || licence->grant().empty() || !is_cut ||
        !writes.context.signers.contains(licence->seller()) ||
        !has_former_seller(writes.overlay, licence->grant()) ||
        require_owner_signatures(writes.overlay, writes.context,
                                 load_asset(writes.overlay, licence->asset()))
            .passed()) {
        return kPass;
    }
    return refuse(Code::kRevenueSold, {fact("asset", licence->asset())},
                  {fact("signature_of", "the owners")});
}

SharesSold shares_sold_by(const std::string& seller, const Handover& handover) {
    return {share_of(handover.before, seller), share_of(handover.after, seller),
            share_of(handover.after, handover.buyer)};
}

}  // namespace sanquan::contracts
