// SeparateAsset 更正权属: an import may have filed two publishers of the same name under one owner. On evidence, the
// registering authority moves an asset to its real publisher, who gets it only through a new notice and certificate.
#include <utility>

#include "contracts/assets/dataset_revisions.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/periods.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::contracts {
namespace {

// Anything else would take property away, or move it past the rules of a sale.
Verdict check_separable(const std::string& code, const DatasetEntry& entry, const Context& context,
                        const ReadView& view) {
    const std::string& owner = entry.asset.owners(0).organisation();
    const bool is_claimed = has_claimed_owner(view, entry.asset);
    const bool is_imported =
        !is_claimed || (is_unclaimed_id(owner) && entry.record.registered_by() != owner);
    const wire::AssetStatus status = entry.asset.status();
    if (entry.asset.owners_size() != 1 || !is_imported || entry.asset.stage() != wire::REGISTERED ||
        exists<tables::Grants>(view, code)) {
        return refuse(Code::kNotSeparable, {fact("owner", owner)},
                      {fact("operation", "object_to_asset")});
    }
    if (status != wire::ASSET_PUBLIC_NOTICE && status != wire::ASSET_CERTIFIED) {
        return refuse(Code::kAssetStatus, {fact("status", name_of(status))});
    }
    SANQUAN_TRY_PASS(require_not_frozen(view, context, keys::asset(code)));
    return is_claimed ? require_signer(view, context, owner)
                      : require_not_frozen(view, context, keys::organisation(owner));
}

}  // namespace

Verdict SeparateAssetContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_reason(operation.reason()));
    return check_digest("evidence", operation.evidence());
}

Verdict SeparateAssetContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string& code = operation.asset();
    SANQUAN_TRY_PASS(require_asset(view, code));
    DatasetEntry entry = load_dataset_entry(view, context, code);
    SANQUAN_TRY_PASS(entry.record.registered_by() == context.sender
                         ? impartial_authority(view, context, code, entry.asset)
                         : require_role(view, context, wire::INFORMATISATION_AUTHORITY));
    SANQUAN_TRY_PASS(check_separable(code, entry, context, view));
    SANQUAN_TRY_PASS(require_registered(view, operation.owner()));
    if (share_of(entry.asset, operation.owner()) > 0) {
        return refuse(Code::kNothingRevised, {fact("owner", operation.owner())});
    }
    // No authority awards an asset to itself.
    entry.asset.mutable_owners(0)->set_organisation(operation.owner());
    return require_impartial_signer(view, context, code, entry.asset);
}

Outcome SeparateAssetContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    DatasetEntry entry = load_dataset_entry(overlay, context, operation.asset());
    wire::AssetRecord& asset = entry.asset;
    wire::DatasetRevisionRecord revision;
    revision.add_changed("owner");
    revision.set_owner_before(asset.owners(0).organisation());
    revision.set_evidence(operation.evidence());
    revision.set_reason(operation.reason());

    const TimeMs notice_ends =
        add_periods(overlay, context.chain.profile, context.time,
                    parameter(overlay, context, Parameter::kAssetNoticePeriods));
    asset.mutable_owners(0)->set_organisation(operation.owner());
    asset.set_status(wire::ASSET_PUBLIC_NOTICE);
    asset.set_notice_ends_ms(notice_ends.value);
    asset.clear_certificate();
    asset.clear_certificate_until_ms();
    asset.clear_responsible_officer();
    reopen_reviews(asset, context.time);
    Outcome outcome =
        write_revision(operation.asset(), std::move(entry), std::move(revision), context, overlay);
    outcome.facts.push_back(fact("owner", operation.owner()));
    outcome.facts.push_back(fact("notice_ends", notice_ends));
    return outcome;
}

}  // namespace sanquan::contracts
