// A bank's statement of one account in one currency, whatever its layout. Reading it needs no ledger. Any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/column_report.h"
#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::bank {

// SECURITY: payers type remarks, so a mark is only a hint. It may hold a line back, but must not move money by itself.
enum class LineMark : std::uint8_t {
    kNone,
    kReversal,  // 冲正, or a red amount: the bank undoes a line of its own
    kReturn,    // 退汇: a transfer goes back to its sender
    kCharge,
    kInterest,
};

// Amounts are minor units. Texts have passed plain_cell, so full-width letters are ASCII.
struct StatementLine {
    std::string sheet;    // empty unless the lines come from several sheets
    std::size_t row = 0;  // as a spreadsheet program shows it
    std::string day;      // "2026-11-02"
    std::optional<int> second_of_day;
    std::int64_t amount = 0;         // negative for money that leaves the account
    std::int64_t balance = 0;        // after this line
    bool is_balance_stated = false;  // otherwise it was counted from the neighbours
    std::string name;                // of the other party
    std::string account;             // of the other party; empty unless it is whole
    std::string partial_account;     // one that the bank masked or a spreadsheet rounded
    std::string bank;                // of the other party
    std::string serial;              // the bank's number, which may be absent or repeat
    std::string remark;              // all columns of remarks, joined by " | "
    LineMark mark = LineMark::kNone;
    std::optional<std::size_t>
        reverses;  // the index of the line that a reversal undoes, if it is here
};

enum class SkipCause : std::uint8_t { kPending, kFailed, kNoAmount, kRepeated };

// A line that did not move the balance.
struct SkippedLine {
    StatementLine line;
    SkipCause cause = SkipCause::kPending;
};

struct Statement {
    std::vector<StatementLine> lines;  // oldest first; each balance follows from the one before
    std::vector<SkippedLine> skipped;
    // Both are absent if the file states no balance at all. The lines' balances then count from zero.
    std::optional<std::int64_t> opening;
    std::optional<std::int64_t> closing;
    // The period in the title, widened to hold every line. Empty if there is neither.
    std::string first_day;
    std::string last_day;
    std::string account;   // as the file names it, perhaps masked or empty
    std::string currency;  // empty if the file does not say
    bool is_newest_first = false;
    imports::ColumnReport columns;
    std::vector<std::string> notes;  // sentences about what was assumed or left out
};

// Refusals name these as the options --encoding, --sheet, --columns, --date-order, --decimal, --currency and --opening.
struct StatementOptions {
    std::string encoding;
    std::string sheet;
    std::vector<std::string> columns;  // "FIELD=HEADING", "FIELD=#3", or "FIELD=" to ignore one
    imports::DateOrder date_order = imports::DateOrder::kUnknown;
    char decimal_sign = 0;
    // Lines of other currencies and accounts are left out, and a file that has only those is refused.
    std::string currency;
    std::string account;
    unsigned exponent = 2;
    std::string opening;  // the balance before the first line, as typed, for a file that has none
    // The balance with which the ledger begins a day. It is asked only if the lines add up in several orders, as +5 and -5 do.
    // SECURITY: in the wrong order, lines that are booked could seem to continue the ledger's.
    std::function<Result<std::int64_t>(const std::string& day)> load_opening;
};

// Reads a CSV, .xlsx, .xls or HTML file, and checks its running balances and totals.
// kBalanceJumps, kBadRequest, kBadEncoding and kTooLong name the cause and the row.
Result<Statement> read_statement(std::string_view bytes, const StatementOptions& options,
                                 const Language& language);

// "row 7", or "row 7 of sheet November".
std::string place_of(const StatementLine& line, const Language& language);

// Whether an account number as a file shows it, which may be masked or rounded, can be `whole`.
bool may_be_account(std::string_view shown, std::string_view whole);

}  // namespace sanquan::bank
