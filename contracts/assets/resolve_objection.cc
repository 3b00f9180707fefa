// ResolveObjection 异议处理: upheld ends the registration; dismissed lets it go on once no other
// objection is open. The first decision can be appealed; the decision on an appeal is final.
#include <algorithm>

#include "contracts/assets/office_limits.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/periods.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_life_cycle.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/stops/standing.h"

namespace sanquan::contracts {

namespace {

bool is_appealed(const std::optional<wire::ObjectionRecord>& objection) {
    return objection && objection->state() == wire::OBJECTION_APPEALED;
}

// Nobody decides twice or in a case of its own: who appealed is the objector or, since nothing is
// sold under objection, still an owner.
Verdict appeal_authority(const ReadView& view, const Context& context,
                         const wire::AssetRecord& asset, const wire::ObjectionRecord& objection) {
    const std::string& sender = context.sender;
    const char* because = nullptr;
    if (!holds_role(view, context, sender, wire::INFORMATISATION_AUTHORITY) &&
        !holds_role(view, context, sender, wire::LEADING_GROUP)) {
        because = "role";
    } else if (sender == objection.resolved_by()) {
        because = "took the first decision";
    } else if (share_of(asset, sender) > 0) {
        because = "owner";
    }
    return because == nullptr ? kPass
                              : refuse(Code::kNotAppealAuthority,
                                       {fact("sender", sender), fact("because", because)},
                                       {fact("role", "informatisation-authority, leading-group"),
                                        fact("not", objection.resolved_by())});
}

// Ends the registration, or lets it go on. Its state is kept while an appeal can bring it back.
void decide(wire::AssetRecord& asset, bool upheld, TimeMs appeal_ends) {
    asset.set_open_objections(asset.open_objections() - 1);
    if (upheld) {
        asset.set_status(is_certified(asset.status_before()) ? wire::ASSET_CANCELLED
                                                             : wire::ASSET_REFUSED);
        asset.set_appeal_ends_ms(appeal_ends.value);
        if (appeal_ends.value == 0) {
            asset.clear_status_before();
        }
    } else if (asset.open_objections() == 0 && asset.status() == wire::ASSET_OBJECTED) {
        asset.set_status(asset.status_before());
        asset.clear_status_before();
    }
}

void count_decision(Overlay& overlay, std::string_view code,
                    const wire::ObjectionRecord& objection) {
    const Bytes key = keys::dismissals(code);
    auto dismissals = load<wire::DismissalsRecord>(overlay, key).value_or(wire::DismissalsRecord());
    if (!objection.has_appeal() && objection.state() == wire::OBJECTION_DISMISSED) {
        dismissals.set_not_appealed(dismissals.not_appealed() + 1);
    } else if (objection.appeal().against() == wire::OBJECTION_DISMISSED &&
               dismissals.open_appeals() > 0) {
        dismissals.set_open_appeals(dismissals.open_appeals() - 1);
    } else {
        return;
    }
    dismissals.set_appeal_ends_ms(
        std::max(dismissals.appeal_ends_ms(), objection.appeal_ends_ms()));
    store(overlay, key, dismissals);
}

}  // namespace

Verdict ResolveObjectionContract::preflight(const Operation& operation,
                                            const Context& /*context*/) {
    return check_reason(operation.reason());
}

Verdict ResolveObjectionContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Operation& operation = stage.operation;
    const Context& context = stage.context;
    SANQUAN_TRY_PASS(require_asset(view, operation.asset()));
    const wire::AssetRecord asset = load_asset(view, operation.asset());
    const auto objection =
        load<wire::ObjectionRecord>(view, keys::objection(operation.asset(), operation.objector()));
    const bool appealed = is_appealed(objection);
    // The market's supervisor may be the sector's only authority: a member of the leading group judges its objection, too.
    const bool stands_in =
        holds_role(view, context, operation.objector(), wire::INFORMATISATION_AUTHORITY) &&
        holds_role(view, context, context.sender, wire::LEADING_GROUP) &&
        share_of(asset, context.sender) == 0;
    const bool overdue =
        objection && replaces_silent_office(view, context, asset, TimeMs{objection->time_ms()});
    if (!appealed && !stands_in && !overdue) {
        SANQUAN_TRY_PASS(impartial_authority(view, context, operation.asset(), asset));
    }
    // A suspension must not keep an appeal from being decided.
    const bool open =
        objection && (appealed || objection->state() == wire::OBJECTION_OPEN) &&
        (asset.status() == wire::ASSET_OBJECTED || asset.status() == wire::ASSET_SUSPENDED);
    if (!open) {
        return refuse(Code::kNoSuchObjection,
                      {fact("asset", operation.asset()), fact("objector", operation.objector())});
    }
    if (operation.objector() == context.sender) {
        return refuse(Code::kObjectorResolves, {fact("objector", operation.objector())});
    }
    return appealed ? appeal_authority(view, context, asset, *objection) : kPass;
}

Outcome ResolveObjectionContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Operation& operation = stage.operation;
    const Context& context = stage.context;
    const Bytes key = keys::objection(operation.asset(), operation.objector());
    auto objection = load_existing<wire::ObjectionRecord>(overlay, key);
    TimeMs appeal_ends{0};
    if (objection.has_appeal()) {
        wire::ObjectionAppeal& appeal = *objection.mutable_appeal();
        appeal.set_resolved_by(context.sender);
        appeal.set_resolution(operation.reason());
        appeal.set_resolved_ms(context.time.value);
    } else {
        objection.set_resolved_by(context.sender);
        objection.set_resolution(operation.reason());
        objection.set_resolved_ms(context.time.value);
    }
    objection.set_state(operation.upheld() ? wire::OBJECTION_UPHELD : wire::OBJECTION_DISMISSED);
    const bool is_final =
        objection.has_appeal() &&
        !leaves_owners_appeal(overlay, context, load_asset(overlay, operation.asset()), objection);
    if (!is_final) {
        appeal_ends = add_periods(overlay, context.chain.profile, context.time,
                                  parameter(overlay, context, Parameter::kAssetAppealPeriods));
        objection.set_appeal_ends_ms(appeal_ends.value);
    }
    store(overlay, key, objection);
    if (context.has(Change::kDismissedObjectorsStopNoUse)) {
        count_decision(overlay, operation.asset(), objection);
    }

    wire::AssetRecord asset = load_asset_now(overlay, stage.context, operation.asset());
    decide(asset, operation.upheld(), appeal_ends);
    store(overlay, keys::asset(operation.asset()), asset);
    Outcome outcome{operation.asset(),
                    {fact("status", name_of(asset.status())),
                     fact("upheld", operation.upheld() ? "yes" : "no")}};
    outcome.facts.push_back(is_final ? fact("final", "yes") : fact("appeal_before", appeal_ends));
    return outcome;
}

}  // namespace sanquan::contracts
