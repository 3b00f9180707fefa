// The totals of one party's statement in one currency. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "node/reports/books/books.h"
#include "node/reports/books/invoicing.h"
#include "node/reports/books/statement_line.h"

namespace sanquan::accounting {

class AccountBook {
  public:
    // The references must outlive it.
    AccountBook(const Source& source, const Span& span, const Balance& balance)
        : source_(source), span_(span), balance_(balance) {}

    // Walks the period, and adds the items of each payment to `matched`. kStateMismatch, kAmountOverflow.
    Status fill(Matched& matched);
    [[nodiscard]] bool is_unused() const { return lines_ == 0 && balance_.closing.is_zero(); }

    static journal::Table summary_table();
    static journal::Table balances_table();
    void write_summary(journal::Table& table) const;
    void write_balances(journal::Table& table, const std::string& month) const;

  private:
    struct Flow {
        Amount debit;
        Amount credit;
        Figures figures;

        Status add(const journal::Movement* moved, const Figures& more);
    };
    struct Subtotal {
        journal::Cell entry;
        std::uint64_t lines = 0;
        Flow flow;
    };

    // Returns the place of the line in which it stands.
    Result<journal::Place> add(const StatementLine& added);

    const Source& source_;
    const Span& span_;
    const Balance& balance_;
    std::size_t lines_ = 0;
    std::map<DayOfCalls, journal::Place> lines_of_calls_;
    std::map<std::string, Subtotal> subtotals_;
    Flow total_;
};

}  // namespace sanquan::accounting
