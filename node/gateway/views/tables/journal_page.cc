#include "node/gateway/views/tables/journal_page.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/money/balances.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/base/number.h"
#include "ledger/model/state_keys.h"
#include "ledger/state/read_cache.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/reader_rows.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/split_at.h"
#include "node/gateway/views/tables/books_page.h"
#include "node/gateway/views/tables/report_source.h"
#include "node/index/subjects.h"
#include "node/reports/deals/deal_tables.h"
#include "node/reports/deals/sum_tables.h"
#include "node/reports/figures.h"
#include "node/reports/journal/row_table.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kJournalPageRowsMax = 5'000;  // BOUND: a few megabytes
// BOUND: a page returns to the records of its deals for their terms and cells, so it keeps those of a full page.
constexpr std::size_t kDealRecordsKeptMax = 24 * kJournalPageRowsMax;

// grammar: cursor = from "_" to "_" row id [ "_" currency "_" balance "_" debits "_" credits ]
// The heights keep all pages of a walk in one range, on any node.
struct PageRequest {
    Period period;
    std::size_t limit = 0;
    std::optional<journal::Place> after;
    std::vector<std::string> cursor;

    [[nodiscard]] std::string cursor_after(const journal::Place& place) const {
        return std::to_string(period.from.value) + '_' + std::to_string(period.to.height.value) +
               '_' + journal::id_of(place);
    }
};

Result<PageRequest> read_page_request(const LedgerService& ledger, Call call,
                                      std::size_t cursor_parts) {
    PageRequest request;
    request.limit = parse_whole<std::size_t>(call.parameter("limit").value_or("1000")).value_or(0);
    if (request.limit == 0) {
        return fail(Code::kBadRequest, "limit must be a positive number");
    }
    request.limit = std::min(request.limit, kJournalPageRowsMax);
    request.cursor = split_at(call.parameter("cursor").value_or(""), '_');
    if (!request.cursor.empty()) {
        request.after = request.cursor.size() == cursor_parts
                            ? journal::parse_place(request.cursor[2])
                            : std::nullopt;
        if (!request.after) {
            return tl::unexpected(bad_cursor());
        }
        call.query.erase("day");
        call.query.erase("at");
        call.query["from"] = request.cursor[0];
        call.query["to"] = request.cursor[1];
    }
    SANQUAN_TRY_ASSIGN(request.period, period_of(ledger, call));
    return request;
}

Result<std::vector<journal::Kind>> read_row_kinds(const Call& call) {
    using journal::Kind;
    std::set<Kind> kinds;
    for (const std::string& word : split_at(call.parameter("kind").value_or(""), ',')) {
        if (word == "trade") {
            kinds.insert({Kind::kSale, Kind::kSettlement, Kind::kPaidUse});
        } else if (const auto kind = journal::kind_named(word)) {
            kinds.insert(*kind);
        } else {
            return fail(Code::kBadRequest, "kind must be one or more of: trade"
#define SANQUAN_ROW_KIND(Name, word, zh) ", " word
#include "node/reports/journal/kinds.def"
#undef SANQUAN_ROW_KIND
            );
        }
    }
    return std::vector(kinds.begin(), kinds.end());
}

Result<Code> read_result_code(const std::string& wanted) {
    static constexpr Code kCodes[] = {
#define SANQUAN_CODE(name, number, text, group, english, chinese) Code::name,
#include "ledger/base/codes/all.def"
#undef SANQUAN_CODE
    };
    for (const Code code : kCodes) {
        if (text(code) == wanted) {
            return code;
        }
    }
    return fail(Code::kBadRequest,
                "code must be OK or the name of a refusal, such as INSUFFICIENT_FUNDS");
}

