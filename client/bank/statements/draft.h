// A statement as it stands in its file, before its lines are put in order and checked.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "client/bank/statements/statement.h"

namespace sanquan::bank::statements {

// What a column of states says. Banks differ in whether a failed or undone line has moved the balance.
enum class Posting : std::uint8_t {
    kPosted,
    kPending,
    kFailed,
    kUndone,
    kUnknown,
    kSuspected,  // only its remark says that it is pending
};

// Whose lines these are. Either part is empty where the file does not say.
struct Scope {
    std::string account;
    std::string currency;
};

// One without an amount only states the balance at its place.
struct Entry {
    StatementLine line;
    Scope scope;
    Posting posting = Posting::kPosted;
    bool is_red = false;  // its amount is negative for the side that it stands on
    bool begins_page = false;
};

enum class Measure : std::uint8_t {
    kOpening,
    kClosing,
    kCredits,
    kDebits,
    kSum,
    kCreditCount,
    kDebitCount,
    kCount
};

// A number in a title or a total row, which the lines must bear out.
struct Figure {
    Measure measure = Measure::kOpening;
    std::int64_t value = 0;
    std::string place;
    std::size_t position = 0;  // how many entries stand before it
    Scope scope;
};

struct Draft {
    std::vector<Entry> entries;
    std::vector<Figure> figures;
    Statement statement;  // without lines
    bool has_day_balances = false;
};

// What a reading took for granted, as far as it came.
struct Guesses {
    imports::ColumnReport columns;
    std::size_t layouts = 1;  // how many choices of money columns there are
    bool has_negative_debits = false;
    bool has_bare_codes = false;  // numbers stand for debit and credit, and nothing explains them
};

struct Reading {
    const StatementOptions& options;
    Language language;
    // A minus in the debit column is either the bank's habit or a reversal. This takes the less likely meaning.
    bool doubts_signs = false;
    std::size_t layout = 0;    // an index into rival_layouts
    int side_of_code_one = 0;  // 0 takes the usual meaning
};

// Runs the steps below, for as many readings as it takes.
Result<Statement> choose_reading(const std::vector<imports::Sheet>& sheets, const Reading& reading);

// The refusal, followed by the columns that were used and left.
Error with_columns(Error error, const imports::ColumnReport& columns, const Language& language);

void widen_period(Statement& statement, const std::string& day);

// Reads every sheet that has a statement's header.
Result<Draft> read_draft(const std::vector<imports::Sheet>& sheets, const Reading& reading,
                         Guesses& guesses);

// Leaves only one account in one currency.
Status narrow_to_account(Draft& draft, const Reading& reading);

// Finds the order in which every balance follows from the one before.
Result<Statement> chain_lines(const Draft& draft, const Reading& reading);

// Compares the lines with the opening and closing balances, the totals and the counts that the file states.
Status check_figures(const Draft& draft, const Statement& statement, const Reading& reading);

}  // namespace sanquan::bank::statements
