#include "contracts/postconditions/stop/revocation_guard.h"

#include <cstdint>
#include <string>
#include <utility>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/assets/revocation_stops.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/postconditions/stop/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/majority.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/ownership_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts::stop_postcondition {
namespace {

Verdict record_revocation(WriteSet& writes, ByteView subject, wire::RevocationRecord revocation) {
    Overlay& overlay = writes.overlay;
    const Context& context = writes.context;
    SANQUAN_TRY_PASS(check_verdict_pause(writes, revocation_case_key(subject)));
    const TimeMs appeal_ends =
        add_periods(overlay, context.chain.profile, context.time,
                    parameter(overlay, context, Parameter::kStopAppealPeriods));
    revocation.set_by(context.sender);
    revocation.set_time_ms(context.time.value);
    revocation.set_appeal_ends_ms(appeal_ends.value);
    revocation.set_final_ms(appeal_ends.value);
    store(overlay, keys::revocation(subject), revocation);
    for (const std::string& id : revocation.grants()) {
        note_revocation_stop(overlay, context, id, kUntilDecided);
    }
    auto& facts = writes.outcome.facts;
    facts.push_back(fact("stop", keys::revocation(subject)));
    facts.push_back(fact("appeal_before", appeal_ends));
    facts.push_back(revocation.evidence().empty() ? fact("evidence", "none")
                                                  : hex_fact("evidence", revocation.evidence()));
    return kPass;
}

// An office that gave the right, or owns enough of the asset, is a party like any other.
bool is_revoked_by_party(const WriteSet& writes, const wire::GrantRecord& grant) {
    const Context& context = writes.context;
    const wire::AssetRecord asset = load_asset(writes.overlay, grant.asset());
    // Products may rest on an operation right, and its holder cannot sign away their owners' appeal.
    const bool is_given_up = context.signers.contains(grant.holder()) &&
                             (grant.right() == wire::USAGE || share_of(asset, context.sender) > 0);
    return is_given_up || (!grant.parent().empty() && grant.grantor() == context.sender) ||
           (share_of(asset, context.sender) > 0 &&
            require_blocking_share(writes.overlay, context, asset).passed());
}

Verdict guard_revoked_grant(WriteSet& writes, const Written<wire::GrantRecord>& grant) {
    const ReadView& view = writes.overlay;
    const wire::RevokeRight& stated = writes.operation.revoke_right();
    if (is_revoked_by_party(writes, *grant.after)) {
        return kPass;
    }
    if (stated.evidence().empty() &&
        parameter(view, writes.context, Parameter::kRevokeNeedsEvidence) != 0) {
        return refuse(Code::kMissingField, {fact("field", "evidence")},
                      {parameter_fact(view, writes.context, Parameter::kRevokeNeedsEvidence)});
    }
    wire::RevocationRecord revocation;
    revocation.set_reason(stated.reason());
    revocation.set_evidence(stated.evidence());
    // Otherwise its owners had revoked it, and it served only the products that they had sold.
    if (grant.before->revoked_ms() == 0) {
        revocation.add_grants(std::string(grant.id));
        revocation.set_keeps_place(is_paid(view, writes.context, grant.id, *grant.after) ||
                                   exists<tables::GrantPledge>(view, grant.id));
    }
    return record_revocation(writes, keys::grant(grant.id), std::move(revocation));
}

Verdict guard_revoked_agreement(WriteSet& writes, const Written<wire::AgreementRecord>& agreement) {
    if (agreement.after->status() == agreement.before->status() ||
        is_party_to(*agreement.after, writes.context.sender)) {
        return kPass;
    }
    wire::RevocationRecord revocation;
    revocation.set_reason(writes.operation.change_agreement().reason());
    revocation.set_evidence(writes.operation.change_agreement().evidence());
    revocation.set_keeps_place(true);
    revocation.set_former_status(static_cast<std::uint32_t>(agreement.before->status()));
    revocation.set_former_until_ms(agreement.before->ends_ms());
    for (const wire::AgreedLicence& licence : agreement.after->licences()) {
        if (peek_term(writes.before(), licence.grant())->revoked_ms() !=
            peek_term(writes.overlay, licence.grant())->revoked_ms()) {
            revocation.add_grants(licence.grant());
        }
    }
    return record_revocation(writes, keys::agreement(agreement.id), std::move(revocation));
}

Verdict guard_revoked_listing(WriteSet& writes, const Written<wire::ListingRecord>& listing) {
    if (listing.after->status() != wire::LISTING_REVOKED) {
        return kPass;
    }
    wire::RevocationRecord revocation;
    revocation.set_reason(writes.operation.change_listing().reason());
    revocation.set_former_status(static_cast<std::uint32_t>(listing.before->status()));
    return record_revocation(writes, keys::listing(listing.id), std::move(revocation));
}

Verdict guard_revoked_role(WriteSet& writes, const Written<wire::RoleRecord>& role) {
    const Bytes subject = RecordKey{StateTable::kRole, role.id}.joined();
    // A role that is granted again leaves nothing to appeal.
    if (role.after && exists<tables::Revocation>(writes.overlay, subject)) {
        writes.overlay.erase(keys::revocation(subject));
    }
    // A vote of the leading group is final, and no office ends a franchise alone.
    if (role.after || !writes.operation.has_revoke_role() ||
        writes.operation.revoke_role().role() == wire::PLATFORM_COMPANY) {
        return kPass;
    }
    wire::RevocationRecord revocation;
    revocation.set_reason(writes.operation.revoke_role().reason());
    revocation.set_former_until_ms(role.before->valid_until_ms());
    revocation.set_lead(role.before->lead());
    return record_revocation(writes, subject, std::move(revocation));
}

Verdict guard_corrected_credit(WriteSet& writes,
                               const Written<wire::CorrectionRecord>& correction) {
    const Bytes subject = keys::correction(correction.id);
    const wire::Money& taken = correction.after->taken();
    auto& facts = writes.outcome.facts;
    facts.insert(facts.begin(),
                 {fact("member", correction.after->member()), fact("currency", taken.currency()),
                  fact("amount", amount_of(taken))});
    if (correction.before) {  // it was overruled
        return kPass;
    }
    wire::RevocationRecord revocation;
    revocation.set_reason(correction.after->terms().reason());
    return record_revocation(writes, subject, std::move(revocation));
}

}  // namespace

Verdict guard_revocations(WriteSet& writes) {
    if (!writes.context.has(Change::kRevocationsAppealable)) {
        return kPass;
    }
    if (writes.operation.has_revoke_right()) {
        return writes.each<tables::Grant>(guard_revoked_grant);
    }
    if (writes.operation.has_change_agreement()) {
        return writes.each<tables::Agreement>(guard_revoked_agreement);
    }
    if (writes.operation.has_change_listing()) {
        return writes.each<tables::Listing>(guard_revoked_listing);
    }
    if (writes.operation.has_correct_credit() || writes.operation.has_decide_stop()) {
        SANQUAN_TRY_PASS(writes.each<tables::Correction>(guard_corrected_credit));
    }
    return writes.each<tables::Role>(guard_revoked_role);
}

}  // namespace sanquan::contracts::stop_postcondition
