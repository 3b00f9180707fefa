#include "contracts/agreements/agreement_rules.h"

#include <algorithm>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operation_rows.h"
#include "contracts/core/records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/model/agreement_keys.h"

namespace sanquan::contracts {

Found<wire::AgreementRecord> find_agreement(const ReadView& view, const std::string& id) {
    auto record = load<wire::AgreementRecord>(view, keys::agreement(id));
    if (!record) {
        return {{}, refuse(Code::kAgreementUnknown, {fact("agreement", id)})};
    }
    return {std::move(*record), kPass};
}

Outcome store_agreement(Overlay& overlay, const wire::AgreementRecord& agreement, TimeMs now) {
    store(overlay, keys::agreement(agreement.id()), agreement);
    return {agreement.id(),
            {fact("status", wire::AgreementStatus_Name(agreement_status(agreement, now))),
             fact("until", TimeMs{agreement.ends_ms()})}};
}

bool is_party_to(const wire::AgreementRecord& agreement, const std::string& organisation) {
    return organisation == agreement.proposer() || organisation == agreement.counterparty();
}

const std::string& other_party(const wire::AgreementRecord& agreement, const std::string& party) {
    return party == agreement.proposer() ? agreement.counterparty() : agreement.proposer();
}

Verdict require_agreement_actor(const Context& context, bool is_entitled, std::string_view who) {
    return is_entitled ? kPass
                       : refuse(Code::kAgreementActor, {fact("sender", context.sender)},
                                {fact("sender", who)});
}

wire::AgreementStatus agreement_status(const wire::AgreementRecord& agreement, TimeMs now) {
    const wire::AgreementStatus stored = agreement.status();
    if (now.value < agreement.ends_ms()) {
        return stored;
    }
    if (stored == wire::AGREEMENT_IN_FORCE || stored == wire::AGREEMENT_SUSPENDED) {
        return agreement.notice_by().empty() ? wire::AGREEMENT_EXPIRED
                                             : wire::AGREEMENT_TERMINATED_BY_NOTICE;
    }
    return stored == wire::AGREEMENT_PROPOSED ? wire::AGREEMENT_LAPSED : stored;
}

Verdict require_agreement_status(const wire::AgreementRecord& agreement, TimeMs now,
                                 std::initializer_list<wire::AgreementStatus> allowed) {
    const wire::AgreementStatus status = agreement_status(agreement, now);
    if (std::ranges::find(allowed, status) != allowed.end()) {
        return kPass;
    }
    return refuse(Code::kAgreementStatus, {fact("status", wire::AgreementStatus_Name(status))},
                  {fact("status", wire::AgreementStatus_Name(*allowed.begin()))});
}

const wire::AgreedLicence* cooperation_of(const wire::AgreementRecord& agreement) {
    for (const wire::AgreedLicence& licence : agreement.licences()) {
        if (licence.revenue_basis_points() != 0) {
            return &licence;
        }
    }
    return nullptr;
}

wire::AgreementEntry& entry_between(wire::AgreementRecord& agreement, const std::string& payer,
                                    const std::string& payee, const std::string& currency) {
    for (wire::AgreementEntry& entry : *agreement.mutable_entries()) {
        if (entry.payer() == payer && entry.payee() == payee &&
            entry.paid().currency() == currency) {
            return entry;
        }
    }
    wire::AgreementEntry& entry = *agreement.add_entries();
    entry.set_payer(payer);
    entry.set_payee(payee);
    entry.mutable_paid()->set_currency(currency);
    entry.mutable_returned()->set_currency(currency);
    return entry;
}

Verdict add_to_total(wire::Money& total, Amount amount) {
    const Result<Amount> sum = amount_of(total).plus(amount);
    if (!sum) {
        return refuse(sum.error(), "paid");
    }
    total.set_amount(sum->encode());
    return kPass;
}

namespace {

std::string order_used_by(const wire::RecordUse& use, const ReadView& view) {
    return peek_term(view, use.grant())->order();
}

std::string order_used_by(const wire::RecordApplication& application, const ReadView& /*view*/) {
    return application.order();
}

std::string order_used_by(const wire::OpenMeter& opening, const ReadView& /*view*/) {
    return opening.order();
}

Verdict require_not_suspended(const std::string& order, const Context& context,
                              const ReadView& view) {
    const auto link = order.empty()
                          ? std::nullopt
                          : load<wire::ReferenceRecord>(view, keys::order_agreement(order));
    if (link && agreement_status(find_agreement(view, link->subject()).record, context.time) ==
                    wire::AGREEMENT_SUSPENDED) {
        return refuse(Code::kAgreementSuspended, {fact("agreement", link->subject())},
                      {fact("change", "RESUME_AGREEMENT")});
    }
    return kPass;
}

}  // namespace

Verdict check_not_on_hold(const wire::Operation& operation, const Context& context,
                          const ReadView& view) {
    if (!context.has(Change::kAgreements)) {
        return kPass;
    }
    return apply_if_named<columns::kHolds>(operation, [&](const auto& message) {
        return require_not_suspended(order_used_by(message, view), context, view);
    });
}

}  // namespace sanquan::contracts
