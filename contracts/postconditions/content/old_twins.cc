// Twins that were certified under earlier rules cannot be looked up by their digest. Such a twin is
// linked to the others when it is next traded. A sale records who the sellers were, so that their
// remaining twins can be recognised later.
#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/versions.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/postconditions/content/guards.h"
#include "contracts/rights/asset_records.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::contracts::content_postcondition {
namespace {

bool began_without_postconditions(const ReadView& view) {
    const auto rules = peek<tables::Parameter>(view, kRulesParameter);
    return rules && (rules->versions(0).activation_height() > 0 ||
                     !has(static_cast<RulesVersion>(rules->versions(0).value()),
                          Change::kRightsFollowContent));
}

// A ledger that began under version 3 looks up no digest.
bool may_have_old_twins(const WriteSet& writes, const wire::AssetRecord& asset) {
    return !asset.content().empty() &&
           writes.once_a_block(&RuleBook::PostconditionSettings::began_without_postconditions,
                               [&] { return began_without_postconditions(writes.before()); });
}

bool is_kept_by_sellers(const ReadView& view, const wire::AssetRecord& asset) {
    return std::ranges::any_of(holders_of(view, asset.content()), [&](const auto& holder) {
        return std::ranges::all_of(asset.owners(), [&](const wire::OwnershipShare& owner) {
            return std::ranges::count(holder.first_sellers(), owner.organisation()) > 0;
        });
    });
}

void note_first_sellers(Overlay& overlay, const std::string& code, const wire::AssetRecord& asset) {
    ContentHolders holders = holders_of(overlay, asset.content());
    if (holders.empty() || !holders.front().first_sellers().empty() ||
        lead_of(overlay, holders.front().asset()) != lead_of(overlay, code)) {
        return;
    }
    for (const wire::OwnershipShare& owner : asset.owners()) {
        holders.front().add_first_sellers(owner.organisation());
    }
    store_holders(overlay, asset.content(), holders);
}

}  // namespace

Verdict tie_old_twin(WriteSet& writes, const std::string& code, const wire::AssetRecord& asset) {
    const ReadView& view = writes.before();
    if (!may_have_old_twins(writes, asset) || load_ties(view, code).released()) {
        return kPass;
    }
    const ContentClaim claim = claim_to(view, writes.context, code, asset, asset.content());
    if (claim.lacks_title() && is_kept_by_sellers(view, asset)) {
        return refuse_copy(code, claim.earlier, asset.content());
    }
    // An earlier step of the same operation may have tied it.
    if (claim.title != wire::COPY_TWIN || !load_ties(writes.overlay, code).first_twin().empty()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(join_twins(writes, code, claim.earlier));
    if (!writes.context.has(Change::kGateDecidesGiving) || writes.operation.has_grant_right()) {
        return kPass;
    }
    // The market has asked the gate before this tie was known. A direct grant passes it afterwards.
    SANQUAN_TRY_PASS(require_not_withdrawn(writes.overlay, writes.context, code, asset.content()));
    return require_no_trade_stop(
        inherited_trade_stops(writes.overlay, writes.context, code, asset));
}

Verdict guard_old_sale(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    const ReadView& view = writes.before();
    const wire::AssetRecord& was = *asset.before;
    if (!may_have_old_twins(writes, was)) {
        return kPass;
    }
    const std::string code(asset.id);
    const ContentClaim claim = claim_to(view, writes.context, code, was, was.content());
    if (claim.lacks_title()) {
        const wire::AssetRecord lead = load_asset(view, lead_of(view, claim.earlier));
        if (have_same_owners(lead, *asset.after)) {
            return kPass;  // it goes to those who own the content
        }
        // A twin with other ties cannot join, so its sellers would keep the content unseen.
        if (have_same_owners(lead, was) && !has_ended(lead.status())) {
            return refuse_copy(code, claim.earlier, was.content());
        }
    }
    SANQUAN_TRY_PASS(tie_old_twin(writes, code, was));
    note_first_sellers(writes.overlay, code, was);
    return kPass;
}

}  // namespace sanquan::contracts::content_postcondition