Result<journal::Filter> read_row_filter(const Call& call, const PageRequest& request) {
    journal::Filter filter{request.period.from, request.period.to.height};
    SANQUAN_TRY_ASSIGN(filter.kinds, read_row_kinds(call));
    filter.party = call.parameter("party").value_or("");
    filter.asset = call.parameter("asset").value_or("");
    filter.sector = call.parameter("sector").value_or("");
    filter.reference = call.parameter("reference").value_or("");
    if (const auto code = call.parameter("code")) {
        SANQUAN_TRY_ASSIGN(filter.code, read_result_code(*code));
    }
    const std::string order = call.parameter("order").value_or("asc");
    if (order != "asc" && order != "desc") {
        return fail(Code::kBadRequest, "order must be asc or desc");
    }
    filter.descending = order == "desc";
    filter.after = request.after;
    return filter;
}

// Narrows the filter to the blocks of one page, and returns the place after which the next page starts, if there is one.
// SECURITY: a caller chooses where a page starts, so a count of hidden rows would let it find them. The end therefore depends only
// on the blocks' public sizes: not on the reader, the filter, or the blocks that the index lets a walk skip.
Result<std::optional<journal::Place>> narrow_to_page(const HistoryIndex& index,
                                                     journal::Filter& filter) {
    filter.from = std::max(filter.from, Height{1});
    // The index leads straight to these rows. A program that took an empty page for "not booked" would book twice.
    if (filter.from > filter.to || !filter.reference.empty() || !filter.asset.empty()) {
        return std::nullopt;
    }
    Height& last = filter.descending ? filter.from : filter.to;
    const Height first = filter.descending ? filter.to : filter.from;
    const Height start =
        filter.after ? std::clamp(filter.after->height, filter.from, filter.to) : first;
    SANQUAN_TRY_ASSIGN(const Height end, index.page_end(start, last, kRowsExaminedMax));
    if (end == last) {
        return std::nullopt;
    }
    last = end;
    const std::uint32_t edge = filter.descending ? 0 : UINT32_MAX;
    return journal::Place{end, edge, edge, edge};
}

struct StatementPage {
    const journal::Journal& rows;
    const PageRequest request;
    StateReplay replay;
    const bool shows_unused;  // an account with no money and no movement
    Sheet sheet{"statement", request.period, {journal::statement_table()}};
    std::uint64_t examined = 0;  // rows that the reader may see

    Result<Amount> balance_at(const journal::Account& account, Height height) const {
        SANQUAN_TRY_ASSIGN(const auto state, replay(height));
        return contracts::balance_of(*state, account.party, account.currency);
    }

    Status open(journal::Account& account) {
        const Height before{request.period.from.value - 1};
        SANQUAN_TRY_ASSIGN(account.balance, balance_at(account, before));
        sheet.tables[0].rows.push_back(account.opening_cells(before));
        return {};
    }

    Status resume(journal::Account& account) const {
        account.last = request.after;
        SANQUAN_TRY_ASSIGN(account.balance, Amount::parse(request.cursor[4]));
        SANQUAN_TRY_ASSIGN(account.debits, Amount::parse(request.cursor[5]));
        SANQUAN_TRY_ASSIGN(account.credits, Amount::parse(request.cursor[6]));
        return {};
    }

    void end_after(const journal::Place& place, const journal::Account& account) {
        sheet.next_cursor = request.cursor_after(place) + '_' + account.currency + '_' +
                            account.balance.to_string() + '_' + account.debits.to_string() + '_' +
                            account.credits.to_string();
    }

    // Adds the account's lines until the page is full, and then sets the cursor.
    Status book(journal::Account& account) {
        auto& lines = sheet.tables[0].rows;
        Status booked;
        const journal::Filter filter{.from = request.period.from,
                                     .to = request.period.to.height,
                                     .kinds = journal::kinds_with_money(),
                                     .party = account.party,
                                     .after = account.last};
        SANQUAN_TRY(rows.walk(filter, [&](const journal::Row& row) {
            ++examined;
            if (!account.lists(row)) {
                if (examined >= kRowsExaminedMax) {
                    end_after(row.place, account);
                }
                return examined < kRowsExaminedMax;
            }
            if (lines.size() >= request.limit) {
                end_after(account.last.value_or(journal::Place()), account);
                return false;
            }
            auto line = account.book(row);
            if (!line) {
                booked = tl::unexpected(line.error());
                return false;
            }
            lines.push_back(*std::move(line));
            return true;
        }));
        return booked;
    }

    Status close(const journal::Account& account) {
        const BlockStamp& end = request.period.to;
        SANQUAN_TRY_ASSIGN(const Amount balance, balance_at(account, end.height));
        if (balance != account.balance) {
            return fail(Code::kStateMismatch,
                        "the statement does not add up to the balance; start again without a "
                        "cursor, or ask another node");
        }
        if (account.last || !balance.is_zero() || shows_unused) {
            sheet.tables[0].rows.push_back(account.closing_cells(end.height, end.time));
        } else {
            sheet.tables[0].rows.pop_back();
        }
        return {};
    }
};

// A party's own deals fill its pages, so those need not end with the strangers' rows that they skip.
Result<std::optional<journal::Place>> narrow_to_deals(const HistoryIndex& index,
                                                      const ReaderRows& rows,
                                                      journal::Filter& filter) {
    if (filter.asset.empty() && filter.sector.empty()) {
        SANQUAN_TRY_ASSIGN(const journal::Selection* own, rows.selection());
        if (own != nullptr &&
            (filter.party.empty() || (filter.party == own->party && own->sectors.empty()))) {
            return std::nullopt;
        }
    }
    return narrow_to_page(index, filter);
}

journal::SelectiveWalk selective_walk(const HistoryIndex& index) {
    return [&index](const journal::Selection& selection, const journal::Filter& range,
                    const journal::Visitor& visit) {
        return index.walk_selected(&selection, range, visit);
    };
}

// BOUND: by the length of a request's target.
Result<std::set<journal::Place>> read_deal_rows(const Call& call, const std::string& table) {
    std::set<journal::Place> places;
    const auto ids = call.parameter("rows");
    if (!ids) {
        return places;
    }
    bool is_valid = table != "steps";
    for (const char* other : {"party", "asset", "sector", "from", "day", "cursor"}) {
        is_valid = is_valid && !call.parameter(other);
    }
    for (const std::string& id : split_at(*ids, ',')) {
        const auto place = journal::parse_place(id);
        is_valid = is_valid && place.has_value();
        places.insert(place.value_or(journal::Place()));
    }
    if (!is_valid || places.empty()) {
        return fail(Code::kBadRequest,
                    "rows must be ids of the journal, without another filter or table=steps");
    }
    return places;
}

Result<journal::Tables> load_deal_tables(const reports::Source& source, const deals::Query& query,
                                         const Call& call, deals::Page& page) {
    const std::string name = call.parameter("table").value_or("deals");
    SANQUAN_TRY_ASSIGN(const auto places, read_deal_rows(call, name));
    if (name == "steps") {
        journal::Table table = deals::steps_table();
        SANQUAN_TRY(deals::page_of_steps(source, query, page,
                                         [&](const deals::Deal& deal, const deals::Step& step) {
                                             table.rows.push_back(deals::step_cells(deal, step));
                                         }));
        return journal::Tables{std::move(table)};
    }
    if (name != "deals" && name != "parts" && name != "sums") {
        return fail(Code::kBadRequest, "table must be deals, parts, steps or sums");
    }
    const auto load_deals = [&] {
        return places.empty() ? deals::page_of_deals(source, query, page)
                              : deals::deals_at(source, places, page.walk);
    };
    const auto each_batch = [&](const deals::BatchVisitor& visit) -> Status {
        page.size = kJournalPageRowsMax;
        do {
            SANQUAN_TRY_ASSIGN(const auto batch, load_deals());
            visit(batch);
            page.after = std::exchange(page.full_at, std::nullopt);
        } while (page.after);
        return {};
    };
    if (name == "sums") {
        SANQUAN_TRY_ASSIGN(const std::int32_t zone, zone_of(call));
        return deals::sum_tables(source, query, each_batch, zone);
    }
    SANQUAN_TRY_ASSIGN(const auto found, load_deals());
    return journal::Tables{name == "deals" ? deals::deals_table(source, found)
                                           : deals::parts_table(found)};
}

