// The journal, deals, statements, and the height of a date (docs/reference/journal.md, deals.md, books.md).
#include <boost/json/object.hpp>

#include "ledger/base/number.h"
#include "node/gateway/access/reader_rows.h"
#include "node/gateway/access/visible_journal.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/history_gap.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/market/referenced_journal.h"
#include "node/gateway/views/tables/books_page.h"
#include "node/gateway/views/tables/journal_page.h"
#include "node/gateway/views/team_view.h"

namespace sanquan::node {
namespace {

Answer journal_answer(const RouteContext& context, const Call& call, const VisibleJournal& rows,
                      const Result<Sheet>& sheet) {
    Answer answer = sheet ? table_answer(call, *context.ledger.state().view, *sheet)
                          : read_problem(context.ledger, call, sheet.error());
    answer.work = rows.work();
    return answer;
}

Result<Sheet> load_page_with_keys(const RouteContext& context, const journal::Journal& rows,
                                  Call call, const Viewer& viewer) {
    if (call.parameter("keys") != "true") {
        return fail(Code::kBadRequest, "give keys=true, or leave it out");
    }
    const auto limit = call.parameter("limit");
    if (!limit || parse_whole<std::size_t>(*limit).value_or(0) > kRowsWithKeysMax) {
        call.query["limit"] = std::to_string(kRowsWithKeysMax);
    }
    SANQUAN_TRY_ASSIGN(Sheet sheet,
                       load_journal_page(context.ledger, context.indexes->history(), rows, call));
    SANQUAN_TRY(add_signing_keys(context.ledger, viewer, sheet.tables[0]));
    return sheet;
}

Result<Answer> show_journal(const RouteContext& context, const Call& call, const Viewer& viewer) {
    HistoryIndex& index = context.indexes->history();
    const StateSnapshot now = context.ledger.state();
    const ReaderRows own(context.ledger, index, now, viewer);
    const VisibleJournal rows(own, now, viewer, VisibleJournal::Reading::kOnePage);
    const ReferencedJournal searched(rows, index);
    return journal_answer(context, call, rows,
                          call.parameter("keys")
                              ? load_page_with_keys(context, searched, call, viewer)
                              : load_journal_page(context.ledger, index, searched, call));
}

Result<Answer> show_statement(const RouteContext& context, const Call& call, const Viewer& viewer) {
    SANQUAN_TRY_ASSIGN(const std::string party, party_of_books(call, viewer));
    SANQUAN_TRY_ASSIGN(const bool has_details, read_switch(call, "details"));
    HistoryIndex& index = context.indexes->history();
    const VisibleJournal rows(index, context.ledger.state(), viewer,
                              VisibleJournal::Reading::kOnePage);
    auto sheet = load_statement_page(context.ledger, index, rows, call, party);
    if (sheet && has_details) {
        BooksSource source(context.ledger, index, context.ledger.state(), viewer, party);
        SANQUAN_TRY(add_statement_details(source, sheet->tables[0]));
    }
    return journal_answer(context, call, rows, sheet);
}

Result<Answer> show_deals(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const auto sheet = load_deals_page(context.ledger, context.indexes->history(), call, viewer);
    return sheet ? table_answer(call, *context.ledger.state().view, *sheet)
                 : read_problem(context.ledger, call, sheet.error());
}

Result<Answer> show_height_at(const LedgerService& ledger, const Call& call) {
    SANQUAN_TRY_ASSIGN(const std::int32_t zone, zone_of(call));
    SANQUAN_TRY_ASSIGN(const Height height, last_height_of(ledger, call.value("when"), zone));
    SANQUAN_TRY_ASSIGN(const BlockStamp block, load_stamp(ledger, height));
    return json_answer(stamp_of(ledger.state()), {{"height", std::to_string(height.value)},
                                                  {"time_ms", std::to_string(block.time.value)},
                                                  {"state_root", block.root.hex()},
                                                  {"header_digest", block.digest.hex()}});
}

}  // namespace

void add_journal_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kGetJournal, member_list(
                                     router, context,
                                     [context](const Call& call, const Viewer& viewer) {
                                         return show_journal(*context, call, viewer);
                                     },
                                     Reach::kPage));
    router.add(api::kGetStatement, member_list(
                                       router, context,
                                       [context](const Call& call, const Viewer& viewer) {
                                           return show_statement(*context, call, viewer);
                                       },
                                       Reach::kPage));
    router.add(api::kGetDeals, member_list(
                                   router, context,
                                   [context](const Call& call, const Viewer& viewer) {
                                       return show_deals(*context, call, viewer);
                                   },
                                   Reach::kPage));
    router.add(api::kGetBlockAtTime,
               public_read(context, [context](const Call& call, const MaybeViewer& /*viewer*/) {
                   return show_height_at(context->ledger, call);
               }));
}

}  // namespace sanquan::node
