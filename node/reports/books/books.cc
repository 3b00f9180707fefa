#include "node/reports/books/books.h"

#include <deque>
#include <utility>

#include "node/reports/books/account_book.h"
#include "node/reports/books/invoice_tables.h"

namespace sanquan::accounting {
namespace {

Result<std::deque<AccountBook>> fill_accounts(const Source& source, const Span& span,
                                              Invoicing* invoicing, Page& page) {
    std::deque<AccountBook> accounts;
    for (const Balance& balance : span.balances) {
        const std::size_t first_row = accounts.empty() ? 0 : accounts.back().end_row();
        SANQUAN_TRY(accounts.emplace_back(source, span, balance, page, first_row).fill(invoicing));
        if (accounts.back().is_unused() && !span.shows_unused) {
            accounts.pop_back();
        }
    }
    return accounts;
}

}  // namespace

Result<journal::Tables> statement(const Source& source, const Span& span, Page& page) {
    SANQUAN_TRY_ASSIGN(const auto accounts, fill_accounts(source, span, nullptr, page));
    journal::Tables tables{AccountBook::statement_table(/*with_invoices=*/false)};
    for (const AccountBook& account : accounts) {
        SANQUAN_TRY(account.write_statement(tables[0], /*with_invoices=*/false));
    }
    return tables;
}

Result<journal::Tables> invoices(const Source& source, const InvoiceQuery& query, Page& page) {
    Invoicing invoicing(source, query);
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
    return invoice_tables(source, invoicing, page);
}

Result<journal::Tables> month(const Source& source, const Span& span, const InvoiceQuery& query,
                              Page& page) {
    Invoicing invoicing(source, query);
    SANQUAN_TRY_ASSIGN(const auto accounts, fill_accounts(source, span, &invoicing, page));
    SANQUAN_TRY(invoicing.match());
    journal::Tables tables{AccountBook::balances_table(), AccountBook::summary_table(),
                           AccountBook::statement_table(/*with_invoices=*/true)};
    for (const AccountBook& account : accounts) {
        if (page.first == 0) {
            account.write_balances(tables[0], query.months.front());
            account.write_summary(tables[1]);
        }
        SANQUAN_TRY(account.write_statement(tables[2], /*with_invoices=*/true));
    }
    SANQUAN_TRY_ASSIGN(auto more, invoice_tables(source, invoicing, page));
    append(tables, std::move(more));
    return tables;
}

}  // namespace sanquan::accounting
