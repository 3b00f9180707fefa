// May an operator download the data that it is to work on?
#include <algorithm>
#include <string>

#include "contracts/access/questions.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/gate.h"
#include "contracts/gate/hosting.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"

namespace sanquan::contracts::questions {
namespace {

Verdict require_owners_let_operator(const ReadView& view, const Context& now,
                                    const AccessTerms& terms) {
    const std::string& code = terms.asset;
    const auto provision = find_provision(view, now, code);
    if (provision && provision->platform == terms.holder &&
        find_consent(view, now, kDeliveryConsentForm, code, terms.holder)) {
        return kPass;
    }
    if (entrusting_behind(view, terms.holder, terms.grant)) {
        return refuse(Code::kProvisionEnded);
    }
    if (is_raw_public_data(view, now, code, terms.fingerprint)) {
        return refuse(Code::kAccessRawPublicData);
    }
    if (const auto asset = peek_asset(view, code);
        asset->source_class() == wire::PERSONAL_DATA &&
        (!asset->desensitised() || is_unprocessed(view, code, terms.fingerprint))) {
        return refuse(Code::kDesensitisingMissing);
    }
    // Without a consent, an operator gets only what it could license to others without limit.
    return terms.is_metered || approved_way(view, code)
               ? refuse(Code::kActionNotOfRight)
               : may_act_under(view, now, terms.grant, terms.holder, code, wire::SUBLICENSE);
}

}  // namespace

bool asks_as_operator(const ReadView& view, const Context& now, const AccessTerms& terms) {
    if (!now.has(Change::kEntrusting) || terms.basis != AccessBasis::kGrant) {
        return false;
    }
    const auto grant = peek_term(view, terms.grant);
    return grant->right() == wire::OPERATION_MANAGEMENT && grant->parent().empty();
}

Verdict check_operated_file(const ReadView& view, const Context& now, AccessTerms& terms) {
    const auto grant = peek_existing<tables::Grant>(view, terms.grant);
    const auto work =
        std::ranges::count(grant->actions(), wire::AGGREGATE) > 0 ? wire::AGGREGATE : wire::PROCESS;
    SANQUAN_TRY_PASS(may_act_under(view, now, terms.grant, terms.holder, terms.asset, work));
    SANQUAN_TRY_PASS(require_time_permits(grant->constraints(), now));
    SANQUAN_TRY_PASS(require_active(view, now, terms.holder));
    if (terms.fingerprint.empty()) {
        return refuse(Code::kAccessNoContent);
    }
    SANQUAN_TRY_PASS(require_owners_let_operator(view, now, terms));
    // The grant's limits count its customers' uses.
    terms.is_metered = false;
    terms.is_paid_by_use = false;
    terms.uses_left.reset();
    return may_give(view, now,
                    {.way = Way::kFreeDownload,
                     .asset = terms.asset,
                     .seller = terms.seller,
                     .party = terms.holder,
                     .content = terms.fingerprint});
}

}  // namespace sanquan::contracts::questions
