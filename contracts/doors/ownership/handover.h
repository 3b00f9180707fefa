// The parts of the door for ownership. Internal to this folder.
#pragma once

#include <set>
#include <string>

#include "contracts/doors/passage.h"
#include "contracts/market/ownership/seller_powers.h"
#include "ledger/codec/agreement.pb.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// A change of an asset's owners, by whatever operation.
struct Handover {
    std::string code;
    const wire::AssetRecord& before;
    const wire::AssetRecord& after;
    std::set<std::string> sellers;  // their shares fell
    std::string buyer;              // the largest of the owners whose shares rose
};

// displacement.cc: none of the sellers has keys, so an office has moved the asset.
Verdict check_displacement(Passage& passage, const Handover& handover);

// reserved_asset.cc: an asset that was ordered stays as its buyer saw it.
Verdict guard_reserved_assets(Passage& passage);

// sellers.cc: they lose the rights, the income and the post that their shares no longer justify.
SharesSold shares_sold_by(const std::string& seller, const Handover& handover);
void take_sellers_rights(Passage& passage, const Handover& handover);
void pass_officers_post(Passage& passage, const Handover& handover);
Verdict guard_sold_cooperation(Passage& passage, const Written<wire::AgreementRecord>& agreement);

// series_sale.cc: subscribers follow a series whose control passes.
Verdict pass_subscribers_on(Passage& passage, const Handover& handover);

// product_sale.cc: the sale of a product pledges its sources, and a later revocation spares it.
void pledge_sources(Passage& passage, const Handover& handover);
void spare_products(Passage& passage, const std::string& id, const wire::GrantRecord& revoked);
// A second revocation, by somebody who has not pledged the grant, ends the products too.
Verdict end_sparing(Passage& passage, const std::string& id, const wire::GrantRecord& revoked);
// The new grant of a source takes over the pledges of the old one.
void renew_pledge(Passage& passage, const std::string& old_grant, const std::string& new_grant);

// pledged_source.cc: nobody takes a pledged source away from the products that were sold.
Verdict guard_source_state(Passage& passage, const Written<wire::AssetRecord>& asset);
Verdict guard_source_owners(Passage& passage, const Handover& handover);
Verdict guard_source_renewal(Passage& passage, const Written<wire::DerivationRecord>& derivation);

}  // namespace sanquan::contracts
