// One page of a party's books, as a request asks for it (docs/reference/books.md). Any thread.
#pragma once

#include <cstdint>
#include <string>

#include "node/gateway/views/tables/books_source.h"
#include "node/gateway/views/tables/kept_books.h"
#include "node/gateway/views/tables/table_answer.h"

namespace sanquan::node {

enum class Book : std::uint8_t { kStatement, kInvoices, kMonth };

// The parameter `party`, or the viewer; kBadOrganisationId, kForbidden.
Result<std::string> party_of_books(const Call& call, const Viewer& viewer);

// kBadRequest, and the errors of party_of_books, period_of and node/reports/books/books.h.
Result<Answer> books_answer(const LedgerService& ledger, HistoryIndex& index, KeptBooks& kept,
                            const Call& call, const Viewer& viewer, Book book);

// Appends the columns of the books to a page of the plain statement.
Status add_statement_details(BooksSource& rows, journal::Table& statement);

}  // namespace sanquan::node
