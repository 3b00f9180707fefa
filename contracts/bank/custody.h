// Reads custody accounts, which are the real bank accounts that back the ledger's money, and
// computes whether they cover it. The node's reports use this too. A bank is "in office" while it
// has the role of settlement bank, and "dismissed" afterwards. Pure.
//
// Example: the account holds 1,000 fen. Open payouts claim 100, and 50 have arrived but are not yet
// credited to anybody. That leaves 850, so a supply of 900 on the ledger has a shortfall of 50.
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

// Whether `successor` may act for `bank`. Any bank in office may act for a dismissed one.
bool succeeds_bank(const ReadView& view, TimeMs now, ByteView successor, ByteView bank);

// Whether the organisation is the informatisation authority, or the leading group's office or one of its members.
bool regulates_banks(const ReadView& view, const Context& context, ByteView organisation);

// Returns the currency's accounts, including those of dismissed banks.
std::vector<wire::CustodyRecord> custody_accounts(const ReadView& view, ByteView currency);

wire::Cover cover_of(const ReadView& view, RulesVersion rules, TimeMs now, ByteView currency);

// Checks that the bank has an account, and that one more operation cannot overflow its totals:
// kCustodyUnknown, kAmountOverflow.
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

// Checks that the sender may manage the account of `bank`. A bank in office manages its own, and
// needs a second_office for that of a dismissed bank: kRoleRequired, kBankInOffice,
// kSecondOfficeRequired.
Verdict require_keeper(const ReadView& view, const Context& context, const std::string& bank);

// Within kBankSumMax of zero: kAmountOverflow.
Verdict check_bank_sum(std::string_view field, std::int64_t sum);
// The day lies within the bounds: kBankDay.
Verdict check_bank_day(std::uint64_t day, std::uint64_t earliest, std::uint64_t latest);
// Returns the latest day that a statement line may have. That is today, but a demo chain allows
// future days so that it can simulate a year in a minute.
std::uint64_t latest_line_day(const Context& context);

// Converts the amount, which must be at most kBankSumMax, to a signed number.
std::int64_t bank_sum(const wire::Money& money);
// Zero for a negative sum.
Amount positive_part(std::int64_t sum);

Fact bank_sum_fact(std::string_view name, std::int64_t sum);
Fact bank_day_fact(std::string_view name, std::uint64_t day);

}  // namespace sanquan::contracts
