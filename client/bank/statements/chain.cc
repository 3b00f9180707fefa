// Turns the draft of draft.h into a statement. It tries the likely readings first, and takes the first whose balances add up.
#include <algorithm>
#include <set>
#include <unordered_set>
#include <utility>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/draft.h"
#include "client/bank/statements/line_order.h"

namespace sanquan::bank::statements {
namespace {

// Which lines of a doubtful state are taken to have moved the balance.
enum class Doubtful : std::uint8_t { kUnlessFailed, kNone, kAll };

Chain posted_lines(const Draft& draft, Doubtful counted) {
    std::set<std::int64_t> undoing;
    for (const Entry& entry : draft.entries) {
        if (entry.line.mark == LineMark::kReversal || entry.line.mark == LineMark::kReturn) {
            undoing.insert(-entry.line.amount);
        }
    }
    Chain chain;
    for (const Entry& entry : draft.entries) {
        const StatementLine& line = entry.line;
        const bool is_backed =
            !line.day.empty() &&
            (line.is_balance_stated ||
             (entry.posting == Posting::kSuspected && counted == Doubtful::kAll) ||
             undoing.contains(line.amount));
        const bool is_counted = entry.posting == Posting::kFailed ? counted == Doubtful::kAll
                                                                  : counted != Doubtful::kNone;
        if (entry.posting == Posting::kPosted || entry.posting == Posting::kUnknown ||
            (entry.posting != Posting::kPending && is_counted && is_backed)) {
            chain.push_back(
                {&line, line.is_balance_stated ? std::optional(line.balance) : std::nullopt});
        }
    }
    return chain;
}

std::optional<std::int64_t> stated_figure(const Draft& draft, Measure measure) {
    const auto found = std::ranges::find(draft.figures, measure, &Figure::measure);
    return found == draft.figures.end() ? std::nullopt : std::optional(found->value);
}

struct Ordering {
    Chain chain;
    ChainCheck check;
    bool is_newest_first = false;
    bool is_rearranged = false;
    bool has_rival = false;  // another order adds up too, from another balance
};

class OrderSearch {
  public:
    OrderSearch(const Draft& draft, std::optional<std::int64_t> opening)
        : draft_(draft), opening_(opening) {}

    // The first order without a break, or else the plain one with the fewest.
    Ordering run() {
        std::set<std::size_t> sizes;
        for (const Doubtful counted : {Doubtful::kUnlessFailed, Doubtful::kNone, Doubtful::kAll}) {
            Chain chain = is_found() ? Chain() : posted_lines(draft_, counted);
            if (!is_found() && sizes.insert(chain.size()).second) {
                try_orders(std::move(chain));
            }
        }
        best_->has_rival = has_rival_;
        return std::move(*best_);
    }

  private:
    [[nodiscard]] bool is_found() const { return best_ && best_->check.breaks == 0; }

    void offer(Chain chain, bool is_newest_first, bool is_rearranged = false) {
        if (draft_.has_day_balances || repeats_day_balances(chain)) {
            chain = with_day_balances(std::move(chain));
        }
        const ChainCheck check = check_chain(chain);
        const auto flaws = [&](const ChainCheck& one) {
            return std::pair(one.breaks, opening_ && one.opening != opening_);
        };
        const bool is_circle =
            is_rearranged && !chain.empty() && chain.back().balance == check.opening;
        has_rival_ =
            has_rival_ || (check.breaks == 0 &&
                           (is_circle || (is_found() && check.opening != best_->check.opening)));
        if (!best_ ||
            (flaws(check) < flaws(best_->check) && (check.breaks == 0 || !is_rearranged))) {
            best_ = {std::move(chain), check, is_newest_first, is_rearranged};
        }
    }

    void try_orders(Chain likely) {
        const bool is_newest_first = looks_newest_first(likely);
        Chain other(likely.rbegin(), likely.rend());
        if (is_newest_first) {
            likely.swap(other);
        }
        offer(sorted_by_day(likely), is_newest_first);
        // An opening balance must not choose against the times.
        if (!is_found() || likely.empty() ||
            likely.front().line->second_of_day == likely.back().line->second_of_day) {
            offer(sorted_by_day(other), !is_newest_first);
        }
        if (!is_found() && is_nearly_by_day(likely)) {
            offer(likely, is_newest_first);
        }
        if (!is_found()) {
            offer(sorted_by_balance(likely, opening_), is_newest_first, true);
        }
        if (!is_found()) {
            offer(sorted_by_balance(without_repeats(likely), opening_), is_newest_first, true);
        }
    }

