// A party's statement, invoices and month (docs/reference/books.md).
#include <memory>

#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/tables/books_page.h"

namespace sanquan::node {

void add_books_routes(Router& router, const RouteContextPtr& context) {
    const auto kept = std::make_shared<KeptBooks>();
    const auto route = [&](const RouteSpec& spec, Book book) {
        const auto show = [context, kept, book](const Call& call, const Viewer& viewer) {
            return books_answer(context->ledger, context->indexes->history(), *kept, call, viewer,
                                book);
        };
        router.add(spec, member_list(router, context, show,
                                     book == Book::kStatement ? Reach::kPage : Reach::kWholeState));
    };
    route(api::kGetBooksStatement, Book::kStatement);
    route(api::kGetBooksInvoices, Book::kInvoices);
    route(api::kGetBooksMonth, Book::kMonth);
}

}  // namespace sanquan::node
