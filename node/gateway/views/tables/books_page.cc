#include "node/gateway/views/tables/books_page.h"

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <utility>

#include "contracts/invoices/months.h"
#include "contracts/money/balances.h"
#include "contracts/money/vat.h"
#include "ledger/base/calendar.h"
#include "ledger/base/number.h"
#include "ledger/model/organisation_id.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/split_at.h"
#include "node/gateway/views/tables/journal_page.h"
#include "node/index/state_range.h"
#include "node/reports/books/books.h"
#include "node/reports/books/invoice_tables.h"
#include "node/reports/books/line.h"

namespace sanquan::node {
namespace {

// BOUND: some tens of megabytes.
constexpr std::size_t kBooksPageRowsMax = 20'000;
constexpr std::uint32_t kBooksMonthsMax = 24;

constexpr std::size_t kRowCursorParts = 3;
constexpr std::size_t kStatementCursorParts = 14;
constexpr std::string_view kAfterClosing = "closed";
constexpr std::string_view kBeforeOpening = "opening";

// grammar: cursor = last height "_" time of the first page "_" first row [ "_" ( place | "closed" ) ]
//          place = currency "_" ( row id | "opening" ) "_" debits "_" credits 5( "_" figure ) "_" opening "_" closing
struct BooksRequest {
    Book book = Book::kStatement;
    Period period;
    accounting::InvoiceQuery query;
    accounting::Page page;
    std::set<std::string> currencies;
    // Where the statement goes on, unless it has ended.
    std::optional<accounting::StatementCursor> place = accounting::StatementCursor();
    std::size_t skipped = 0;  // rows after that; the cursors of earlier releases have no place
    // Of the place's currency. Finding an old balance reads every later change of it, so only the first page does that.
    accounting::Balance balance;
};

std::string statement_place_text(const accounting::StatementCursor& place,
                                 const accounting::Balance& balance) {
    std::string text = place.currency + '_' +
                       (place.after ? id_of(*place.after) : std::string(kBeforeOpening)) + '_' +
                       place.debits.to_string() + '_' + place.credits.to_string();
    const accounting::Figures& sums = place.figures;
    for (const accounting::Sum sum : {sums.gross, sums.fee, sums.tax, sums.shares, sums.cost}) {
        text.append("_").append(accounting::sum_cell(sum).text);
    }
    return text + '_' + balance.opening.to_string() + '_' + balance.closing.to_string();
}

Result<accounting::StatementCursor> read_statement_place(std::span<const std::string> parts) {
    constexpr std::size_t kFigureDigitsMax = 37;  // BOUND: sums of these cannot overflow
    const auto after = journal::parse_place(parts[1]);
    const auto debits = Amount::parse(parts[2]);
    const auto credits = Amount::parse(parts[3]);
    if ((!after && parts[1] != kBeforeOpening) || !debits || !credits) {
        return tl::unexpected(bad_cursor());
    }
    accounting::Figures sums;
    std::size_t next = 4;
    for (accounting::Sum* sum : {&sums.gross, &sums.fee, &sums.tax, &sums.shares, &sums.cost}) {
        const std::string& part = parts[next++];
        const bool is_negative = part.starts_with('-');
        const auto size = Amount::parse(part.substr(is_negative ? 1 : 0));
        if (!size || part.size() > kFigureDigitsMax) {
            return tl::unexpected(bad_cursor());
        }
        *sum = is_negative ? -accounting::sum_of(*size) : accounting::sum_of(*size);
    }
    return accounting::StatementCursor{parts[0], after, *debits, *credits, sums};
}

std::string next_books_cursor(const BooksRequest& request) {
    std::string cursor = std::to_string(request.period.to.height.value) + '_' +
                         std::to_string(request.query.recorded_until.value) + '_' +
                         std::to_string(request.page.first + request.page.size);
    if (request.book != Book::kInvoices) {
        cursor += '_';
        cursor += request.place ? statement_place_text(*request.place, request.balance)
                                : std::string(kAfterClosing);
    }
    return cursor;
}

Status read_books_page(Call& call, BooksRequest& request) {
    const auto limit = call.parameter("limit");
    request.page.size = std::min(limit ? parse_whole<std::size_t>(*limit).value_or(0) : SIZE_MAX,
                                 kBooksPageRowsMax);
    if (request.page.size == 0) {
        return fail(Code::kBadRequest, "limit must be a positive number");
    }
    auto cursor = split_at(call.parameter("cursor").value_or(""), '_');
    if (cursor.empty()) {
        return {};
    }
    const bool has_place = cursor.size() > kRowCursorParts;
    if (cursor.size() == kStatementCursorParts) {
        SANQUAN_TRY_ASSIGN(request.place,
                           read_statement_place(std::span(cursor).subspan(kRowCursorParts)));
        const auto opening = Amount::parse(cursor[kStatementCursorParts - 2]);
        const auto closing = Amount::parse(cursor.back());
        if (!opening || !closing) {
            return tl::unexpected(bad_cursor());
        }
        request.balance = {cursor[kRowCursorParts], *opening, *closing};
        cursor.resize(kRowCursorParts);
    } else if (cursor.back() == kAfterClosing) {
        request.place.reset();
        cursor.pop_back();
    }
    if (cursor.size() != kRowCursorParts ||
        !std::ranges::all_of(cursor, [](const std::string& part) {
            return parse_whole<std::uint64_t>(part).has_value();
        })) {
        return tl::unexpected(bad_cursor());
    }
    call.query["at"] = cursor[0];
    request.query.recorded_until.value = *parse_whole<std::uint64_t>(cursor[1]);
    request.page.first = *parse_whole<std::size_t>(cursor[2]);
    request.skipped = has_place ? 0 : request.page.first;
    return {};
}

// Turns `month` and `months` into `from` and `to`.
Status read_books_months(Call& call, accounting::InvoiceQuery& query) {
    const auto last = contracts::month_number(
        call.parameter("month").value_or(contracts::month_at(query.recorded_until)));
    if (!last || call.parameter("from") || call.parameter("to") || call.parameter("day")) {
        return fail(Code::kBadRequest,
                    "month takes a month such as 2026-12, and replaces from, to and day");
    }
    const auto count =
        parse_whole<std::uint32_t>(call.parameter("months").value_or("1")).value_or(0);
    if (count == 0 || count > kBooksMonthsMax) {
        return fail(Code::kBadRequest, "months must be a number from 1 to 24");
    }
    for (std::uint32_t month = *last + 1 - count; month <= *last; ++month) {
        query.months.push_back(contracts::month_text(month));
    }
    call.query["from"] = query.months.front() + "-01";
    call.query["to"] =
        query.months.back() + '-' + std::to_string(days_in_month(*last / 12, (*last % 12) + 1));
    return {};
}

Status read_books_part(const Call& call, accounting::InvoiceQuery& query) {
    const std::string text = call.parameter("part").value_or("1/1");
    const auto slash = text.find('/');
    query.part = parse_whole<std::uint32_t>(text.substr(0, slash)).value_or(0);
    query.parts = parse_whole<std::uint32_t>(text.substr(slash + 1)).value_or(0);
    if (slash == std::string::npos || query.part == 0 || query.part > query.parts) {
        return fail(Code::kBadRequest, "part must name one of several parts, such as 3/20");
    }
    return {};
}

Result<BooksRequest> read_books_request(const LedgerService& ledger, Call call, Book book) {
    BooksRequest request;
    request.book = book;
    request.query.recorded_until = ledger.state().time;
    request.query.currency = call.parameter("currency").value_or("");
    if (const auto vat = call.parameter("vat")) {
        request.query.assumed_vat = parse_whole<std::uint32_t>(*vat).value_or(UINT32_MAX);
        if (*request.query.assumed_vat > contracts::kVatBasisPointsMax) {
            return fail(Code::kBadRequest,
                        "vat takes basis points from 0 to 5000, such as 600 for 6 %");
        }
    }
    SANQUAN_TRY_ASSIGN(request.query.is_as_issued, read_switch(call, "as_issued"));
    SANQUAN_TRY(read_books_part(call, request.query));
    SANQUAN_TRY(read_books_page(call, request));
    if (book != Book::kStatement || call.parameter("month")) {
        SANQUAN_TRY(read_books_months(call, request.query));
    }
    // An invoice's month does not depend on where its reader sits.
    if (book != Book::kStatement) {
        call.query.erase("zone");
    }
    SANQUAN_TRY_ASSIGN(request.period, period_of(ledger, call));
    return request;
}

Result<accounting::Span> load_books_span(const LedgerService& ledger, const BooksRequest& request,
                                         const std::string& party) {
    const Period& period = request.period;
    accounting::Span span{
        Height{period.from.value - 1}, period.to.height, period.to.time, {}, period.zone_minutes};
    const StateReplay replay = ledger.replay();
    SANQUAN_TRY_ASSIGN(auto state, replay(span.before));
    // A month adds up all currencies, and its totals are kept for other requests, so it takes no figure from a cursor.
    const std::string resumed = request.book == Book::kStatement ? request.balance.currency : "";
    for (const std::string& currency : request.currencies) {
        if (currency == resumed) {
            span.balances.push_back(request.balance);
        } else if (currency > resumed) {
            span.balances.push_back({currency, contracts::balance_of(*state, party, currency), {}});
        }
    }
    SANQUAN_TRY_ASSIGN(state, replay(span.last));
    for (accounting::Balance& balance : span.balances) {
        if (balance.currency != resumed) {
            balance.closing = contracts::balance_of(*state, party, balance.currency);
        }
    }
    return span;
}

// Moves the request's place to the end of the page.
Result<journal::Table> load_statement_rows(BooksSource& rows, const accounting::Source& source,
                                           const accounting::Span& span, BooksRequest& request) {
    const auto walk = [&](const journal::Filter& filter, const accounting::RowTaker& take) {
        return rows.walk(filter, take);
    };
    while (true) {
        const std::size_t skipped =
            request.place ? std::min(request.skipped, kBooksPageRowsMax) : 0;
        SANQUAN_TRY_ASSIGN(auto page,
                           accounting::statement_page(source, walk, span, request.place,
                                                      skipped > 0 ? skipped : request.page.size));
        request.place = page.next;
        if (page.next) {
            request.balance = *std::ranges::find(span.balances, page.next->currency,
                                                 &accounting::Balance::currency);
        }
        request.skipped -= skipped;
        if (skipped == 0) {
            request.page.has_more = page.next.has_value();
            return std::move(page.table);
        }
    }
}

// It sets `matched` if the book needs that and it is null.
Result<journal::Tables> make_book(const LedgerService& ledger, BooksSource& rows,
                                  BooksRequest& request, accounting::MatchedPtr& matched) {
    const accounting::Source source = rows.between(request.period.from, request.period.to.height);
    const accounting::InvoiceQuery& query = request.query;
    if (request.book == Book::kInvoices) {
        if (!matched) {
            SANQUAN_TRY_ASSIGN(matched, accounting::match_invoices(source, query));
        }
        return accounting::invoice_tables(source, matched->invoicing, request.page);
    }
    SANQUAN_TRY_ASSIGN(accounting::Span span, load_books_span(ledger, request, source.party));
    span.shows_unused = !query.currency.empty() || request.book == Book::kMonth;
    journal::Tables tables(1);
    SANQUAN_TRY_ASSIGN(tables[0], load_statement_rows(rows, source, span, request));
    if (request.book == Book::kStatement) {
        return tables;
    }
    if (!matched) {
        span.is_closed = contracts::month_at(query.recorded_until) > query.months.back();
        SANQUAN_TRY_ASSIGN(matched, accounting::match_month(source, span, query));
    }
    return accounting::month(source, *matched, std::move(tables[0]), request.page);
}

Result<Sheet> books_sheet(const Call& call, const BooksRequest& request, journal::Tables tables) {
    bool has_more = request.page.has_more;
    if (const auto name = call.parameter("table")) {
        std::erase_if(tables, [&](const journal::Table& table) { return table.name != *name; });
        if (tables.empty()) {
            return fail(Code::kBadRequest,
                        "table must name one table of this answer, such as to_issue");
        }
        has_more = has_more && tables[0].rows.size() == request.page.size;
    }
    if (has_more && is_csv(call) && tables.size() > 1) {
        return fail(
            Code::kBadRequest,
            "these tables have several pages; ask for JSON, or for one of them with table=");
    }
    return Sheet{call.path.substr(call.path.rfind('/') + 1), request.period, std::move(tables),
                 has_more ? next_books_cursor(request) : ""};
}

// SECURITY: the key names the reader, because the items hold only what that reader may see.
std::string kept_books_key(const Call& call, const Viewer& viewer, const BooksRequest& request) {
    std::string key = viewer.organisation + (viewer.sees_everything ? "+" : "") + call.path + ' ' +
                      std::to_string(request.period.to.height.value) + ' ' +
                      std::to_string(request.query.recorded_until.value);
    for (const char* name : {"party", "month", "months", "part", "currency", "vat", "as_issued"}) {
        key.append(" ").append(call.parameter(name).value_or(""));
    }
    return key;
}

}  // namespace

Result<std::string> party_of_books(const Call& call, const Viewer& viewer) {
    std::string party = call.parameter("party").value_or(viewer.organisation);
    SANQUAN_TRY(check_organisation_id(party));
    if (party != viewer.organisation && !viewer.sees_everything) {
        return fail(Code::kForbidden,
                    "only auditors and the informatisation authority may read another "
                    "organisation's statement");
    }
    return party;
}

Result<Answer> books_answer(const LedgerService& ledger, HistoryIndex& index, KeptBooks& kept,
                            const Call& call, const Viewer& viewer, Book book) {
    SANQUAN_TRY_ASSIGN(const std::string party, party_of_books(call, viewer));
    SANQUAN_TRY_ASSIGN(BooksRequest request, read_books_request(ledger, call, book));
    SANQUAN_TRY_ASSIGN(request.currencies, statement_currencies(ledger, index, call, party));
    const StateSnapshot now = ledger.state();
    BooksSource source(ledger, index, now, viewer, party);
    const std::string key = kept_books_key(call, viewer, request);
    accounting::MatchedPtr matched = request.page.first > 0 ? kept.take(key) : nullptr;
    SANQUAN_TRY_ASSIGN(auto tables, make_book(ledger, source, request, matched));
    SANQUAN_TRY_ASSIGN(const Sheet sheet, books_sheet(call, request, std::move(tables)));
    if (matched && !sheet.next_cursor.empty()) {
        kept.keep(key, std::move(matched));
    }
    Answer answer = table_answer(call, *now.view, sheet);
    answer.work = source.work();
    return answer;
}

Status add_statement_details(BooksSource& rows, journal::Table& statement) {
    constexpr std::size_t kKindColumn = 3;
    std::map<journal::Place, accounting::Details> lines;
    for (const auto& cells : statement.rows) {
        if (const auto place = journal::parse_place(cells.front().text)) {
            lines.try_emplace(*place);
        }
    }
    const accounting::Source source =
        lines.empty() ? rows.between(Height{1}, Height{0})
                      : rows.between(lines.begin()->first.height, lines.rbegin()->first.height);
    SANQUAN_TRY(source.walk([&](const journal::Row& shown, const journal::Row& whole) -> Status {
        if (const auto line = lines.find(whole.place); line != lines.end()) {
            SANQUAN_TRY_ASSIGN(const auto payment, accounting::payment_of(source.state, whole));
            line->second = accounting::details_of(payment, shown, source.party);
        }
        return {};
    }));
    accounting::append(statement.columns, accounting::Details::columns());
    for (auto& cells : statement.rows) {
        accounting::Details edge;
        edge.entry = cells[kKindColumn];
        const auto place = journal::parse_place(cells.front().text);
        SANQUAN_TRY_ASSIGN(auto more, (place ? lines[*place] : edge).cells(source));
        accounting::append(cells, std::move(more));
    }
    return {};
}

}  // namespace sanquan::node
