// Reading custody accounts, and whether they cover the ledger's money. The node's reports use this too. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/base/amount.h"
#include "ledger/codec/bank.pb.h"

namespace sanquan::contracts {

bool is_bank_in_office(const ReadView& view, TimeMs now, ByteView bank);

// Every bank in office succeeds one that is not.
bool succeeds_bank(const ReadView& view, TimeMs now, ByteView successor, ByteView bank);

// Whether the organisation is the informatisation authority, or the leading group's office or one of its members.
bool regulates_banks(const ReadView& view, const Context& context, ByteView organisation);

// Those of dismissed banks too.
std::vector<wire::CustodyRecord> custody_accounts(const ReadView& view, ByteView currency);

wire::Cover cover_of(const ReadView& view, RulesVersion rules, TimeMs now, ByteView currency);

// The bank has an account whose sums have room for one more step: kCustodyUnknown, kAmountOverflow.
Verdict require_custody(const ReadView& view, ByteView currency, ByteView bank);
// The same for the sender, who must be a settlement bank: kRoleRequired.
Verdict require_own_custody(const ReadView& view, const Context& context, ByteView currency);

// A signer besides the sender that is an exchange or regulates banks; empty if there is none.
std::string second_office(const ReadView& view, const Context& context);

// The bank whose account a ResolveLine or a CorrectCredit concerns.
template <typename Terms>
std::string bank_meant(const Terms& terms, const std::string& sender) {
    return terms.bank().empty() ? sender : terms.bank();
}

// A bank in office keeps its own account, and with a second office that of a dismissed bank: kRoleRequired, kBankInOffice,
// kSecondOfficeRequired.
Verdict require_keeper(const ReadView& view, const Context& context, const std::string& bank);

// Within kBankSumMax of zero: kAmountOverflow.
Verdict check_bank_sum(std::string_view field, std::int64_t sum);
// The day lies within the bounds: kBankDay.
Verdict check_bank_day(std::uint64_t day, std::uint64_t earliest, std::uint64_t latest);
// Today, except that a demo chain may play a year in a minute.
std::uint64_t latest_line_day(const Context& context);

// The amount of money that is at most kBankSumMax.
std::int64_t bank_sum(const wire::Money& money);
// Zero for a negative sum.
Amount positive_part(std::int64_t sum);

Fact bank_sum_fact(std::string_view name, std::int64_t sum);
Fact bank_day_fact(std::string_view name, std::uint64_t day);

}  // namespace sanquan::contracts
