// A party's statement, invoices and month (docs/reference/books.md).
#include <memory>
#include <utility>

#include "node/gateway/routes/routes.h"
#include "node/gateway/views/tables/books_page.h"

namespace sanquan::node {

void add_books_routes(Router& router, const RouteContextPtr& context) {
    const auto kept = std::make_shared<KeptBooks>();
    const auto route = [&](const char* path, Book book, std::vector<std::string> parameters) {
        parameters.insert(parameters.end(), {"month", "party", "currency", "zone", "format", "lang",
                                             "limit", "cursor"});
        const auto show = [context, kept, book](const Call& call, const Viewer& viewer) {
            return books_answer(context->ledger, context->indexes->history(), *kept, call, viewer,
                                book);
        };
        router.add({"GET", path, std::move(parameters),
                    member_list(router, context, show,
                                book == Book::kStatement ? Reach::kPage : Reach::kWholeState)});
    };
    route("/v1/books/statement", Book::kStatement, {"from", "to", "day", "at"});
    route("/v1/books/invoices", Book::kInvoices, {"months", "part", "vat", "table", "as_issued"});
    route("/v1/books/month", Book::kMonth, {"vat", "table", "as_issued"});
}

}  // namespace sanquan::node
