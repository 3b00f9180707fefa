// SignAgreement 签约: the other party accepts an offer, and all its legs settle at once.
//
// The check settles them on a scratch overlay, so a refused leg changes nothing and the offer stays open.
#include <variant>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/agreements/settlement.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/parties/commitments.h"
#include "contracts/registry.h"
#include "contracts/rights/asset_records.h"
#include "ledger/model/agreement_keys.h"

namespace sanquan::contracts {
namespace {

Verdict check_offer_unchanged(const wire::AgreementRecord& agreement, const ReadView& view) {
    // SECURITY: an offer made with stolen keys must not outlive the claim that replaced them.
    const auto proposer =
        load_existing<wire::OrganisationRecord>(view, keys::organisation(agreement.proposer()));
    if (proposer.claimed_ms() != 0 && proposer.claimed_ms() >= agreement.proposed_ms()) {
        return refuse(Code::kAgreementOutdated, {fact("organisation", agreement.proposer()),
                                                 fact("new_keys", TimeMs{proposer.claimed_ms()})});
    }
    for (const wire::AgreedLicence& licence : agreement.licences()) {
        if (load_asset(view, licence.asset()).content() != licence.registered_content()) {
            return refuse(Code::kAgreementOutdated, {fact("asset", licence.asset())},
                          {hex_fact("content", licence.registered_content())});
        }
    }
    return kPass;
}

Verdict execute_legs(wire::AgreementRecord& agreement, const Context& context, Overlay& overlay) {
    return settle_legs(agreement, context, overlay,
                       [&](const wire::Operation& step, const Context& inner) {
                           const Execution execution = execute(step, inner, overlay);
                           const auto* refusal = std::get_if<Refusal>(&execution.result);
                           return refusal == nullptr ? Verdict() : Verdict(*refusal);
                       });
}

}  // namespace

Verdict SignAgreementContract::preflight(const Operation& /*operation*/,
                                         const Context& /*context*/) {
    return kPass;
}

Verdict SignAgreementContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    auto [agreement, verdict] = find_agreement(view, operation.agreement());
    SANQUAN_TRY_PASS(verdict);
    SANQUAN_TRY_PASS(require_agreement_actor(context, context.sender == agreement.counterparty(),
                                             "the party that received the offer"));
    SANQUAN_TRY_PASS(require_agreement_status(agreement, context.time, {wire::AGREEMENT_PROPOSED}));
    SANQUAN_TRY_PASS(check_offer_unchanged(agreement, view));
    SANQUAN_TRY_PASS(require_commitment(view, context.time, agreement.proposer(),
                                        keys::agreement(agreement.id())));
    Overlay scratch(view);
    return execute_legs(agreement, context, scratch);
}

Outcome SignAgreementContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    auto agreement = find_agreement(overlay, stage.operation.agreement()).record;
    const Verdict settled = execute_legs(agreement, stage.context, overlay);
    SANQUAN_ASSERT(settled.passed());
    Outcome outcome = store_agreement(overlay, agreement, stage.context.time);
    for (const wire::AgreedLicence& licence : agreement.licences()) {
        outcome.facts.insert(outcome.facts.end(),
                             {fact("holder", licence.holder()), fact("order", licence.order()),
                              fact("usage_grant", licence.grant())});
    }
    return outcome;
}

}  // namespace sanquan::contracts