// A case file cannot look up titles later. A refused operation may name any asset, so it reveals no title.
journal::Table cited_titles(const ReadView& state, const journal::Table& cited) {
    const auto column = [&](const char* name) {
        return static_cast<std::size_t>(
            std::ranges::find(cited.columns, name, &journal::Column::name) - cited.columns.begin());
    };
    std::set<std::string> assets;
    for (const auto& cells : cited.rows) {
        if (cells[column("code")].text == "OK") {
            assets.insert(cells[column("asset")].text);
        }
    }
    assets.erase("");
    journal::Table titles{"titles", "数据名称", {{"asset", "资产"}, {"title", "名称"}}};
    for (const std::string& asset : assets) {
        if (const auto entry = contracts::load<wire::DatasetRecord>(state, keys::dataset(asset))) {
            titles.rows.push_back({asset, reports::text_cell(entry->dataset().title())});
        }
    }
    return titles;
}

}  // namespace

Result<Sheet> load_deals_page(const LedgerService& ledger, const HistoryIndex& index,
                              const Call& call, const Viewer& viewer) {
    SANQUAN_TRY_ASSIGN(const PageRequest request, read_page_request(ledger, call, 3));
    SANQUAN_TRY_ASSIGN(journal::Filter filter, read_row_filter(call, request));
    SANQUAN_TRY_ASSIGN(const bool with_products, read_switch(call, "products"));
    const StateSnapshot now = ledger.state();
    if (!filter.asset.empty()) {
        SANQUAN_TRY(load_asset(now, filter.asset));
    }
    // A step's sums never change, so a mirror that follows them needs no search through the past.
    const std::string name = call.parameter("table").value_or("deals");
    PastState past{now, [] { return Status(); }};
    const bool is_past = name != "steps" && request.period.to.height != now.height;
    // A supervisor finds a party's deals among that party's rows. The index does not know the owners of the past.
    const bool follows_party = viewer.sees_everything && is_subject(filter.party) && !is_past;
    const Viewer followed = follows_party ? Viewer{filter.party, false} : viewer;
    const ReaderRows rows(ledger, index, now, followed);
    deals::Page page{.last = filter.to, .walk = selective_walk(index)};
    std::optional<journal::Place> end;
    if (name != "sums" && !call.parameter("rows")) {
        SANQUAN_TRY_ASSIGN(end, narrow_to_deals(index, rows, filter));
        page = {request.after, filter.to, request.limit, page.walk};
    }
    if (is_past) {
        SANQUAN_TRY_ASSIGN(past, ledger.state_at(request.period.to.height));
    }
    KeptRecords records(kDealRecordsKeptMax);
    const ReadCache state(*past.state.view, &records);
    const auto block =
        contracts::block_on(state, ledger.chain(), past.state.height, past.state.time);
    const auto scan = [&](ByteView prefix, const reports::RecordVisitor& visit) {
        return scan_records(ledger, index, past, prefix, visit);
    };
    const deals::Query query{
        .asset = filter.asset,
        .with_products = with_products,
        .sector = filter.sector,
        .party = filter.party,
        .detail = name == "deals" ? deals::Detail::kWhole : deals::Detail::kPayments};
    auto tables = load_deal_tables({state, scan, contracts::question_context(block), rows,
                                    filter.from, make_reader(now, viewer)},
                                   query, call, page);
    SANQUAN_TRY(past.complete());
    SANQUAN_TRY(tables);
    const auto last = page.full_at ? page.full_at : end;
    return Sheet{"deals", request.period, *std::move(tables),
                 last ? request.cursor_after(*last) : ""};
}

