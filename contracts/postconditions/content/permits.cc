// Two statements give an asset a title to the content of an earlier one: its owners' consent, and an authority's decision.
#include <algorithm>
#include <cstdint>
#include <set>

#include "contracts/assets/office_limits.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/policy/statements.h"
#include "contracts/postconditions/content/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/majority.h"
#include "contracts/rights/revision.h"
#include "ledger/model/content_keys.h"

namespace sanquan::contracts::content_postcondition {
namespace {

struct CopyCase {
    std::string code;
    wire::AssetRecord asset;
    Bytes digest;
    bool rests = false;
    ContentHolders earlier;

    CopyCase(const ReadView& view, const wire::StatementRecord& statement)
        : code(statement.asset()),
          asset(load_asset(view, code)),
          digest(from_hex(statement_value(statement.terms(), "digest")).value_or(Bytes())),
          rests(twin_rests(view, code, asset)),
          earlier(holders_before(view, code, holders_of(view, digest))) {
        if (rests) {
            earlier.assign(1, wire::ContentHolder());
            earlier.front().set_asset(lead_of(view, code));
        }
    }

    [[nodiscard]] Verdict refuse_needless() const {
        return refuse(Code::kNotACopy, {fact("asset", code), hex_fact("digest", digest)},
                      {fact("digest", "the content of an earlier asset of other owners")});
    }
};

void store_permit(Overlay& overlay, const CopyCase& copy, wire::CopyTitle title,
                  const wire::StatementRecord& statement, const std::string& holder) {
    wire::CopyPermitRecord permit;
    permit.set_holder(holder);
    permit.set_title(title);
    permit.set_statement(statement.id());
    store(overlay, keys::copy_permit(copy.code, copy.digest), permit);
    wire::ContentTiesRecord ties = load_ties(overlay, copy.code);
    if (copy.rests) {
        ties.set_released(true);
        ties.set_copy_of(copy.earlier.front().asset());
    } else if (ties.title() <= wire::COPY_TWIN || copy.asset.content() != copy.digest) {
        return;  // the ties are written when the asset takes on the content
    }
    ties.set_title(title);
    store(overlay, keys::content_ties(copy.code), ties);
}

// Giving the content away takes the majority that a sale takes.
Verdict may_consent(const ReadView& view, const Context& context, const std::string& lead) {
    SANQUAN_TRY_PASS(certified(view, context, lead));
    SANQUAN_TRY_PASS(
        require_majority(view, context, load_asset(view, lead), Parameter::kDisposalMajority));
    Twins twins = twins_of(view, lead);
    if (twins.record.licensed().empty()) {
        twins.record.add_licensed(lead);
    }
    for (const std::string& twin : twins.record.licensed()) {
        if (has_exclusive_right(view, context, twin, wire::OPERATION_MANAGEMENT) ||
            has_exclusive_right(view, context, twin, wire::USAGE)) {
            return refuse(Code::kContentExclusive, {fact("asset", twin)},
                          {fact("after", "the end of the exclusive right")});
        }
    }
    return kPass;
}

Verdict list_copy(WriteSet& writes, const std::string& lead, const std::string& code) {
    Overlay& overlay = writes.overlay;
    Twins twins = twins_of(overlay, lead);
    auto& copies = *twins.record.mutable_copies();
    const auto leaves = [&](const std::string& copy) {
        const wire::AssetRecord asset = load_asset(overlay, copy);
        return copy == code ||
               (has_ended(asset.status()) && writes.context.time.value >= asset.appeal_ends_ms());
    };
    copies.erase(std::remove_if(copies.begin(), copies.end(), leaves), copies.end());
    if (copies.size() >= kTiedAssetsMax) {
        return refuse(Code::kCopiesFull, {fact("asset", lead)},
                      {fact("at_most", std::uint64_t{kTiedAssetsMax})});
    }
    twins.record.add_copies(code);
    store_twins(overlay, twins);
    note_burden(overlay, writes.context, lead);
    for (const std::string& twin : twins.record.licensed()) {
        if (twin != lead) {
            note_burden(overlay, writes.context, twin);
        }
    }
    writes.outcome.facts.push_back(fact("copy_of", lead));
    return kPass;
}

// BOUND: one decision opens an appeal to the owners of the earliest assets, as many as one asset can have.
std::set<std::string> overruled_owners(const ReadView& view, const Context& context,
                                       const CopyCase& copy) {
    std::set<std::string> owners;
    for (const wire::ContentHolder& holder : copy.earlier) {
        const wire::AssetRecord lead = load_asset(view, lead_of(view, holder.asset()));
        const bool was_ruled_out =
            lead.appeal_ends_ms() != 0 && context.time.value >= lead.appeal_ends_ms();
        for (const wire::OwnershipShare& owner : lead.owners()) {
            if (!was_ruled_out && owners.size() < limits::kOwnersMax) {
                owners.insert(owner.organisation());
            }
        }
    }
    return owners;
}

// The decision counts as the dismissal of each owner's objection, so the usual appeal applies and no sale outruns it.
void open_appeals(WriteSet& writes, const std::set<std::string>& owners,
                  const wire::StatementRecord& decision) {
    Overlay& overlay = writes.overlay;
    const Context& context = writes.context;
    const TimeMs ends = add_periods(overlay, context.chain.profile, context.time,
                                    parameter(overlay, context, Parameter::kAssetAppealPeriods));
    wire::ObjectionRecord dismissed;
    dismissed.set_state(wire::OBJECTION_DISMISSED);
    dismissed.set_reason(std::string(kCopyDecisionForm).append(" ").append(decision.id()));
    dismissed.set_evidence(decision.terms().evidence());
    dismissed.set_time_ms(context.time.value);
    dismissed.set_resolved_by(context.sender);
    dismissed.set_resolution(std::string(statement_value(decision.terms(), "reason")));
    dismissed.set_resolved_ms(context.time.value);
    dismissed.set_appeal_ends_ms(ends.value);

    const Bytes key = keys::dismissals(decision.asset());
    auto dismissals = load<wire::DismissalsRecord>(overlay, key).value_or(wire::DismissalsRecord());
    for (const std::string& owner : owners) {
        const Bytes objection = keys::objection(decision.asset(), owner);
        const auto own = peek<wire::ObjectionRecord>(overlay, objection);
        if (own && own->state() != wire::OBJECTION_DISMISSED) {
            continue;  // the owner is being heard already
        }
        dismissals.set_not_appealed(dismissals.not_appealed() +
                                    (own && !own->has_appeal() ? 0 : 1));
        store(overlay, objection, dismissed);
    }
    dismissals.set_appeal_ends_ms(std::max(dismissals.appeal_ends_ms(), ends.value));
    store(overlay, key, dismissals);
    writes.outcome.facts.push_back(fact("appeal_before", ends));
}

}  // namespace

// A sale looks for revisions only where an index of grants exists.
void note_burden(Overlay& overlay, const Context& context, const std::string& code) {
    note_revision(overlay, context, code);
    if (!exists<tables::Grants>(overlay, code)) {
        wire::GrantIndexRecord index;
        index.set_usage_until_ms(context.time.value);
        store(overlay, keys::grants(code), index);
    }
}

Verdict guard_copy_consent(WriteSet& writes, const wire::StatementRecord& consent) {
    const ReadView& view = writes.overlay;
    const Context& context = writes.context;
    const CopyCase copy(view, consent);
    wire::AssetRecord with_content = copy.asset;
    with_content.set_content(copy.digest);
    const ContentClaim claim = claim_to(view, context, copy.code, with_content, copy.digest);
    if (!claim.lacks_title()) {
        return copy.refuse_needless();
    }
    for (const wire::ContentHolder& holder : copy.earlier) {
        const std::string lead = lead_of(view, holder.asset());
        if (share_of(load_asset(view, lead), context.sender) > 0 &&
            can_pass_on(view, context, holder)) {
            SANQUAN_TRY_PASS(may_consent(view, context, lead));
            store_permit(writes.overlay, copy, wire::COPY_CONSENTED, consent, holder.asset());
            return list_copy(writes, lead, copy.code);
        }
    }
    return refuse(
        Code::kStatementSigner, {fact("sender", context.sender), fact("form", kCopyConsentForm)},
        {fact("signers", "the owners of " + lead_of(view, claim.earlier)),
         fact("authority_decides", copy_command(kCopyDecisionForm, copy.code, copy.digest))});
}

Verdict guard_copy_decision(WriteSet& writes, const wire::StatementRecord& decision) {
    const ReadView& view = writes.overlay;
    const Context& context = writes.context;
    const CopyCase copy(view, decision);
    if (!replaces_silent_office(view, context, copy.asset, TimeMs{copy.asset.notice_ends_ms()}) ||
        !copy.asset.certificate().empty()) {
        SANQUAN_TRY_PASS(impartial_authority(view, context, copy.code, copy.asset));
    }
    if (has_ended(copy.asset.status())) {
        return refuse(Code::kAssetEnded, {fact("status", name_of(copy.asset.status()))});
    }
    const auto permit = peek<tables::CopyPermit>(view, copy.code, in_hex(copy.digest));
    if (copy.earlier.empty() || (permit && !copy.rests)) {
        return copy.refuse_needless();
    }
    writes.outcome.facts.push_back(fact("copy_of", copy.earlier.front().asset()));
    if (const auto owners = overruled_owners(view, context, copy); !owners.empty()) {
        open_appeals(writes, owners, decision);
    }
    store_permit(writes.overlay, copy, wire::COPY_DECIDED, decision, "");
    return kPass;
}

}  // namespace sanquan::contracts::content_postcondition
