#include "contracts/agreements/settlement.h"

#include <algorithm>
#include <set>
#include <string>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/model/agreement_keys.h"

namespace sanquan::contracts {
namespace {

Verdict run_order(const wire::AgreementRecord& agreement, wire::AgreedLicence& licence,
                  const Context& context, Overlay& overlay, const StepRunner& run) {
    const auto send = [&](const std::string& sender, const wire::Operation& operation) {
        const std::set<std::string> signers{sender};
        return run(operation, {context.chain, context.height, context.time, context.transaction,
                               context.operation_index, sender, signers, context.rules});
    };
    licence.set_order(make_id("O", context));
    wire::ReferenceRecord link;
    link.set_subject(agreement.id());
    store(overlay, keys::order_agreement(licence.order()), link);

    wire::Operation step;
    wire::PlaceOrder& order = *step.mutable_place_order();
    order.set_client_reference(licence.order());
    order.set_listing(licence.listing());
    order.set_purpose(agreement.purpose());
    order.set_delivery_deadline_ms(context.time.value + 1);
    order.set_acceptance_deadline_ms(context.time.value + 2);
    if (licence.has_price()) {
        *order.mutable_price() = licence.price();
    }
    SANQUAN_TRY_PASS(send(licence.holder(), step));
    step.mutable_deliver()->set_order(licence.order());
    step.mutable_deliver()->set_delivered(licence.content());
    SANQUAN_TRY_PASS(send(licence.seller(), step));
    step.mutable_accept_delivery()->set_order(licence.order());
    step.mutable_accept_delivery()->set_received(licence.content());
    SANQUAN_TRY_PASS(send(licence.holder(), step));
    step.mutable_settle_order()->set_order(licence.order());
    return send(licence.seller(), step);
}

Verdict name_the_leg(Refusal refusal, const wire::AgreedLicence& licence) {
    // SECURITY: the signer must not learn the other party's balance.
    if (refusal.code == Code::kInsufficientFunds) {
        refusal.facts = {fact("payer", licence.holder()),
                         fact("price", price_text(licence.price()))};
        refusal.would_pass.clear();
    }
    refusal.facts.insert(refusal.facts.begin(), fact("listing", licence.listing()));
    return refusal;
}

}  // namespace

Verdict settle_legs(wire::AgreementRecord& agreement, const Context& context, Overlay& overlay,
                    const StepRunner& run) {
    agreement.set_status(wire::AGREEMENT_IN_FORCE);
    agreement.set_signed_ms(context.time.value);
    agreement.clear_ends_ms();
    Context of_leg = context;
    for (wire::AgreedLicence& licence : *agreement.mutable_licences()) {
        // Ids derive from the operation's index, so each leg needs its own. Drafts offset the index
        // in the same way, but SignAgreement weighs too much to run in a draft, so the ids cannot
        // collide.
        of_leg.operation_index += static_cast<std::uint32_t>(limits::kOperationsPerTransactionMax);
        if (const Verdict verdict = run_order(agreement, licence, of_leg, overlay, run);
            verdict.refused()) {
            return name_the_leg(verdict.refusal(), licence);
        }
        const auto order = find_order(overlay, licence.order()).record;
        licence.set_grant(order.usage_grant());
        agreement.set_ends_ms(
            std::max(agreement.ends_ms(), peek_term(overlay, licence.grant())->valid_until_ms()));
        for (const wire::SettlementPart& part : order.paid()) {
            auto& entry = entry_between(agreement, order.buyer(), part.organisation(),
                                        order.price().currency());
            SANQUAN_TRY_PASS(add_to_total(*entry.mutable_paid(), *Amount::decode(part.amount())));
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts
