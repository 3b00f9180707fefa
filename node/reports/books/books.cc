#include "node/reports/books/books.h"

#include <utility>

#include "node/reports/books/account_book.h"
#include "node/reports/books/invoice_tables.h"

namespace sanquan::accounting {
namespace {

void add_invoice_columns(const Matched& matched, journal::Table& statement) {
    append(statement.columns,
           {{"invoices", "已登记发票", journal::Type::kList}, {"invoice_status", "开票状态"}});
    for (auto& cells : statement.rows) {
        const journal::Place line =
            journal::parse_place(cells.front().text).value_or(journal::Place());
        Tally tally;
        for (auto item = matched.items.lower_bound({line, 0});
             item != matched.items.end() && item->first.first == line; ++item) {
            tally.add(*item->second);
        }
        append(cells, {tally.invoices_cell(), tally.status_cell()});
    }
}

}  // namespace

Result<MatchedPtr> match_invoices(const Source& source, const InvoiceQuery& query) {
    auto matched = std::make_unique<Matched>(source, query);
    Invoicing& invoicing = matched->invoicing;
    const auto add = [&](const journal::Row& shown, const journal::Row& whole) -> Status {
        if (!whole.currency.empty() &&
            (query.currency.empty() || query.currency == whole.currency)) {
            SANQUAN_TRY_ASSIGN(const Payment payment, payment_of(source.state, whole));
            SANQUAN_TRY(invoicing.add(payment, shown, details_of(payment, shown, source.party)));
        }
        return {};
    };
    SANQUAN_TRY(source.walk(add));
    SANQUAN_TRY(invoicing.match());
    return matched;
}

Result<MatchedPtr> match_month(const Source& source, const Span& span, const InvoiceQuery& query) {
    auto matched = std::make_unique<Matched>(source, query);
    matched->totals = {AccountBook::balances_table(), AccountBook::summary_table()};
    for (const Balance& balance : span.balances) {
        AccountBook account(source, span, balance);
        SANQUAN_TRY(account.fill(*matched));
        if (span.shows_unused || !account.is_unused()) {
            account.write_balances(matched->totals[0], query.months.front());
            account.write_summary(matched->totals[1]);
        }
    }
    SANQUAN_TRY(matched->invoicing.match());
    return matched;
}

Result<journal::Tables> month(const Source& source, const Matched& matched,
                              journal::Table statement, Page& page) {
    journal::Tables tables = matched.totals;
    if (page.first > 0) {
        for (journal::Table& table : tables) {
            table.rows.clear();
        }
    }
    add_invoice_columns(matched, statement);
    tables.push_back(std::move(statement));
    SANQUAN_TRY_ASSIGN(auto more, invoice_tables(source, matched.invoicing, page));
    append(tables, std::move(more));
    return tables;
}

}  // namespace sanquan::accounting
