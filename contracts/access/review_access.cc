#include "contracts/access/review_access.h"

#include <algorithm>
#include <string>
#include <utility>

#include "contracts/assets/edition_stops.h"
#include "contracts/assets/open_reviews.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/parties/team_keys.h"
#include "contracts/policy/provision.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/use_chain.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::contracts {
namespace {

std::optional<AccessTerms> reviewed_sample(const ReadView& view, const Context& office,
                                           const std::string& code) {
    AccessTerms terms;
    terms.basis = AccessBasis::kSample;
    terms.seller = largest_owner(*peek_asset(view, code));
    terms.fingerprint = consented_sample(view, office, code);
    return !terms.fingerprint.empty() && is_reviewing(view, office, code)
               ? std::optional(std::move(terms))
               : std::nullopt;
}

// An office that reviews certain editions may download only those, unless it may stop the others.
std::optional<AccessTerms> reviewed_file(const ReadView& view, const Context& office,
                                         const AccessQuestion& question) {
    const std::string& code = question.asset;
    const FileRequest request = file_request_of(view, office, code);
    const bool is_concerned = question.asker == office.sender || question.asker == request.seller ||
                              question.asker == host_of(view, office, request.seller, code);
    if (request.answer != FileAnswer::kAgreed || !is_concerned) {
        return std::nullopt;
    }
    AccessTerms terms;
    terms.basis = AccessBasis::kReview;
    terms.seller = request.seller;
    terms.edition = question.edition;
    if (!awaits_office(view, office, code, request.terms)) {
        const auto waiting = editions_awaiting(view, office, code);
        const auto found =
            terms.edition == 0 ? waiting.begin() : std::ranges::find(waiting, terms.edition);
        if (found != waiting.end()) {
            terms.edition = *found;
        } else if (!supervises_asset(view, office, code)) {
            return std::nullopt;
        }
    }
    if (terms.edition == 0) {
        terms.fingerprint = peek_asset(view, code)->content();
        terms.edition = edition_with(view, code, terms.fingerprint);
    } else if (const auto edition = find_edition(view, code, terms.edition)) {
        terms.fingerprint = edition->content();
    }
    return terms;
}

// An office must see what it has stopped in order to lift the stop, and so must whoever hears the appeal.
bool judges_stop_by(const ReadView& view, const Context& now, const AccessTerms& terms,
                    const std::string& stopper) {
    return now.has(Change::kSupervisorsDownload) && terms.basis == AccessBasis::kReview &&
           (terms.holder == stopper || holds_role(view, now, terms.holder, wire::LEADING_GROUP));
}

// Even a reviewer gets no data that another office has barred, or whose consent was withdrawn.
Verdict check_reviewed_data(const ReadView& view, const Context& now, const AccessTerms& terms) {
    const std::string& code = terms.asset;
    SANQUAN_TRY_PASS(require_active(view, now, terms.holder));
    SANQUAN_TRY_PASS(require_active(view, now, terms.seller));
    if (const auto freeze = active_freeze(view, now, keys::asset(code));
        freeze && !judges_stop_by(view, now, terms, freeze->by())) {
        return require_not_frozen(view, now, keys::asset(code));
    }
    const wire::AssetRecord judged = with_all_verdicts(view, now, code, *peek_asset(view, code));
    SANQUAN_TRY_PASS(below_core(code, judged));
    SANQUAN_TRY_PASS(no_negative_review(code, judged));
    const Bytes& content =
        terms.basis == AccessBasis::kSample ? judged.content() : terms.fingerprint;
    if (content.empty()) {
        return refuse(Code::kAccessNoContent);
    }
    if (const auto stopped = edition_that_bars(view, content);
        stopped && !judges_stop_by(view, now, terms, stopped->stop().by())) {
        return refuse(Code::kEditionStopped);
    }
    // The provider's answer to the office's request is a consent that names its recipient.
    const auto provision = find_provision(view, now, code);
    const bool has_consent =
        terms.basis == AccessBasis::kReview && provision && provision->provider == terms.seller;
    return !has_consent && is_raw_public_data(view, now, code, content)
               ? refuse(Code::kAccessRawPublicData)
               : require_not_withdrawn(view, now, code, content);
}

}  // namespace

std::optional<Access> access_for_review(const ReadView& view, const Context& now,
                                        const AccessQuestion& question) {
    if (question.names_licence() || !question.key || !now.has(Change::kReviewersDownload) ||
        require_asset(view, question.asset).refused()) {
        return std::nullopt;
    }
    const auto key = find_key_with(view, *question.key, power::kDecide, now.time);
    if (!key) {
        return std::nullopt;
    }
    const Context office{now.chain, now.height,          now.time,    {},
                         0,         key->organisation(), now.signers, now.rules};
    auto terms = question.is_sample ? reviewed_sample(view, office, question.asset)
                                    : reviewed_file(view, office, question);
    if (!terms) {
        return std::nullopt;
    }
    terms->asset = question.asset;
    terms->holder = office.sender;
    const Verdict verdict = check_reviewed_data(view, now, *terms);
    return Access{verdict.refused() ? verdict.refusal().code : Code::kOk, std::move(terms), *key};
}

}  // namespace sanquan::contracts
