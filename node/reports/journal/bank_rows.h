// The rows of the operations on a custody account. Pure.
//
// Whatever credits a member is a kIssue, and whatever debits one is a kRedemption. A program that knows only those two kinds
// therefore still adds them up to the supply.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "contracts/core/periods.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/state/read_view.h"
#include "node/reports/journal/row.h"

namespace sanquan::journal {

// The detail of a signed day that does not cover the ledger. The missing sum follows it.
constexpr std::string_view kShortfallDetail = "SHORTFALL ";

// "2026-11-02" for a day that is counted from 1970, and back. kBadRequest.
std::string bank_date(std::uint64_t day);
Result<std::uint64_t> parse_bank_date(const std::string& date);

// A bank owes a signed result from the first whole day of its account on.
inline std::uint64_t first_day_owed(const wire::CustodyRecord& account) {
    return std::max<std::uint64_t>(contracts::calendar_day(TimeMs{account.opened_ms()}) + 1,
                                   account.terms().day());
}

// Completes the row of a done operation, which has its subject and movements. `state` is the state after it.
void describe_banking(const wire::Operation& operation, const ReadView& state, Row& row);

}  // namespace sanquan::journal
