#include "contracts/assets/series_reviews.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "contracts/assets/edition_log.h"
#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/day_span.h"

namespace sanquan::contracts {
namespace {

// A month or a year counts as its longest, so that a seller who keeps to the calendar is never late.
std::uint64_t period_unit_ms(bool is_time, char unit) {
    constexpr std::uint64_t kDay = 86'400'000;
    switch (unit) {
        case 'Y':
            return is_time ? 0 : 366 * kDay;
        case 'M':
            return is_time ? 60'000 : 31 * kDay;
        case 'W':
            return is_time ? 0 : 7 * kDay;
        case 'D':
            return is_time ? 0 : kDay;
        case 'H':
            return is_time ? 3'600'000 : 0;
        case 'S':
            return is_time ? 1'000 : 0;
        default:
            return 0;
    }
}

// Reads a frequency with one unit, such as "R/P1D", "R/P0.5M" or "R/PT15M". Any other text promises nothing.
std::uint64_t promised_period_ms(std::string_view text) {
    constexpr std::size_t kDigitsMax = 6;  // the product then fits 64 bits
    if (!text.starts_with("R/P")) {
        return 0;
    }
    const bool is_time = text.starts_with("R/PT");
    text.remove_prefix(is_time ? 4 : 3);
    if (text.size() < 2 || text.size() > kDigitsMax + 1) {
        return 0;
    }
    std::uint64_t digits = 0;
    std::uint64_t divisor = 0;  // 0 before the decimal point
    for (const char c : text.substr(0, text.size() - 1)) {
        if (c == '.' && divisor == 0) {
            divisor = 1;
        } else if (c >= '0' && c <= '9') {
            digits = (digits * 10) + static_cast<std::uint64_t>(c - '0');
            divisor *= 10;
        } else {
            return 0;
        }
    }
    return digits * period_unit_ms(is_time, text.back()) / std::max<std::uint64_t>(divisor, 1);
}

// The promised frequency binds the seller once both approvals are given. Approving a new
// description does not restart the time for an edition that is already due.
void approve_series(Overlay& overlay, const Context& context, const std::string& code,
                    std::string* (wire::SeriesRecord::*mark)()) {
    EditionLog log(overlay, context, code);
    wire::SeriesRecord& series = log.series();
    *(series.*mark)() = series_description(overlay, context, code);
    if (series.graded_as() == series.reviewed_as()) {
        const auto record = peek_existing<tables::Dataset>(overlay, code);
        const bool had_promise = series.period_ms() != 0;
        const std::string_view frequency = record->dataset().accrual_periodicity();
        if (PeriodLog* periods = log.periods()) {
            const bool working_days = frequency == kWorkingDaysFrequency;
            periods->promise(promised_period_ms(working_days ? "R/P1D" : frequency), working_days);
        } else {
            series.set_period_ms(promised_period_ms(frequency));
        }
        series.set_last_ms(had_promise ? series.last_ms() : context.time.value);
    }
}

void publish_processed(Overlay& overlay, const Context& context, const std::string& code) {
    if (series_of(overlay, code)->waiting().empty()) {
        return;
    }
    const auto asset = peek_asset(overlay, code);
    auto edition = find_edition(overlay, code, edition_with(overlay, code, asset->content()));
    if (edition && edition->status() == wire::EDITION_WAITING && edition->awaits().empty() &&
        ready_for_market(overlay, context, code, *asset, {}).passed()) {
        EditionLog(overlay, context, code).publish(*edition);
    }
}

}  // namespace

void note_series_grading(Overlay& overlay, const Context& context, const std::string& code) {
    if (context.has(Change::kEditionsNumbered) && is_live_data(overlay, code)) {
        approve_series(overlay, context, code, &wire::SeriesRecord::mutable_graded_as);
    }
}

void note_series_review(Overlay& overlay, const Context& context,
                        const wire::RecordReview& review) {
    if (!context.has(Change::kEditionsNumbered) || !review.passed()) {
        return;
    }
    if (review.kind() == wire::SECRECY && is_live_data(overlay, review.asset())) {
        approve_series(overlay, context, review.asset(), &wire::SeriesRecord::mutable_reviewed_as);
    }
    publish_processed(overlay, context, review.asset());
}

}  // namespace sanquan::contracts
