// What the contracts and views of agreements share: the record, its parties, its status and its entries. Pure.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>

#include "contracts/market/market_rules.h"
#include "ledger/codec/agreement.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// kAgreementUnknown.
Found<wire::AgreementRecord> find_agreement(const ReadView& view, const std::string& id);

// Stores the record, and returns a receipt that shows its status.
Outcome store_agreement(Overlay& overlay, const wire::AgreementRecord& agreement, TimeMs now);

bool is_party_to(const wire::AgreementRecord& agreement, const std::string& organisation);
const std::string& other_party(const wire::AgreementRecord& agreement, const std::string& party);

// kAgreementActor unless `is_entitled`. `who` describes the right sender without naming it.
Verdict require_agreement_actor(const Context& context, bool is_entitled, std::string_view who);

// The stored status, or the one that time has led to.
wire::AgreementStatus agreement_status(const wire::AgreementRecord& agreement, TimeMs now);

// kAgreementStatus.
Verdict require_agreement_status(const wire::AgreementRecord& agreement, TimeMs now,
                                 std::initializer_list<wire::AgreementStatus> allowed);

// The licence that is paid for with a share of revenue, or nullptr.
const wire::AgreedLicence* cooperation_of(const wire::AgreementRecord& agreement);

// The totals between the two in `currency`, added if they are new.
wire::AgreementEntry& entry_between(wire::AgreementRecord& agreement, const std::string& payer,
                                    const std::string& payee, const std::string& currency);

// kAmountOverflow.
Verdict add_to_total(wire::Money& total, Amount amount);

// kAgreementSuspended when the operation uses a licence of a suspended agreement.
Verdict check_not_on_hold(const wire::Operation& operation, const Context& context,
                          const ReadView& view);

}  // namespace sanquan::contracts
