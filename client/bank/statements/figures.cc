// Checks the figures of draft.h. Running balances cannot show that lines are missing at either end of a file, but these can.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/draft.h"

namespace sanquan::bank::statements {
namespace {

// Banks differ in what their totals include.
struct Counting {
    bool nets =
        false;  // a reversal lessens its own side, and a single column is added with its signs
    bool has_unposted = false;
};

std::int64_t share_in(Measure measure, const Entry& entry, Counting counting) {
    const std::int64_t amount = entry.line.amount;
    if (!counting.has_unposted &&
        (amount == 0 || entry.posting == Posting::kPending || entry.posting == Posting::kFailed)) {
        return 0;
    }
    if (measure == Measure::kCount) {
        return 1;
    }
    if (measure == Measure::kSum) {
        return counting.nets ? amount : std::abs(amount);
    }
    const bool is_credit = (amount >= 0) != (entry.is_red && counting.nets);
    if (is_credit != (measure == Measure::kCredits || measure == Measure::kCreditCount)) {
        return 0;
    }
    return measure == Measure::kCredits || measure == Measure::kDebits ? amount : 1;
}

// A total covers the whole file, or the lines between it and the edge of a page or a day. Returns the whole file's sum.
std::int64_t strike_met_totals(const Draft& draft, Counting counting,
                               std::vector<const Figure*>& totals) {
    const Measure measure = totals.front()->measure;
    std::vector<std::int64_t> sums = {0};
    std::set<std::int64_t> edges;
    for (std::size_t i = 0; i < draft.entries.size(); ++i) {
        const Entry& entry = draft.entries[i];
        if (i == 0 || entry.begins_page || entry.line.day != draft.entries[i - 1].line.day) {
            edges.insert(sums.back());
        }
        sums.push_back(sums.back() + share_in(measure, entry, counting));
    }
    edges.insert(sums.back());
    for (const Figure& figure : draft.figures) {
        edges.insert(sums[figure.position]);
    }
    std::erase_if(totals, [&](const Figure* total) {
        const std::int64_t here = sums[total->position];
        return std::abs(total->value) == std::abs(sums.back()) ||
               edges.contains(here - total->value) || edges.contains(here + total->value);
    });
    return std::abs(sums.back());
}

Status check_totals(const Draft& draft, std::vector<const Figure*> totals, const Reading& reading) {
    std::int64_t whole = 0;
    for (const Counting counting : {Counting{false, true}, Counting{true, true},
                                    Counting{false, false}, Counting{true, false}}) {
        whole = strike_met_totals(draft, counting, totals);
        if (totals.empty()) {
            return {};
        }
    }
    const Figure& total = *totals.front();
    const unsigned exponent = total.measure >= Measure::kCreditCount ? 0 : reading.options.exponent;
    return fail(Code::kBalanceJumps,
                reading.language.say(
                    "{0}: the total is {1}, but the file's lines come to {2}. A line is missing or "
                    "changed. Export the statement again, with all its pages.",
                    "{0}：合计为 {1}，但文件中的明细合计为 "
                    "{2}。有明细缺失或被改动。请重新导出完整的对账单。",
                    total.place, money_shown(total.value, exponent), money_shown(whole, exponent)));
}

// Where days or pages have opening and closing balances of their own, each must occur on the way.
Status check_ends(const Statement& statement, const std::vector<const Figure*>& ends,
                  const Reading& reading) {
    const bool is_opening = ends.front()->measure == Measure::kOpening;
    const std::int64_t counted = is_opening ? *statement.opening : *statement.closing;
    std::set<std::int64_t> balances = {counted};
    if (ends.size() > 1) {
        balances.insert(*statement.opening);
        for (const StatementLine& line : statement.lines) {
            balances.insert(line.balance);
        }
    }
    const auto wrong = std::ranges::find_if(
        ends, [&](const Figure* end) { return !balances.contains(end->value); });
    if (wrong == ends.end()) {
        return {};
    }
    const std::string stated = money_shown((*wrong)->value, reading.options.exponent);
    const std::string found = money_shown(counted, reading.options.exponent);
    return fail(Code::kBalanceJumps,
                is_opening ? reading.language.say(
                                 "{0}: the opening balance is {1}, but the lines begin at {2}. A "
                                 "line is missing. Export the statement again, with all its pages.",
                                 "{0}：期初余额为 {1}，但明细从余额 {2} "
                                 "开始。有明细缺失。请重新导出完整的对账单。",
                                 (*wrong)->place, stated, found)
                           : reading.language.say(
                                 "{0}: the closing balance is {1}, but the lines end at {2}. A "
                                 "line is missing. Export the statement again, with all its pages.",
                                 "{0}：期末余额为 {1}，但明细结束时余额为 "
                                 "{2}。有明细缺失。请重新导出完整的对账单。",
                                 (*wrong)->place, stated, found));
}

}  // namespace

Status check_figures(const Draft& draft, const Statement& statement, const Reading& reading) {
    std::map<Measure, std::vector<const Figure*>> by_measure;
    for (const Figure& figure : draft.figures) {
        by_measure[figure.measure].push_back(&figure);
    }
    for (const auto& [measure, figures] : by_measure) {
        SANQUAN_TRY(measure <= Measure::kClosing ? check_ends(statement, figures, reading)
                                                 : check_totals(draft, figures, reading));
    }
    return {};
}

}  // namespace sanquan::bank::statements
