// The postconditions for a change of an asset's owners. They keep a seller from retaining control
// of what it sold, or from making it worthless afterwards. Internal to this folder.
//
// A product is made from source assets under grants. Whoever sells a product pledges those sources
// and grants, as far as it controls them: it can no longer end the product by cancelling a source
// or revoking a grant. A pledge is not collateral for a debt.
#pragma once

#include <set>
#include <string>

#include "contracts/market/ownership/seller_powers.h"
#include "contracts/postconditions/write_set.h"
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
Verdict check_displacement(WriteSet& writes, const Handover& handover);

// reserved_asset.cc: an asset that was ordered stays as its buyer saw it.
Verdict guard_reserved_assets(WriteSet& writes);

// sellers.cc: sellers lose the rights, the income and the post of responsible officer that their
// remaining shares do not justify.
SharesSold shares_sold_by(const std::string& seller, const Handover& handover);
void take_sellers_rights(WriteSet& writes, const Handover& handover);
void pass_officers_post(WriteSet& writes, const Handover& handover);
Verdict guard_sold_cooperation(WriteSet& writes, const Written<wire::AgreementRecord>& agreement);

// series_sale.cc: subscribers follow a series whose control passes.
Verdict pass_subscribers_on(WriteSet& writes, const Handover& handover);

// product_sale.cc: the sale of a product pledges its sources. If a party to that pledge later
// revokes a source's grant, the grant stays valid for the product.
void pledge_sources(WriteSet& writes, const Handover& handover);
void spare_products(WriteSet& writes, const std::string& id, const wire::GrantRecord& revoked);
// A second revocation, by somebody who has not pledged the grant, ends the products too.
Verdict end_sparing(WriteSet& writes, const std::string& id, const wire::GrantRecord& revoked);
// The new grant of a source takes over the pledges of the old one.
void renew_pledge(WriteSet& writes, const std::string& old_grant, const std::string& new_grant);

// pledged_source.cc: nobody takes a pledged source away from the products that were sold.
Verdict guard_source_state(WriteSet& writes, const Written<wire::AssetRecord>& asset);
Verdict guard_source_owners(WriteSet& writes, const Handover& handover);
Verdict guard_source_renewal(WriteSet& writes, const Written<wire::DerivationRecord>& derivation);

}  // namespace sanquan::contracts
