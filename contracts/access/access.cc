#include "contracts/access/access.h"

#include "contracts/access/questions.h"
#include "contracts/access/review_access.h"
#include "contracts/core/explain.h"
#include "contracts/parties/team_keys.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/stops/clock.h"

namespace sanquan::contracts {
namespace questions {
namespace {

Verdict judge_access(const ReadView& view, const Context& now, const AccessQuestion& question,
                     Access& access) {
    if (question.is_sample) {
        return judge_sample(view, now, question, access);
    }
    if (!question.names_licence()) {
        if (is_open_data(view, now, question.asset)) {
            return judge_open_file(view, now, question, access);
        }
        const Verdict verdict = judge_owners_file(view, now, question, access);
        return !access.terms && approved_way(view, question.asset) == ProvisionWay::kOpen
                   ? refuse(Code::kProvisionEnded)
                   : verdict;
    }
    // SECURITY: somebody else's order looks like one that does not exist.
    std::optional<AccessTerms>& terms = access.terms = terms_of_licence(view, now, question);
    if (!terms || !may_ask_about(view, question, *terms)) {
        terms.reset();
        return refuse(Code::kAccessUnknown);
    }
    if (question.key && (!access.signer || access.signer->organisation() != terms->holder)) {
        return refuse(Code::kAccessWrongKey);
    }
    if (terms->meter && is_opener_removed(view, question.meter, now.time)) {
        return refuse(Code::kAccessWrongKey);
    }
    if (question.is_for_calls || terms->meter) {
        return check_calls(view, now, *terms);
    }
    // SECURITY: the licence for calls may be free, and the asset may have a file as well.
    if (terms->calls) {
        return refuse(Code::kAccessCallsOnly);
    }
    SANQUAN_TRY_PASS(choose_edition(view, now, question.edition, *terms));
    if (question.is_sealed && !terms->seal) {
        return refuse(Code::kOrderNotSealed);
    }
    // SECURITY: plain bytes before the key would cost the buyer nothing, because it could cancel the order.
    if (!question.is_sealed && terms->seal && terms->seal->key().empty()) {
        return refuse(Code::kOrderSealed);
    }
    if (asks_as_operator(view, now, *terms)) {
        return check_operated_file(view, now, *terms);
    }
    const Verdict verdict = check_licensed_file(view, now, *terms, question.use);
    // Nobody is asked to spend a use on a file that would then be refused.
    const bool is_offered = verdict.passed() || verdict.refusal().code == Code::kAccessUseNeeded;
    return is_offered && terms->basis == AccessBasis::kGrant &&
                   only_awaits_its_file(view, now, terms->grant)
               ? refuse(Code::kEditionStopped)
               : verdict;
}

}  // namespace

}  // namespace questions

Access decide_access(const ReadView& view, const BlockContext& block,
                     const AccessQuestion& question) {
    const Context now = question_context(block);
    Access access;
    if (question.key) {
        if (const auto key = find_key_with(view, *question.key,
                                           questions::powers_to_download(question), block.time)) {
            access.signer = *key;
        }
    }
    if (const Verdict verdict = questions::judge_access(view, now, question, access);
        verdict.refused()) {
        access.code = verdict.refusal().code;
        access = access_for_review(view, now, question).value_or(access);
    }
    // The holder's own employee is told why. Without a signer, a server would say that the key is unknown.
    if (access.code == Code::kAccessWrongKey && access.terms && question.key && !access.signer) {
        const auto key = find_key_with(view, *question.key, power::kRead, block.time);
        if (key && key->organisation() == access.terms->holder) {
            access.signer = *key;
            access.code = Code::kKeyLacksPower;
        }
    }
    if (access.terms) {
        if (const Verdict host = questions::check_asking_host(view, now, question, *access.terms);
            host.refused()) {
            access.code = host.refusal().code;
            access.terms.reset();
        }
    }
    return access;
}

}  // namespace sanquan::contracts
