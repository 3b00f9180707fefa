// The report `market-trend`: the trades of one currency in equal steps of time.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <vector>

#include "ledger/base/rfc3339.h"
#include "node/reports/price_cells.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

constexpr std::int64_t kTrendHour = 3'600;
constexpr std::int64_t kTrendDay = 24 * kTrendHour;
// BOUND: about so many rows, however long the period is.
constexpr std::int64_t kTrendStepsMax = 40;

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
                                                       {"month", 31 * kTrendDay, 7},
                                                       {"year", 366 * kTrendDay, 4}});

const TrendStep& trend_step_for(std::int64_t span) {
    const auto* fitting = std::ranges::find_if(
        kTrendSteps, [&](const TrendStep& step) { return span / step.seconds < kTrendStepsMax; });
    return fitting == kTrendSteps.end() ? kTrendSteps.back() : *fitting;
}

}  // namespace

Result<Tables> market_trend(const Source& source, const Options& options) {
    using journal::Kind;
    const std::int64_t zone = std::int64_t{options.zone_minutes} * 60;
    const std::string currency = options.currency.empty() ? "CNY" : options.currency;
    // Visits the time and the price of each trade until `visit` returns false.
    const auto walk = [&](bool descending, const auto& visit) {
        const journal::Filter filter{.from = source.from,
                                     .to = source.context.height,
                                     .kinds = {Kind::kSale, Kind::kSettlement, Kind::kPaidUse},
                                     .sector = options.sector,
                                     .descending = descending};
        return source.rows.walk(filter, [&](const journal::Row& row) {
            return row.is_partial || row.currency != currency ||
                   visit(static_cast<std::int64_t>(row.time.value / 1'000) + zone,
                         row.amount.value_or(Amount()));
        });
    };
    Table table = with_price_columns({"trend",
                                      "成交走势",
                                      {{"start", "起始时间", kTime},
                                       {"end", "结束时间", kTime},
                                       {"unit", "时间单位"},
                                       {"currency", "币种"},
                                       {"trades", "成交笔数", kNumber}}});
    // The step follows the trades, because a young ledger fills only minutes of the month that was asked for.
    std::optional<std::int64_t> last;
    SANQUAN_TRY(walk(/*descending=*/true, [&](std::int64_t time, Amount /*price*/) {
        last = time;
        return false;
    }));
    if (!last) {
        return Tables{table};
    }
    const TrendStep* step = nullptr;
    std::int64_t start = 0;
    std::int64_t end = 0;
    std::vector<Amount> prices;
    const auto finish_step = [&] {
        const auto on_ledger = [&](std::int64_t time) {
            return TimeMs{static_cast<std::uint64_t>(std::max<std::int64_t>(time - zone, 0)) *
                          1'000};
        };
        table.rows.push_back(with_prices(
            {on_ledger(start), on_ledger(end), step->unit, currency, prices.size()}, prices));
        prices.clear();
        start = end;
        end = step->after(start);
    };
    SANQUAN_TRY(walk(/*descending=*/false, [&](std::int64_t time, Amount price) {
        if (step == nullptr) {
            step = &trend_step_for(*last - time);
            start = step->start_of(time);
            end = step->after(start);
        }
        while (time >= end) {
            finish_step();
        }
        prices.push_back(price);
        return true;
    }));
    if (step != nullptr) {
        finish_step();
    }
    return Tables{table};
}

}  // namespace sanquan::reports
