#include "node/reports/books/statement_page.h"

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "node/reports/books/statement_line.h"
#include "node/reports/journal/row_table.h"

namespace sanquan::accounting {
namespace {

// With more products on a page, one walk over the day's claims is cheaper than one for each.
constexpr std::size_t kProductsWalkedAloneMax = 16;

// The lines of one currency on the page.
class PageOfAccount {
  public:
    PageOfAccount(const Source& source, const RowWalk& walk, const Span& span, StatementCursor at)
        : source_(source), walk_(walk), span_(span), at_(std::move(at)) {}

    Status fill(std::size_t room) {
        journal::Filter filter = rows_after(at_.after);
        filter.kinds = journal::kinds_with_money();
        SANQUAN_TRY(walk_(filter, [&](const journal::Row& shown, const journal::Row& whole) {
            return take(shown, whole, room);
        }));
        return is_full_ && !calls_.empty() ? add_later_claims() : Status();
    }

    [[nodiscard]] bool is_unused(const Balance& balance) const {
        return !at_.after && lines_.empty() && !is_full_ && balance.closing.is_zero();
    }

    // Sets the page's cursor unless the closing balance fits into `size` rows.
    Status write(const Balance& balance, std::size_t size, StatementPage& page) {
        journal::Table& table = page.table;
        journal::Account account{source_.party, at_.currency, balance.opening, at_.debits,
                                 at_.credits};
        if (!at_.after && table.rows.size() < size) {
            write_edge(table, account.opening_cells(span_.before), opening_cell(), {});
            at_.after = journal::Place();
        }
        SANQUAN_TRY_ASSIGN(account.balance, account.balance.plus(at_.credits));
        SANQUAN_TRY_ASSIGN(account.balance, account.balance.minus(at_.debits));
        for (const StatementLine& line : lines_) {
            SANQUAN_TRY_ASSIGN(table.rows.emplace_back(), line.book(source_, account));
            at_.figures.add(line.details.figures);
        }
        if (table.rows.size() == size) {
            page.next = {at_.currency, at_.after && last_ ? last_ : at_.after, account.debits,
                         account.credits, at_.figures};
            return {};
        }
        if (account.balance != balance.closing) {
            return fail(Code::kStateMismatch,
                        "the statement does not add up to the balance; start again without a "
                        "cursor, or ask another node");
        }
        write_edge(table, account.closing_cells(span_.last, span_.last_time), closing_cell(),
                   at_.figures);
        return {};
    }

  private:
    [[nodiscard]] journal::Filter rows_after(const std::optional<journal::Place>& place) const {
        return {
            .from = span_.before.next(), .to = span_.last, .party = source_.party, .after = place};
    }

    [[nodiscard]] Result<std::optional<StatementLine>> line_of(const journal::Row& shown,
                                                               const journal::Row& whole) const {
        if (whole.currency != at_.currency) {
            return std::nullopt;
        }
        SANQUAN_TRY_ASSIGN(const Payment payment, payment_of(source_.state, whole));
        return make_line(source_.party, payment, shown, details_of(payment, shown, source_.party));
    }

    [[nodiscard]] DayOfCalls calls_of(const StatementLine& line) const {
        return line.day_of_calls(source_.party, span_.zone_minutes);
    }

    Result<bool> take(const journal::Row& shown, const journal::Row& whole, std::size_t room) {
        SANQUAN_TRY_ASSIGN(auto line, line_of(shown, whole));
        if (line) {
            SANQUAN_TRY_ASSIGN(const bool is_joined, join(*line));
            is_full_ = !is_joined && lines_.size() == room;
            if (is_full_) {
                return false;
            }
            if (!is_joined) {
                keep(*std::move(line));
            }
        }
        last_ = whole.place;
        return true;
    }

    void keep(StatementLine line) {
        if (is_claim(line.row)) {
            calls_.emplace(calls_of(line), lines_.size());
        }
        lines_.push_back(std::move(line));
    }

