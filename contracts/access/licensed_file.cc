// May a buyer or a holder download the file?
#include "contracts/access/questions.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/gate/licensee.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/grants/use_chain.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace questions {
namespace {

// How long after a paid use its download outlasts a seller's revocation: one day.
constexpr std::uint64_t kPaidDownloadMs = 86'400'000;

// A use that was recorded stays good for its download, even if it was the last one.
Verdict require_recorded_use(const ReadView& view, const AccessTerms& terms,
                             const std::string& reference) {
    const auto use = reference.empty()
                         ? nullptr
                         : peek<tables::Reference>(view, terms.holder, kUseReference, reference);
    if (use && use->subject() == terms.grant) {
        return kPass;
    }
    return refuse(terms.uses_left == 0U ? Code::kUseCountExceeded : Code::kAccessUseNeeded);
}

// Whoever was paid for a use cannot take its download back by revoking the licence. An authority can.
void overlook_sellers_revocation(const std::string& grant, const Context& now, Overlay& scratch) {
    const auto usage = or_blank(peek<tables::Use>(scratch, grant));
    if (now.time.value > usage->last_use_ms() + kPaidDownloadMs) {
        return;
    }
    for (const GrantLink& link : grant_chain(scratch, grant)) {
        const std::string& revoker = link.record->revoked_by();
        if (revoker == link.record->grantor() ||
            share_of(*peek_asset(scratch, link.record->asset()), revoker) > 0) {
            wire::GrantRecord restored = *link.record;
            restored.clear_revoked_ms();
            store(scratch, keys::grant(link.id), restored);
        }
    }
}

// The licence's expiry does not shorten the week of a subscription's last editions.
void overlook_expiry(const AccessTerms& terms, const Context& now, Overlay& scratch) {
    if (!terms.order.empty() && late_downloads_end(scratch, now, terms.order) != 0) {
        wire::GrantRecord longer = *peek_existing<tables::Grant>(scratch, terms.grant);
        longer.set_valid_until_ms(now.time.value + 1);
        store(scratch, keys::grant(terms.grant), longer);
    }
}

Verdict check_listed_file(const ReadView& view, const Context& now,
                          const wire::CreateListing& listing) {
    AccessTerms terms;
    terms.asset = listing.asset();
    if (const auto asset = peek<tables::Asset>(view, listing.asset())) {
        terms.fingerprint = asset->content();
    }
    SANQUAN_TRY_PASS(require_servable(view, now, terms));
    return require_time_permits(listing.constraints(), now);
}

}  // namespace

Verdict require_servable(const ReadView& view, const Context& now, const AccessTerms& terms) {
    if (terms.fingerprint.empty()) {
        return refuse(Code::kAccessNoContent);
    }
    if (is_open_data(view, now, terms.asset)) {
        return kPass;
    }
    const bool is_raw = is_raw_public_data(view, now, terms.asset, terms.fingerprint);
    const bool needs_consent =
        is_raw || approved_way(view, terms.asset) ||
        find_consent(view, now, kDeliveryConsentForm, terms.asset, terms.holder);
    if (needs_consent && terms.basis == AccessBasis::kGrant && is_owners_gift(view, terms.grant)) {
        if (const Verdict named = may_receive(view, now, terms.asset, terms.holder);
            named.refused()) {
            const bool misleads = !is_raw && named.refusal().code == Code::kAccessRawPublicData;
            return misleads ? refuse(Code::kProvisionEnded) : named;
        }
        // Other gifts need no review.
        return tradable(view, now, terms.asset, {});
    }
    return is_raw ? refuse(Code::kAccessRawPublicData) : kPass;
}

Verdict check_licensed_file(const ReadView& view, const Context& now, const AccessTerms& terms,
                            const std::string& use) {
    SANQUAN_TRY_PASS(require_active(view, now, terms.seller));
    if (terms.must_deliver && terms.fingerprint.empty()) {
        return refuse(Code::kAccessNoContent);
    }
    Verdict recorded = terms.is_metered ? require_recorded_use(view, terms, use) : kPass;
    const bool has_paid_fee = terms.basis == AccessBasis::kOrder
                                  ? exists<tables::FirstFee>(view, terms.order)
                                  : terms.is_paid_by_use && recorded.passed();
    const Taking taking{
        .kind = has_paid_fee ? Taking::Kind::kDownloadOfPaidUse : Taking::Kind::kDownload,
        .content = terms.fingerprint};
    Overlay scratch(view);
    overlook_expiry(terms, now, scratch);
    if (has_paid_fee && terms.basis == AccessBasis::kGrant && now.has(Change::kPaidUsesKept)) {
        overlook_sellers_revocation(terms.grant, now, scratch);
    }
    SANQUAN_TRY_PASS(terms.basis == AccessBasis::kOrder
                         ? try_order(terms, taking, now, scratch)
                         : try_use(terms.grant, taking, now, scratch));
    SANQUAN_TRY_PASS(require_servable(view, now, terms));
    return recorded;
}

}  // namespace questions

Code decide_listed_file(const ReadView& view, const BlockContext& block,
                        const wire::CreateListing& listing) {
    const Verdict verdict = questions::check_listed_file(view, question_context(block), listing);
    return verdict.refused() ? verdict.refusal().code : Code::kOk;
}

}  // namespace sanquan::contracts