    const Draft& draft_;
    std::optional<std::int64_t> opening_;
    std::optional<Ordering> best_;
    bool has_rival_ = false;
};

std::string break_advice(const Draft& draft, const StatementLine& line, std::int64_t gap,
                         const Reading& reading) {
    const Language& language = reading.language;
    for (const Entry& entry : draft.entries) {
        if (entry.posting == Posting::kPending && entry.line.amount == gap) {
            return language.say(
                "The balance includes {0}, which is pending. Export the statement again once it is "
                "booked.",
                "余额包含尚在处理中的{0}。请待其入账后重新导出对账单。",
                place_of(entry.line, language));
        }
    }
    if (gap == -2 * line.amount) {
        return language.say(
            "A line is missing, or this amount goes the other way. Export the statement again, or "
            "give --columns direction=HEADING or --columns credit=HEADING,debit=HEADING.",
            "可能缺少明细，或该笔的收支方向相反。请重新导出对账单，或指定 --columns direction=列名 "
            "或 --columns credit=列名,debit=列名。");
    }
    return language.say(
        "A line is missing, repeated or changed. Export the statement again, without a filter.",
        "有明细缺失、重复或被改动。请不加筛选条件，重新导出对账单。");
}

tl::unexpected<Error> refuse_break(const Draft& draft, const Ordering& order,
                                   const Reading& reading) {
    const Language& language = reading.language;
    const Link& link = order.chain[order.check.first_break];
    const std::int64_t gap = *link.balance - order.check.expected;
    const auto shown = [&](std::int64_t units) {
        return money_shown(units, reading.options.exponent);
    };
    return fail(
        Code::kBalanceJumps,
        language.say("{0}: the running balance jumps by {1} after {2}: it is {3}, but the amounts "
                     "lead to {4}. {5}",
                     "{0}：余额不连续，与{2}之间相差 {1}：文件中为 {3}，按发生额应为 {4}。{5}",
                     place_of(*link.line, language), shown(gap),
                     place_of(*order.chain[order.check.first_break - 1].line, language),
                     shown(*link.balance), shown(order.check.expected),
                     break_advice(draft, *link.line, gap, reading)));
}

// Where booked lines have balances, the newest ones without any are not booked yet, unless the closing balance has them.
void drop_unproven_end(Chain& chain, std::optional<std::int64_t> closing) {
    const auto last = std::find_if(chain.rbegin(), chain.rend(),
                                   [](const Link& link) { return link.balance.has_value(); });
    if (last != chain.rend() && last->line->amount != 0 && (!closing || closing == last->balance)) {
        chain.erase(last.base(), chain.end());
    }
}

void list_skipped(const Draft& draft, const Chain& chain, Statement& statement) {
    std::unordered_set<const StatementLine*> chained(chain.size());
    for (const Link& link : chain) {
        chained.insert(link.line);
    }
    for (const Entry& entry : draft.entries) {
        const StatementLine& line = entry.line;
        if (line.amount == 0 && !(line.name.empty() && line.remark.empty())) {
            statement.skipped.push_back({line, SkipCause::kNoAmount});
        } else if (line.amount != 0 && !chained.contains(&line)) {
            const bool has_failed =
                entry.posting == Posting::kFailed || entry.posting == Posting::kUndone;
            const bool is_repeat = entry.posting == Posting::kPosted && line.is_balance_stated;
            const SkipCause other = is_repeat ? SkipCause::kRepeated : SkipCause::kPending;
            statement.skipped.push_back({line, has_failed ? SkipCause::kFailed : other});
        }
    }
}

void list_lines(const Chain& chain, Statement& statement, const Language& language) {
    std::int64_t balance = statement.opening.value_or(0);
    std::string day;
    bool has_backdated = false;
    statement.lines.reserve(chain.size());
    for (const Link& link : chain) {
        widen_period(statement, link.line->day);
        if (link.line->amount == 0) {
            continue;
        }
        StatementLine& line = statement.lines.emplace_back(*link.line);
        if (line.day < day && !std::exchange(has_backdated, true)) {
            statement.notes.push_back(language.say(
                "Lines that were booked after their date, such as {0}, count for the day of the "
                "line before them.",
                "入账晚于所列日期的明细（如{0}）计入前一笔所在的日期。", place_of(line, language)));
        }
        line.day = day = std::max(day, line.day);
        line.balance = balance += line.amount;
        line.is_balance_stated = link.balance.has_value();
    }
    if (statement.opening) {
        statement.closing = balance;
    }
}

}  // namespace

Result<Statement> chain_lines(const Draft& draft, const Reading& reading) {
    const auto opening = stated_figure(draft, Measure::kOpening);
    Ordering order = OrderSearch(draft, opening).run();
    if (order.has_rival && !opening && reading.options.load_opening) {
        SANQUAN_TRY_ASSIGN(const std::int64_t booked,
                           reading.options.load_opening(order.chain.front().line->day));
        order = OrderSearch(draft, booked).run();
    }
    if (order.check.breaks > 0) {
        return refuse_break(draft, order, reading);
    }
    const auto closing = stated_figure(draft, Measure::kClosing);
    drop_unproven_end(order.chain, closing);
    Statement statement = draft.statement;
    statement.is_newest_first = order.is_newest_first;
    statement.opening = order.check.opening ? order.check.opening : opening;
    if (!statement.opening && closing) {
        statement.opening = closing;
        for (const Link& link : order.chain) {
            *statement.opening -= link.line->amount;
        }
    }
    if (order.is_rearranged) {
        statement.notes.emplace_back(reading.language.say(
            "The lines were put in the order of their balances.", "已按余额的先后重新排列明细。"));
    }
    list_lines(order.chain, statement, reading.language);
    list_skipped(draft, order.chain, statement);
    return statement;
}

}  // namespace sanquan::bank::statements
