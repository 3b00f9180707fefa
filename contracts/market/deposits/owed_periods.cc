#include "contracts/market/deposits/owed_periods.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "contracts/market/delivery/dated_plan.h"
#include "contracts/market/deposits/account.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/holding.h"
#include "contracts/rights/content/trivial_content.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"

namespace sanquan::contracts {
namespace {

// BOUND: over a year of daily editions. Earlier periods are judged by their calendar entries alone,
// unless those are marked as doubtful.
constexpr std::uint32_t kExaminedEditionsMax = 400;
// BOUND: the corrections of the delivered edition, besides its latest one.
constexpr int kExaminedCorrectionsMax = 16;

// Judges editions for one order.
struct EditionJudge {
    const ReadView& view;
    const Context& context;
    const wire::OrderRecord& order;
    DatedPlan plan{view, context, order};
    Weeks weeks{view, context, order};
    std::uint64_t span_end = find_account(view, order.id())->until_ms();

    // A correction must meet the deadline too, or an empty file would keep its period open for ever.
    [[nodiscard]] bool can_earn(const wire::EditionRecord& edition) const {
        return !is_trivial_content(context, edition.content()) && plan.includes(view, edition) &&
               (edition.recorded_ms() < span_end ||
                edition.recorded_ms() < plan.deadline(view, edition_moment(view, edition)));
    }

    void consider(std::uint32_t number, OwedPeriod& period) const {
        const auto edition = find_edition(view, order.asset(), number);
        if (!edition || !can_earn(*edition)) {
            return;
        }
        Week week;
        if (edition->published_ms() != 0) {
            week = weeks.of(view, *edition);
        } else if (const auto series = series_of(view, order.asset());
                   std::ranges::count(series->waiting(), number) != 0) {
            // During a bar without an end, the deposit does not wait for the office. Its approval
            // would allow no download, and may never come.
            const Week approved = weeks.from(context.time.value);
            week.awaited_ms =
                approved.ends_ms == kUntilDecided ? approved.awaited_ms : kUntilDecided;
        }
        if (week.ends_ms < period.week.ends_ms ||
            (!period.earns() && week.awaited_ms > period.week.awaited_ms)) {
            period = {edition->published_ms(), week};
        }
    }

    void consider_with_corrections(const wire::EditionRecord& edition, OwedPeriod& period) const {
        std::uint32_t number = edition.number();
        for (int step = 0; number != 0 && step <= kExaminedCorrectionsMax; ++step) {
            consider(number, period);
            number = find_edition(view, order.asset(), number)->replaced_by();
        }
        consider(original_of(view, edition).latest(), period);
    }
};

// The latest moment, up to `until`, at which an edition could appear and have had its week by `seen_by`.
std::uint64_t last_moment_seen(const Weeks& weeks, std::uint64_t until, std::uint64_t seen_by) {
    std::uint64_t seen = 0;
    while (seen < until) {
        const std::uint64_t middle = until - ((until - seen) / 2);
        if (weeks.from(middle).ends_ms <= seen_by) {
            seen = middle;
        } else {
            until = middle - 1;
        }
    }
    return seen;
}

}  // namespace

std::map<std::uint64_t, OwedPeriod> owed_periods(const ReadView& view, const Context& context,
                                                 const wire::OrderRecord& order) {
    const EditionJudge judge{view, context, order};
    const auto account = find_account(view, order.id());
    const wire::Calendar& calendar = account->calendar();
    const Span owed = owed_dates(*account);
    const auto entries =
        period_entries(view, order.asset(), calendar, period_at(calendar, TimeMs{owed.from}),
                       period_at(calendar, TimeMs{owed.until}));
    std::map<std::uint64_t, OwedPeriod> periods;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const wire::PeriodEntry& entry = entries[i];
        if (promised_periods(view, calendar, entry.period(), entry.period() + 1) == 0) {
            continue;
        }
        OwedPeriod& period = periods[entry.period()];
        if (i + kExaminedEditionsMax < entries.size() && !entry.doubtful() &&
            order.placed_ms() <= entry.since_ms() && entry.since_ms() < account->until_ms()) {
            period = {entry.since_ms(), judge.weeks.from(entry.since_ms())};
            continue;
        }
        judge.consider(entry.edition(), period);
        for (const std::uint32_t number : entry.others()) {
            judge.consider(number, period);
        }
    }
    // The calendar does not know an edition from before rules version 5, or one that has no record.
    const std::uint32_t number = std::max(holding_record(view, order.id())->edition(), 1U);
    if (const auto delivered = find_edition(view, order.asset(), number)) {
        judge.consider_with_corrections(
            *delivered, periods[period_at(calendar, edition_moment(view, *delivered))]);
    }
    return periods;
}

std::uint64_t owed_periods_end(const ReadView& view, const Context& context,
                               const wire::OrderRecord& order) {
    const auto periods = owed_periods(view, context, order);
    std::uint64_t end = 0;
    for (const auto& [number, period] : periods) {
        end = std::max(end, period.week.awaited_ms);
    }
    const auto account = find_account(view, order.id());
    const wire::Calendar& calendar = account->calendar();
    const Span owed = owed_dates(*account);
    const std::uint64_t first = period_at(calendar, TimeMs{owed.from});
    // The last period that lacks an edition has the latest deadline.
    for (std::uint64_t next = period_at(calendar, TimeMs{owed.until}); next > first; --next) {
        const auto known = periods.find(next - 1);
        if ((known == periods.end() || !known->second.earns()) &&
            promised_periods(view, calendar, next - 1, next) != 0) {
            const DatedPlan plan(view, context, order);
            const TimeMs dated = period_begin(calendar, next - 1);
            const std::uint64_t deadline = plan.deadline(view, dated);
            return std::max(
                end, deadline == kUntilDecided ? plan.plain_deadline(view, dated) : deadline);
        }
    }
    return end;
}

OwedTime owed_time(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                   TimeMs seen_by) {
    const EditionJudge judge{view, context, order};
    const std::uint64_t from = find_account(view, order.id())->from_ms();
    const std::uint64_t seen = std::min(seen_by.value, kUntilDecided - 1);
    const std::uint32_t count = edition_count(view, order.asset());
    // By their originals, of which the latest comes first.
    std::map<std::uint32_t, std::vector<wire::EditionRecord>, std::greater<>> editions;
    for (std::uint32_t back = 0; back < std::min(count, kExaminedEditionsMax); ++back) {
        const auto edition = find_edition(view, order.asset(), count - back);
        if (edition && edition->published_ms() != 0 && judge.plan.includes(view, *edition)) {
            editions[edition->original()].push_back(*edition);
        }
    }
    OwedTime time;
    std::uint64_t next = judge.span_end;
    for (const auto& [original, versions] : editions) {
        for (const wire::EditionRecord& edition : versions) {
            const Span stands{std::min(edition.published_ms(), next), next};
            const Week week = judge.weeks.of(view, edition);
            if (next > from) {
                time.awaited_ms = std::max(time.awaited_ms, week.awaited_ms);
            }
            add_spans(judge.can_earn(edition) && week.ends_ms <= seen
                          ? common_spans(judge.weeks.bars_of(view, edition), {stands})
                          : Spans{stands},
                      time.unearned);
            next = stands.from;
        }
    }
    if (next > from) {
        time.unearned.push_back({last_moment_seen(judge.weeks, next, seen), next});
        time.awaited_ms = std::max(time.awaited_ms, judge.weeks.from(next).awaited_ms);
    }
    return time;
}

}  // namespace sanquan::contracts
