// Can data that is provided without a price really be had?
#include "contracts/access/questions.h"
#include "contracts/core/explain.h"
#include "contracts/gate/hosting.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/grants/rights_query.h"

namespace sanquan::contracts {
namespace {

Verdict check_provided_file(const ReadView& view, const Context& now, const std::string& code) {
    const auto provision = find_provision(view, now, code);
    if (provision && !provision->in_force) {
        return refuse(provision->refusal.empty() ? Code::kProvisionPending
                                                 : Code::kProvisionRefused);
    }
    if ((!provision || provision->way == ProvisionWay::kOpen) && !is_open_data(view, now, code)) {
        return refuse(approved_way(view, code) ? Code::kProvisionEnded : Code::kAccessNotOpen);
    }
    AccessQuestion question;
    question.asker =
        provision ? provision->provider : questions::terms_of_open_channel(view, code).seller;
    question.asset = code;
    question.edition = kNewestEdition;
    Access access;
    if (provision && provision->way == ProvisionWay::kEntrusted) {
        question.grant = provision->grant;
        AccessTerms terms = *questions::terms_of_licence(view, now, question);
        SANQUAN_TRY_PASS(questions::choose_edition(view, now, question.edition, terms));
        SANQUAN_TRY_PASS(questions::check_operated_file(view, now, terms));
    } else {
        // Whatever would stop an open file stops the other free ways too.
        SANQUAN_TRY_PASS(questions::judge_open_file(view, now, question, access));
    }
    return service_for(view, now, question.asker, code) &&
                   !undeliverable_mark(view, now, question.asker, code)
               ? kPass
               : refuse(Code::kNotDeliverable);
}

}  // namespace

Code decide_provided_file(const ReadView& view, const BlockContext& block,
                          const std::string& code) {
    const Verdict verdict = check_provided_file(view, question_context(block), code);
    return verdict.refused() ? verdict.refusal().code : Code::kOk;
}

std::optional<ProvisionWay> obtainable_way(const ReadView& view, const BlockContext& block,
                                           const std::string& code) {
    if (is_entrusted(view, question_context(block), code) ||
        decide_provided_file(view, block, code) != Code::kOk) {
        return std::nullopt;
    }
    return approved_way(view, code).value_or(ProvisionWay::kOpen);
}

}  // namespace sanquan::contracts
