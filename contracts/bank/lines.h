// Classifies a line of a bank statement, and books its effects. The line's "meaning" says what it
// is, such as a member's deposit, a payout or the reversal of another line. BookLine and
// ResolveLine share this code. Pure.
#pragma once

#include <cstdint>

#include "contracts/bank/custody_book.h"

namespace sanquan::contracts {

// The meaning has the fields of its kind, and no others.
Verdict check_meaning(const wire::LineMeaning& meaning);

// A line of that sum in the bank's account can have this meaning.
Verdict require_meaning(const ReadView& view, const Context& context, ByteView currency,
                        ByteView bank, std::int64_t sum, const wire::LineMeaning& meaning);

// Checks that the line exists and can still be reclassified, because neither a member nor another
// line depends on its meaning: kLineUnknown, kLineResolved.
Verdict require_loose_line(const wire::BankLineRecord* line, std::uint64_t number);

// Writes the line and all that its meaning causes, and closes the book.
Outcome give_meaning(CustodyBook& book, wire::BankLineRecord line,
                     const wire::LineMeaning& meaning);

// Marks the two lines as reversing each other, and writes `other`. If `other` was credited to a
// member, `line` waits for a correction instead.
void pair_lines(CustodyBook& book, wire::BankLineRecord& line, wire::BankLineRecord other);

}  // namespace sanquan::contracts
