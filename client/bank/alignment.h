// Finds where a statement stands in the ledger's chain of lines. Lines are compared by day, amount and running balance,
// because every layout has those. The time is linear in both lengths.
#pragma once

#include <cstddef>
#include <span>

#include "client/bank/statements/statement.h"
#include "client/support/session.h"
#include "ledger/codec/bank.pb.h"

namespace sanquan::bank {

// The statement's lines are, in order: those before the account was opened, those already booked, and new ones.
struct Alignment {
    std::size_t before = 0;
    std::size_t known = 0;
    std::size_t first_booked = 0;  // the index of the booked line at which the known ones begin
    bool is_reordered = false;     // this export has them in another order within their days
};

// `booked` ends at the head, and holds every line from the statement's first day on. kBalanceJumps, kLineMismatch.
Result<Alignment> align(const Statement& statement, const wire::CustodyRecord& head,
                        std::span<const wire::BankLineRecord> booked, const Session& session);

}  // namespace sanquan::bank
