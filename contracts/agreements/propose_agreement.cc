// ProposeAgreement 要约: one party offers a list of legs to another. Nothing moves until the other signs.
#include "contracts/agreements/agreement_rules.h"
#include "contracts/agreements/legs.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/rules.h"
#include "ledger/base/limits.h"
#include "ledger/model/agreement_keys.h"

namespace sanquan::contracts {
namespace {

Found<wire::AgreementRecord> make_agreement(const wire::ProposeAgreement& offer,
                                            const Context& context, const ReadView& view) {
    Found<wire::AgreementRecord> made;
    wire::AgreementRecord& agreement = made.record;
    agreement.set_id(make_id("AG", context));
    agreement.set_status(wire::AGREEMENT_PROPOSED);
    agreement.set_proposer(context.sender);
    agreement.set_counterparty(offer.to());
    agreement.set_purpose(offer.purpose());
    agreement.set_notice_ms(offer.notice_ms());
    agreement.set_proposed_ms(context.time.value);
    agreement.set_ends_ms(offer.expires_ms());
    made.verdict = match_legs(offer, context, view, agreement);
    return made;
}

}  // namespace

Verdict ProposeAgreementContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    SANQUAN_TRY_PASS(
        check_optional_name("purpose", operation.purpose(), limits::kReferenceBytesMax));
    if (operation.to() == context.sender) {
        return refuse(Code::kSelfDeal, {fact("sender", context.sender)});
    }
    return check_legs(operation);
}

Verdict ProposeAgreementContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [offer, context] = stage;
    SANQUAN_TRY_PASS(require_unused_reference(view, context, "agreement", offer.reference()));
    SANQUAN_TRY_PASS(require_registered(view, offer.to()));
    const TimeMs expires{offer.expires_ms()};
    const TimeMs latest{context.time.value +
                        parameter(view, context, Parameter::kOrderDeadlineMsMax)};
    if (expires <= context.time || expires > latest) {
        return refuse(Code::kOfferTerm, {fact("until", expires), fact("now", context.time)},
                      {fact("not_after", latest)});
    }
    const auto [agreement, verdict] = make_agreement(offer, context, view);
    SANQUAN_TRY_PASS(verdict);
    return require_new(view, keys::agreement(agreement.id()));
}

Outcome ProposeAgreementContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [offer, context] = stage;
    const auto agreement = make_agreement(offer, context, overlay).record;
    use_reference(overlay, context, "agreement", offer.reference(), agreement.id());
    Outcome outcome = store_agreement(overlay, agreement, context.time);
    outcome.facts.push_back(fact("mode", wire::AgreementMode_Name(agreement.mode())));
    return outcome;
}

}  // namespace sanquan::contracts