    bool join_on_page(const StatementLine& claim) {
        const auto kept = calls_.find(calls_of(claim));
        if (kept != calls_.end()) {
            lines_[kept->second].add_claim(claim);
        }
        return kept != calls_.end();
    }

    // Whether this is a claim that an earlier line counts, on this page or on one before it.
    Result<bool> join(const StatementLine& line) {
        if (!is_claim(line.row)) {
            return false;
        }
        const DayOfCalls calls = calls_of(line);
        if (join_on_page(line) || written_.contains(calls)) {
            return true;
        }
        first_day_ = first_day_.value_or(calls.day);
        if (at_.after && first_day_ == calls.day) {
            journal::Filter back = rows_after(line.row.place);
            back.asset = calls.asset;
            back.descending = true;
            SANQUAN_TRY(each_claim(back, calls.day, [&](const StatementLine& earlier) {
                if (calls_of(earlier) == calls) {
                    written_.insert(calls);
                }
                return !written_.contains(calls);
            }));
        }
        return written_.contains(calls);
    }

    // A line holds its whole day, so the page's last day is read to its end.
    Status add_later_claims() {
        const std::int64_t day = calls_.rbegin()->first.day;
        std::set<std::string> assets;
        for (const auto& [calls, line] : calls_) {
            if (calls.day == day) {
                assets.insert(calls.asset);
            }
        }
        if (assets.size() > kProductsWalkedAloneMax) {
            assets = {""};
        }
        journal::Filter ahead = rows_after(last_);
        for (const std::string& asset : assets) {
            ahead.asset = asset;
            SANQUAN_TRY(each_claim(ahead, day, [&](const StatementLine& later) {
                join_on_page(later);
                return true;
            }));
        }
        return {};
    }

    // Visits claims until the walk leaves the day, or the visitor returns false.
    Status each_claim(journal::Filter filter, std::int64_t day,
                      const std::function<bool(const StatementLine&)>& visit) const {
        filter.kinds = {journal::Kind::kPaidUse, journal::Kind::kUse};
        return walk_(
            filter, [&](const journal::Row& shown, const journal::Row& whole) -> Result<bool> {
                const bool is_same_day = day_in_zone(whole.time, span_.zone_minutes) == day;
                if (!is_same_day || !is_claim(whole)) {
                    return is_same_day;
                }
                SANQUAN_TRY_ASSIGN(const auto line, line_of(shown, whole));
                return !line || visit(*line);
            });
    }

    const Source& source_;
    const RowWalk& walk_;
    const Span& span_;
    StatementCursor at_;
    std::vector<StatementLine> lines_;
    std::optional<journal::Place> last_;  // the last row that the page has dealt with
    bool is_full_ = false;
    std::map<DayOfCalls, std::size_t> calls_;  // their places in lines_
    std::set<DayOfCalls> written_;             // on earlier pages
    std::optional<std::int64_t> first_day_;    // of a claim; only that day can have begun earlier
};

}  // namespace

Result<StatementPage> statement_page(const Source& source, const RowWalk& walk, const Span& span,
                                     const std::optional<StatementCursor>& from, std::size_t size) {
    StatementPage page{journal::statement_table()};
    append(page.table.columns, Details::columns());
    for (const Balance& balance : span.balances) {
        if (!from || balance.currency < from->currency || page.next) {
            continue;
        }
        const StatementCursor at =
            balance.currency == from->currency ? *from : StatementCursor{balance.currency};
        const std::size_t room = size - page.table.rows.size();
        PageOfAccount account(source, walk, span, at);
        SANQUAN_TRY(account.fill(at.after || room == 0 ? room : room - 1));
        if (span.shows_unused || !account.is_unused(balance)) {
            SANQUAN_TRY(account.write(balance, size, page));
        }
    }
    return page;
}

}  // namespace sanquan::accounting
