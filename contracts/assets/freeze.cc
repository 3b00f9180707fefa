// Freeze: an authority stops an asset, an organisation or a listing from the next operation on, for
// a bounded time.
#include "contracts/assets/freeze.h"

#include <algorithm>

#include "contracts/assets/office_limits.h"
#include "contracts/assets/record_verdicts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::size_t kSubjectBytesMax = 128;

// What follows the record type in a subject key, or nothing when the key is not of that type.
ByteView id_in(ByteView subject, ByteView type) {
    const bool fits = subject.size() > type.size() + 1 && subject.starts_with(type) &&
                      subject[type.size()] == '/';
    return fits ? subject.substr(type.size() + 1) : ByteView();
}

TimeMs after_ratification_periods(TimeMs from, const Context& context, const ReadView& view) {
    return add_periods(view, context.chain.profile, from,
                       parameter(view, context, Parameter::kFreezeRatificationPeriods));
}

// The time to ratify that a freeze left unused, when it was lifted or ended before.
bool is_time_left(const wire::FreezeRecord& last, const Context& context) {
    return !last.ratified() && context.time.value < last.ratify_until_ms();
}

// Without the leading group a subject is held for the time to ratify, then left alone for as long,
// whoever asks: authorities that take turns are one to it. The time that one leaves unused is open
// to the others, so that no friendly freeze shields a subject.
Verdict check_renewal(const wire::Freeze& operation, const wire::FreezeRecord& last,
                      const Context& context, const ReadView& view) {
    if (last.ratified()) {
        return kPass;
    }
    const TimeMs open = after_ratification_periods(freeze_end(last), context, view);
    const bool is_open =
        context.time >= open || (is_time_left(last, context) && last.by() != context.sender);
    if (is_open && last.evidence() != operation.evidence()) {
        return kPass;
    }
    const bool lists_both = !context.has(Change::kFreezeNamesWhatIsMissing);
    std::vector<Fact> missing;
    if (lists_both || !is_open) {
        missing.push_back(fact("now_at_earliest", open));
    }
    if (lists_both || last.evidence() == operation.evidence()) {
        missing.push_back(fact("evidence", "new"));
    }
    return refuse(Code::kFreezeRenewed,
                  {fact("ended", freeze_end(last)), hex_fact("evidence", operation.evidence())},
                  std::move(missing));
}

}  // namespace

ByteView stopped_asset(ByteView subject) {
    const ByteView code = id_in(subject, "asset");
    return code.empty() ? id_in(subject, "suspension") : code;
}

Verdict require_freezer(const ReadView& view, const Context& context, ByteView subject) {
    const ByteView code = stopped_asset(subject);
    const auto asset =
        code.empty() ? std::nullopt : load<wire::AssetRecord>(view, keys::asset(code));
    if (asset && share_of(*asset, context.sender) > 0) {
        return refuse(Code::kRoleRequired,
                      {fact("organisation", context.sender), fact("owner", "yes")},
                      {fact("organisation", "an authority that owns no part of the asset")});
    }
    const ByteView sector = sector_of(code);
    if (!sector.empty() &&
        holds_role(view, context, context.sender, wire::SECTOR_AUTHORITY, sector)) {
        return kPass;
    }
    return require_any_role(
        view, context,
        {wire::SECRECY_AUTHORITY, wire::CYBER_SECURITY_AUTHORITY, wire::INFORMATISATION_AUTHORITY});
}

Verdict FreezeContract::preflight(const Operation& operation, const Context& context) {
    const ByteView subject = operation.subject();
    const bool has_type = !id_in(subject, "asset").empty() ||
                          !id_in(subject, "organisation").empty() ||
                          !id_in(subject, "listing").empty();
    if (!has_type || subject.size() > kSubjectBytesMax) {
        return refuse(Code::kBadFreezeSubject, {fact("subject", subject)});
    }
    SANQUAN_TRY_PASS(check_reason(operation.reason()));
    SANQUAN_TRY_PASS(check_digest("evidence", operation.evidence()));
    if (operation.expires_ms() <= context.time.value) {
        return refuse(Code::kBadPeriod,
                      {fact("expires", TimeMs{operation.expires_ms()}), fact("now", context.time)});
    }
    return kPass;
}

Verdict FreezeContract::check(const Preflighted<Operation>& preflighted, const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(require_freezer(view, context, operation.subject()));
    if (!exists(view, operation.subject())) {
        return refuse(Code::kBadFreezeSubject, {fact("subject", operation.subject())});
    }
    const ByteView organisation = id_in(operation.subject(), "organisation");
    if (holds_role(view, context, organisation, wire::LEADING_GROUP)) {
        return refuse(Code::kFreezeProtected, {fact("organisation", organisation)});
    }
    const std::uint64_t longest = parameter(view, context, Parameter::kFreezeMsMax);
    if (operation.expires_ms() - context.time.value > longest) {
        return refuse(Code::kBadPeriod, {fact("expires", TimeMs{operation.expires_ms()})},
                      {fact("at_most", TimeMs{context.time.value + longest})});
    }
    const auto last = load<wire::FreezeRecord>(view, keys::freeze(operation.subject()));
    if (last && context.time < freeze_end(*last)) {
        return refuse(Code::kAlreadyFrozen,
                      {fact("frozen_by", last->by()), fact("until", freeze_end(*last))});
    }
    if (last) {
        SANQUAN_TRY_PASS(check_renewal(operation, *last, context, view));
    }
    const ByteView code = stopped_asset(operation.subject());
    return !code.empty() && context.has(Change::kSuspensionsLapse)
               ? check_stop_renewal(view, context, code)
               : kPass;
}

Outcome FreezeContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::freeze(operation.subject());
    const auto last = load<wire::FreezeRecord>(overlay, key);
    const bool continues = last && is_time_left(*last, context);
    wire::FreezeRecord record;
    record.set_by(context.sender);
    record.set_reason(operation.reason());
    record.set_evidence(operation.evidence());
    record.set_since_ms(context.time.value);
    record.set_expires_ms(operation.expires_ms());
    record.set_ratify_until_ms(
        continues ? last->ratify_until_ms()
                  : after_ratification_periods(context.time, context, overlay).value);
    const ByteView code = stopped_asset(operation.subject());
    if (!code.empty() && context.has(Change::kSuspensionsLapse)) {
        record.set_ratify_until_ms(ratification_deadline(overlay, context, code).value);
    }
    store(overlay, key, record);
    record_verdicts_of_subject(overlay, context, operation.subject());
    return {operation.subject(),
            {fact("until", freeze_end(record)),
             fact("ratify_until", TimeMs{record.ratify_until_ms()})}};
}

}  // namespace sanquan::contracts
