#include "node/reports/public_listing.h"

#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/statements.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::reports {

bool has_public_listings(const ReadView& view, Height height) {
    return contracts::find_default(view, height, contracts::kFormTable, kPublicListingForm) !=
           nullptr;
}

Publicity publicity_of(const ReadView& view, TimeMs now, const wire::ListingRecord& listing) {
    const Bytes subject = keys::asset(listing.terms().asset());
    const auto asset = contracts::load<wire::AssetRecord>(view, subject);
    Publicity publicity;
    publicity.is_asset_public = asset && asset->access() == wire::PUBLIC;
    for (const auto& mark : contracts::live_statements(view, now, {kPublicListingForm, subject})) {
        // SECURITY: another operator of the asset does not speak for this seller.
        if (mark.signer() != listing.seller()) {
            continue;
        }
        const auto statement = contracts::find_statement(view, mark.id());
        publicity.is_withheld =
            !statement || contracts::statement_value(statement->terms(), "public") != "yes";
        const std::uint64_t until = mark.valid_until_ms() == 0 ? UINT64_MAX : mark.valid_until_ms();
        publicity.shown_until_ms = publicity.is_withheld ? 0 : until;
    }
    return publicity;
}

}  // namespace sanquan::reports