Result<journal::Tables> load_cited_deals(const LedgerService& ledger, const HistoryIndex& index,
                                         const StateSnapshot& now, const journal::Table& cited) {
    std::set<journal::Place> places;
    for (const auto& cells : cited.rows) {
        places.insert(journal::parse_place(cells.front().text).value_or(journal::Place()));
    }
    const ReadCache state(*now.view);
    const auto block = contracts::block_on(state, ledger.chain(), now.height, now.time);
    reports::Reader supervisor;
    supervisor.sees_everything = true;
    const auto found = deals::deals_at(
        {state, {}, contracts::question_context(block), index, Height{1}, supervisor}, places,
        selective_walk(index));
    if (!found && deals::lacks_history(found.error())) {
        return journal::Tables();
    }
    SANQUAN_TRY(found);
    journal::Tables tables = deals::case_deal_tables(state, *found);
    tables.push_back(cited_titles(state, cited));
    return tables;
}

Result<Sheet> load_journal_page(const LedgerService& ledger, const HistoryIndex& index,
                                const journal::Journal& rows, const Call& call) {
    SANQUAN_TRY_ASSIGN(const PageRequest request, read_page_request(ledger, call, 3));
    SANQUAN_TRY_ASSIGN(journal::Filter filter, read_row_filter(call, request));
    SANQUAN_TRY_ASSIGN(const auto end, narrow_to_page(index, filter));
    Sheet sheet{"journal",
                request.period,
                {journal::journal_table()},
                end ? request.cursor_after(*end) : ""};
    journal::Place last;
    SANQUAN_TRY(rows.walk(filter, [&](const journal::Row& row) {
        if (sheet.tables[0].rows.size() == request.limit) {
            sheet.next_cursor = request.cursor_after(last);
            return false;
        }
        sheet.tables[0].rows.push_back(journal::journal_cells(row));
        last = row.place;
        return true;
    }));
    return sheet;
}

// On a node that joined from a snapshot, a balance may never have moved.
Result<std::set<std::string>> statement_currencies(const LedgerService& ledger,
                                                   const HistoryIndex& index, const Call& call,
                                                   const std::string& party) {
    constexpr std::size_t kCurrencyCodes = 26 * 26 * 26;
    const Bytes prefix = keys::balance(party, "");
    const StateRange held = read_range(ledger, prefix, {}, kCurrencyCodes);
    if (!contracts::exists(*held.state.view, keys::organisation(party))) {
        return fail(Code::kNotFound, "no organisation has the id given as party");
    }
    if (const auto currency = call.parameter("currency")) {
        if (!contracts::exists(*held.state.view, keys::currency(*currency))) {
            return fail(Code::kBadRequest,
                        "currency must be a currency of this network, such as CNY");
        }
        return std::set{*currency};
    }
    SANQUAN_TRY_ASSIGN(auto currencies, index.currencies_of(party, held.state.height));
    for (const auto& [key, value] : held.records) {
        currencies.insert(key.substr(prefix.size()));
    }
    return currencies;
}

Result<Sheet> load_statement_page(const LedgerService& ledger, const HistoryIndex& index,
                                  const journal::Journal& rows, const Call& call,
                                  const std::string& party) {
    SANQUAN_TRY_ASSIGN(const PageRequest request, read_page_request(ledger, call, 7));
    SANQUAN_TRY_ASSIGN(const auto currencies, statement_currencies(ledger, index, call, party));
    StatementPage page{rows, request, ledger.replay(), call.parameter("currency").has_value()};
    SANQUAN_TRY(page.replay(Height{request.period.from.value - 1}));  // even without any account
    const std::string resumed = request.after ? request.cursor[3] : "";
    for (auto currency = currencies.lower_bound(resumed); currency != currencies.end();
         ++currency) {
        journal::Account account{party, *currency};
        SANQUAN_TRY(*currency == resumed ? page.resume(account) : page.open(account));
        SANQUAN_TRY(page.book(account));
        if (!page.sheet.next_cursor.empty()) {
            break;
        }
        SANQUAN_TRY(page.close(account));
    }
    return std::move(page.sheet);
}

}  // namespace sanquan::node
