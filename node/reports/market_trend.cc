// The report `market-trend`: the trades of one currency in equal steps of time.
#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <vector>

#include "ledger/base/rfc3339.h"
#include "node/reports/deals/deals.h"
#include "node/reports/price_cells.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

constexpr std::int64_t kTrendHour = 3'600;
constexpr std::int64_t kTrendDay = 24 * kTrendHour;
// BOUND: about so many rows, however long the period is.
constexpr std::int64_t kTrendStepsMax = 40;

struct TrendPayment {
    deals::Sum gross;
    deals::Sum refunded;
    deals::Sum price;
    bool is_trade;
};

// Its times are seconds on the reader's clock.
struct TrendStep {
    const char* unit;
    std::int64_t seconds;        // of a month or a year: the longest one
    std::size_t date_bytes = 0;  // how much of a date names the month or the year

    [[nodiscard]] std::int64_t start_of(std::int64_t time) const {
        if (date_bytes == 0) {
            // The epoch fell on a Thursday, and weeks begin on Monday.
            return time - (time + 3 * kTrendDay) % seconds;
        }
        std::string start = "0000-01-01T00:00:00Z";
        start.replace(0, date_bytes, format_rfc3339(time), 0, date_bytes);
        return parse_rfc3339(start).value_or(time);
    }
    [[nodiscard]] std::int64_t after(std::int64_t start) const { return start_of(start + seconds); }
};

constexpr TrendStep kTrendMonth{"month", 31 * kTrendDay, 7};
constexpr auto kTrendSteps = std::to_array<TrendStep>({{"second", 1},
                                                       {"second", 2},
                                                       {"second", 5},
                                                       {"second", 15},
                                                       {"second", 30},
                                                       {"minute", 60},
                                                       {"minute", 120},
                                                       {"minute", 300},
                                                       {"minute", 900},
                                                       {"minute", 1'800},
                                                       {"hour", kTrendHour},
                                                       {"hour", 3 * kTrendHour},
                                                       {"day", kTrendDay},
                                                       {"week", 7 * kTrendDay},
                                                       kTrendMonth,
                                                       {"year", 366 * kTrendDay, 4}});

const TrendStep& trend_step_for(std::int64_t span) {
    const auto* fitting = std::ranges::find_if(
        kTrendSteps, [&](const TrendStep& step) { return span / step.seconds < kTrendStepsMax; });
    return fitting == kTrendSteps.end() ? kTrendSteps.back() : *fitting;
}

}  // namespace

Result<Tables> market_trend(const Source& source, const Options& options) {
    const std::int64_t zone = std::int64_t{options.zone_minutes} * 60;
    const std::string currency = options.currency.empty() ? "CNY" : options.currency;
    std::multimap<std::int64_t, TrendPayment> seconds;
    SANQUAN_TRY(deals::each_step(
        source,
        {.sector = options.sector,
         .as_released = !options.is_net,
         .detail = deals::Detail::kTurnover},
        [&](const deals::Deal& deal, const deals::Step& step) {
            if (step.currency == currency && is_turnover(step, options)) {
                seconds.emplace(
                    static_cast<std::int64_t>(step.time.value / 1'000) + zone,
                    TrendPayment{step.sums.gross, step.sums.refunded,
                                 price_of_step(source, options, deal, step), step.is_trade});
            }
        }));
    Table table = with_price_columns({"trend",
                                      "成交走势",
                                      {{"start", "起始时间", kTime},
                                       {"end", "结束时间", kTime},
                                       {"unit", "时间单位"},
                                       {"currency", "币种"},
                                       {"trades", "成交笔数", kNumber}}},
                                     options);
    if (seconds.empty()) {
        return Tables{table};
    }
    // The step follows the trades, because a young ledger fills only minutes of the month that was asked for.
    auto next = seconds.begin();
    const TrendStep& step =
        options.by_month ? kTrendMonth : trend_step_for(seconds.rbegin()->first - next->first);
    const auto on_ledger = [&](std::int64_t time) {
        return TimeMs{static_cast<std::uint64_t>(std::max<std::int64_t>(time - zone, 0)) * 1'000};
    };
    for (std::int64_t start = step.start_of(next->first); next != seconds.end();) {
        const std::int64_t end = step.after(start);
        Trades trades;
        for (; next != seconds.end() && next->first < end; ++next) {
            const TrendPayment& paid = next->second;
            trades.add(paid.is_trade, paid.price, {.gross = paid.gross, .refunded = paid.refunded});
        }
        table.rows.push_back(with_prices(
            {on_ledger(start), on_ledger(end), step.unit, currency, trades.prices.size()}, trades,
            options));
        start = end;
    }
    return options.is_net && !source.reader.sees_everything ? Tables{table, scope_note()}
                                                            : Tables{table};
}

}  // namespace sanquan::reports
