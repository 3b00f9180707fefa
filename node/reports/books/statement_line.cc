#include "node/reports/books/statement_line.h"

#include <utility>

namespace sanquan::accounting {
namespace {

void keep_if_same(std::string& kept, const std::string& other) {
    if (kept != other) {
        kept.clear();
    }
}

// A seller must know its customer to invoice it, although the journal shows a grantor no uses.
journal::Row own_side_of(journal::Row row, const Payment& payment, const std::string& party) {
    std::erase_if(row.movements, [&](const journal::Movement& one) { return one.party != party; });
    if (payment.gross != 0 && (party == payment.seller || party == payment.buyer)) {
        row.seller = payment.seller;
        row.buyer = payment.buyer;
    }
    if (payment.entry == Entry::kCorrection) {
        row.sender = payment.seller;
    }
    if (is_claim(row)) {
        row.detail.clear();  // the calls have a column of their own
    }
    return row;
}

}  // namespace

void StatementLine::add_claim(const StatementLine& later) {
    const auto& [claim, more] = later;
    if (row.movements.empty()) {
        row.movements = claim.movements;
    } else if (!claim.movements.empty()) {
        // A claim debits nobody, and the total of all credits has not overflowed.
        row.movements[0].amount = *row.movements[0].amount.plus(claim.movements[0].amount);
    }
    row.kind = claim.kind == journal::Kind::kPaidUse ? claim.kind : row.kind;
    keep_if_same(row.seller, claim.seller);
    keep_if_same(row.buyer, claim.buyer);
    keep_if_same(row.subject, claim.subject);
    keep_if_same(row.reference, claim.reference);
    keep_if_same(details.order, more.order);
    keep_if_same(details.licence, more.licence);
    details.figures.add(more.figures);
    details.calls += more.calls;
}

DayOfCalls StatementLine::day_of_calls(const std::string& party, std::int32_t zone_minutes) const {
    return {day_in_zone(row.time, zone_minutes), row.asset, details.entry.text, row.buyer == party};
}

Result<std::vector<journal::Cell>> StatementLine::book(const Source& source,
                                                       journal::Account& account) const {
    SANQUAN_TRY_ASSIGN(auto cells, account.book(row));
    SANQUAN_TRY_ASSIGN(auto more, details.cells(source));
    append(cells, std::move(more));
    return cells;
}

std::optional<StatementLine> make_line(const std::string& party, const Payment& payment,
                                       const journal::Row& shown, Details details) {
    if (!journal::Account{party, shown.currency}.lists(shown) && details.figures == Figures()) {
        return std::nullopt;
    }
    return StatementLine{own_side_of(shown, payment, party), std::move(details)};
}

std::int64_t day_in_zone(TimeMs time, std::int32_t zone_minutes) {
    return (static_cast<std::int64_t>(time.value / 60'000) + zone_minutes) / (24 * 60);
}

void write_edge(journal::Table& table, std::vector<journal::Cell> cells, const journal::Cell& entry,
                const Figures& figures) {
    cells.push_back(entry);
    append(cells, figures.cells());
    cells.resize(table.columns.size());
    table.rows.push_back(std::move(cells));
}

}  // namespace sanquan::accounting
