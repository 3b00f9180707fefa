// One party's statement in one currency, with the calls of a product and day in one line. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "node/reports/books/books.h"
#include "node/reports/books/invoicing.h"

namespace sanquan::accounting {

// It keeps only the lines of the page, so the length of the period costs little memory.
class AccountBook {
  public:
    // The references must outlive it. Its opening line is row `first_row` of the whole statement.
    AccountBook(const Source& source, const Span& span, const Balance& balance, Page& page,
                std::size_t first_row)
        : source_(source), span_(span), balance_(balance), page_(page), first_row_(first_row) {}

    // Walks the period, and hands each payment to `invoicing` unless that is null. kStateMismatch, kAmountOverflow.
    Status fill(Invoicing* invoicing);
    [[nodiscard]] bool is_unused() const { return lines_ == 0 && balance_.closing.is_zero(); }
    [[nodiscard]] std::size_t end_row() const { return first_row_ + lines_ + 2; }

    static journal::Table statement_table(bool with_invoices);
    static journal::Table summary_table();
    static journal::Table balances_table();
    Status write_statement(journal::Table& table, bool with_invoices) const;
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
    struct Line {
        journal::Row row;
        Details details;
        std::map<std::size_t, const Item*> items = {};  // by serial

        void add_claim(const journal::Row& claim, const Details& more);
    };

    Status add(const journal::Row& row, const Details& details, const Item* item);
    std::size_t line_of(const journal::Row& row, const Details& details);

    const Source& source_;
    const Span& span_;
    const Balance& balance_;
    Page& page_;
    std::size_t first_row_;
    std::size_t lines_ = 0;
    // By day, asset, entry, and whether the party is the buyer.
    std::map<std::tuple<std::int64_t, std::string, std::string, bool>, std::size_t> lines_of_calls_;
    std::map<std::size_t, Line> on_page_;
    std::map<std::string, Subtotal> subtotals_;
    Flow before_page_;
    Flow total_;
};

}  // namespace sanquan::accounting
