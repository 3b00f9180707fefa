#include "contracts/assets/office_limits.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "contracts/assets/named_stops.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/rules.h"
#include "contracts/policy/stand_ins.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/use_chain.h"
#include "contracts/rights/sources.h"
#include "ledger/model/suite.h"

namespace sanquan::contracts {
namespace {

TimeMs periods_after(TimeMs from, Parameter periods, const ReadView& view, const Context& context) {
    return add_periods(view, context.chain.profile, from, parameter(view, context, periods));
}

// The asset's unratified freeze or suspension that ends last.
std::optional<wire::FreezeRecord> last_unratified_stop(const ReadView& view, const Context& context,
                                                       std::string_view code) {
    std::optional<wire::FreezeRecord> last;
    for (const Bytes& key : {keys::freeze(keys::asset(code)), keys::suspension(code)}) {
        auto stop = load<wire::FreezeRecord>(view, key);
        // A friendly office could otherwise use a suspension to shorten or prevent a security authority's freeze.
        if (stop && key == keys::suspension(code) && stop->by() != context.sender &&
            require_any_role(view, context,
                             {wire::SECRECY_AUTHORITY, wire::CYBER_SECURITY_AUTHORITY})
                .passed()) {
            continue;
        }
        if (stop && !stop->ratified() && (!last || freeze_end(*last) < freeze_end(*stop))) {
            last = std::move(stop);
        }
    }
    return last;
}

}  // namespace

Verdict check_stop_renewal(const ReadView& view, const Context& context, std::string_view code) {
    const auto last = last_unratified_stop(view, context, code);
    if (!last || context.time.value < last->ratify_until_ms()) {
        return kPass;
    }
    const TimeMs open =
        periods_after(freeze_end(*last), Parameter::kFreezeRatificationPeriods, view, context);
    return context.time >= open
               ? kPass
               : refuse(Code::kStopRenewed, {fact("asset", code), fact("ended", freeze_end(*last))},
                        {fact("not_before", open)});
}

TimeMs ratification_deadline(const ReadView& view, const Context& context, std::string_view code) {
    const auto last = last_unratified_stop(view, context, code);
    return last && context.time.value < last->ratify_until_ms()
               ? TimeMs{last->ratify_until_ms()}
               : periods_after(context.time, Parameter::kFreezeRatificationPeriods, view, context);
}

TimeMs begin_suspension(Overlay& overlay, const Context& context,
                        const wire::ChangeAssetStatus& change) {
    const TimeMs deadline = ratification_deadline(overlay, context, change.asset());
    wire::FreezeRecord term;
    term.set_by(context.sender);
    term.set_reason(change.reason());
    term.set_evidence(change.evidence());
    term.set_since_ms(context.time.value);
    term.set_expires_ms(deadline.value);
    term.set_ratify_until_ms(deadline.value);
    store(overlay, keys::suspension(change.asset()), term);
    return deadline;
}

void end_suspension(Overlay& overlay, const Context& context, std::string_view code) {
    auto term = load<wire::FreezeRecord>(overlay, keys::suspension(code));
    if (term && context.time < freeze_end(*term)) {
        term->set_expires_ms(context.time.value);
        store(overlay, keys::suspension(code), *term);
    }
}

bool may_overrule_suspension(const ReadView& view, const Context& context, std::string_view code,
                             const wire::AssetRecord& asset) {
    if (!context.has(Change::kSuspensionsLapse) || share_of(asset, context.sender) > 0 ||
        !holds_role(view, context, context.sender, wire::LEADING_GROUP)) {
        return false;
    }
    const auto term = load<wire::FreezeRecord>(view, keys::suspension(code));
    return !term || !term->ratified();
}

Verdict check_ruling(const ReadView& view, const Context& context,
                     const wire::ChangeAssetStatus& change) {
    if (change.change() == wire::CANCEL && change.evidence().empty() &&
        parameter(view, context, Parameter::kCancelNeedsEvidence) != 0) {
        return refuse(Code::kMissingField, {fact("field", "evidence")},
                      {fact("evidence", "the " + std::string(label(context.chain.content_hash())) +
                                            " of the decision's grounds")});
    }
    // An office that lost on appeal could otherwise repeat its ruling at once.
    if (exists<tables::Objection>(view, change.asset(), context.sender)) {
        return refuse(Code::kAuthorityHeard,
                      {fact("asset", change.asset()), fact("sender", context.sender)},
                      {fact("sender", "another authority")});
    }
    return kPass;
}

TimeMs record_ruling(Overlay& overlay, const Context& context,
                     const wire::ChangeAssetStatus& change) {
    const TimeMs appeal_ends =
        periods_after(context.time, Parameter::kAssetAppealPeriods, overlay, context);
    wire::ObjectionRecord ruling;
    ruling.set_state(wire::OBJECTION_UPHELD);
    ruling.set_reason(change.reason());
    ruling.set_evidence(change.evidence());
    ruling.set_time_ms(context.time.value);
    ruling.set_resolved_by(context.sender);
    ruling.set_resolved_ms(context.time.value);
    ruling.set_appeal_ends_ms(appeal_ends.value);
    store(overlay, keys::objection(change.asset(), context.sender), ruling);
    return appeal_ends;
}

bool replaces_silent_office(const ReadView& view, const Context& context,
                            const wire::AssetRecord& asset, TimeMs due) {
    return context.has(Change::kAssetOfficesHaveStandIns) && share_of(asset, context.sender) == 0 &&
           stands_in(view, context, "registration", due);
}

bool loses_right_with(const ReadView& view, const Context& context, const std::string& code,
                      const std::string& product) {
    if (!context.has(Change::kHoldersAppealObjections) ||
        (!product.empty() && std::ranges::count(sources_of_asset(view, product), code,
                                                &wire::AggregationInput::asset) == 0)) {
        return false;
    }
    Stop end{.target = keys::asset(product.empty() ? code : product)};
    end.statement.mutable_terms()->set_subject(end.target);
    return is_affected(view, context, end);
}

bool leaves_owners_appeal(const ReadView& view, const Context& context,
                          const wire::AssetRecord& asset, const wire::ObjectionRecord& objection) {
    const std::string& appellant = objection.appeal().appealed_by();
    return context.has(Change::kHoldersAppealObjections) &&
           objection.state() == wire::OBJECTION_UPHELD &&
           objection.appeal().against() == wire::OBJECTION_UPHELD &&
           share_of(asset, appellant) < share_of(asset, largest_owner(asset)) &&
           !holds_role(view, context, appellant, wire::LEADING_GROUP);
}

}  // namespace sanquan::contracts
