// Asks a node for a company's books.
#pragma once

#include <cstdint>
#include <string>

#include "client/api/request.h"
#include "client/api/requests.h"
#include "client/books/report_tables.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

// Without --month, invoices are looked for in a quarter, because small taxpayers file quarterly.
constexpr std::uint32_t kUsualInvoiceMonths = 3;

// As typed.
struct BooksQuery {
    std::string as;
    std::string party = {};
    std::string month = {};
    std::string vat = {};
    std::uint32_t months = 0;
    std::string part = {};
};

// --as, --party and --vat.
void add_books_options(Subcommand& command, BooksQuery& query);

// "2026-12" for a typed month, for "last", and for the running month if nothing is typed. kBadRequest.
Result<std::string> month_named(Context& context, const std::string& typed);

// All pages of one of the books, such as api::GetBooksMonth(), as one answer.
Result<api::Tables> load_books(Context& context, client::LedgerClient& ledger, api::Request request,
                               const BooksQuery& query);

}  // namespace sanquan::cli
