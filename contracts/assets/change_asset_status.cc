// ChangeAssetStatus: suspend, resume, cancel, refuse; by the sector's or the informatisation
// authority, and cancellation also by the owners' majority, once no licence that was sold runs any more. An
// authority that owns a part of the asset is an owner here: what it sold is not its to take back.
#include "contracts/assets/office_limits.h"
#include "contracts/assets/record_verdicts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/rights/asset_life_cycle.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/majority.h"
#include "contracts/rights/stops/standing.h"

namespace sanquan::contracts {

namespace {

wire::AssetStatus target(wire::AssetStatusChange change, const wire::AssetRecord& asset) {
    switch (change) {
        case wire::SUSPEND:
            return wire::ASSET_SUSPENDED;
        case wire::RESUME:
            if (asset.status() != wire::ASSET_SUSPENDED) {
                return wire::ASSET_STATUS_UNSPECIFIED;
            }
            // An appeal that was made meanwhile goes on blocking.
            return asset.open_objections() > 0 ? wire::ASSET_OBJECTED : asset.status_before();
        case wire::CANCEL:
            return wire::ASSET_CANCELLED;
        case wire::REFUSE:
            return wire::ASSET_REFUSED;
        case wire::ASSET_STATUS_CHANGE_UNSPECIFIED:
        case wire::AssetStatusChange_INT_MIN_SENTINEL_DO_NOT_USE_:
        case wire::AssetStatusChange_INT_MAX_SENTINEL_DO_NOT_USE_:
            break;
    }
    return wire::ASSET_STATUS_UNSPECIFIED;
}

Verdict may_change(const Context& context, const ReadView& view, std::string_view code,
                   const wire::AssetRecord& asset, wire::AssetStatusChange change) {
    if (change == wire::RESUME && may_overrule_suspension(view, context, code, asset)) {
        return kPass;
    }
    Verdict verdict = impartial_authority(view, context, code, asset);
    if (verdict.passed() || change != wire::CANCEL || share_of(asset, context.sender) == 0) {
        return verdict;
    }
    // Cancelling ends all usage rights, and what was sold is not taken back by those who sold it.
    if (is_sold(view, context, code)) {
        const auto needed = when_unsold(view, context, code);
        verdict.refusal().would_pass.insert(verdict.refusal().would_pass.end(), needed.begin(),
                                            needed.end());
        return verdict;
    }
    // Who registers the data anew would be rid of the suspension, or of the freeze.
    if (asset.status() == wire::ASSET_SUSPENDED) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_not_frozen(view, context, keys::asset(code)));
    return require_majority(view, context, asset, Parameter::kDisposalMajority);
}

// Resuming a lapsed suspension still passes, and brings the stored status up to date.
wire::AssetRecord asset_to_change(const ReadView& view, const Context& context,
                                  const wire::ChangeAssetStatus& operation) {
    return operation.change() == wire::RESUME ? load_asset(view, operation.asset())
                                              : load_asset_now(view, context, operation.asset());
}

// Whether an authority, and not the owners, ends the asset.
bool is_ruling(const Context& context, const wire::AssetRecord& asset, wire::AssetStatus to) {
    return context.has(Change::kCancellationsAppealable) && has_ended(to) &&
           share_of(asset, context.sender) == 0;
}

}  // namespace

Verdict ChangeAssetStatusContract::preflight(const Operation& operation,
                                             const Context& /*context*/) {
    if (operation.change() < wire::SUSPEND || operation.change() > wire::REFUSE) {
        return refuse(Code::kBadChoice, {fact("field", "change")});
    }
    if (!operation.evidence().empty()) {
        SANQUAN_TRY_PASS(check_digest("evidence", operation.evidence()));
    }
    return check_reason(operation.reason());
}

Verdict ChangeAssetStatusContract::check(const Preflighted<Operation>& stage,
                                         const ReadView& view) {
    const Operation& operation = stage.operation;
    SANQUAN_TRY_PASS(require_asset(view, operation.asset()));
    const wire::AssetRecord asset = asset_to_change(view, stage.context, operation);
    SANQUAN_TRY_PASS(may_change(stage.context, view, operation.asset(), asset, operation.change()));
    const wire::AssetStatus to = target(operation.change(), asset);
    // Objections are ended by resolving them.
    if (asset.status() == wire::ASSET_OBJECTED || !status_follows(asset.status(), to)) {
        return refuse(Code::kAssetStatus,
                      {fact("status", name_of(asset.status())),
                       fact("change", wire::AssetStatusChange_Name(operation.change()))});
    }
    if (to == wire::ASSET_SUSPENDED && stage.context.has(Change::kSuspensionsLapse)) {
        return check_stop_renewal(view, stage.context, operation.asset());
    }
    return is_ruling(stage.context, asset, to) ? check_ruling(view, stage.context, operation)
                                               : kPass;
}

Outcome ChangeAssetStatusContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Operation& operation = stage.operation;
    wire::AssetRecord asset = asset_to_change(overlay, stage.context, operation);
    const wire::AssetStatus from = asset.status();
    asset.set_status(target(operation.change(), asset));
    Outcome outcome{
        operation.asset(),
        {fact("status", name_of(asset.status())), fact("status_before", name_of(from))}};
    end_suspension(overlay, stage.context, operation.asset());
    if (operation.change() == wire::SUSPEND) {
        asset.set_status_before(from);
        if (stage.context.has(Change::kSuspensionsLapse)) {
            outcome.facts.push_back(
                fact("ratify_until", begin_suspension(overlay, stage.context, operation)));
        }
    } else if (is_ruling(stage.context, asset, asset.status())) {
        const TimeMs appeal_ends = record_ruling(overlay, stage.context, operation);
        asset.set_appeal_ends_ms(appeal_ends.value);
        asset.set_status_before(from == wire::ASSET_SUSPENDED ? asset.status_before() : from);
        outcome.facts.push_back(fact("appeal_before", appeal_ends));
        outcome.facts.push_back(operation.evidence().empty()
                                    ? fact("evidence", "none")
                                    : hex_fact("evidence", operation.evidence()));
    } else if (asset.status() != wire::ASSET_OBJECTED) {
        asset.clear_status_before();
    }
    store(overlay, keys::asset(operation.asset()), asset);
    if (!has_ended(asset.status())) {  // cancelling a suspended asset does not release its copies
        record_verdicts(overlay, stage.context, operation.asset());
    }
    return outcome;
}

}  // namespace sanquan::contracts
