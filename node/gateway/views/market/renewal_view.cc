#include "node/gateway/views/market/renewal_view.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "node/gateway/views/assets/inspection_view.h"
#include "node/reports/steps/series_facts.h"

namespace sanquan::node {
namespace {

// An honest series may rest for a holiday, and none lasts two weeks.
constexpr std::uint64_t kLongestRestMs = 14ULL * 86'400'000;
// BOUND: more than that time in hours.
constexpr std::uint32_t kEqualEditionsMax = 400;

// True if the order has brought no new bytes, or if the editions have been equal for half a term or two weeks.
bool has_stuck_content(const ReadView& view, const wire::OrderRecord& order,
                       const wire::OrderAccountRecord& account) {
    const std::uint32_t count = contracts::edition_count(view, order.asset());
    const auto last = contracts::find_edition(view, order.asset(), count);
    if (!last) {
        return false;
    }
    if (last->recorded_ms() <= order.placed_ms()) {
        // A series with periods becomes overdue instead.
        return contracts::series_of(view, order.asset())->period_ms() == 0;
    }
    const std::uint64_t rest_ms =
        std::min((account.until_ms() - account.from_ms()) / 2, kLongestRestMs);
    for (std::uint32_t back = 1; back < std::min(count, kEqualEditionsMax); ++back) {
        const auto earlier = contracts::find_edition(view, order.asset(), count - back);
        if (!earlier || earlier->content() != last->content()) {
            return false;
        }
        if (earlier->recorded_ms() <= order.placed_ms() ||
            earlier->recorded_ms() + rest_ms <= last->recorded_ms()) {
            return true;
        }
    }
    return count >= kEqualEditionsMax;
}

}  // namespace

void add_renewal_advice(const LedgerService& ledger, const ReadView& view,
                        const contracts::Context& now, const std::string& order_id,
                        boost::json::object& shown) {
    if (order_id.empty() || !contracts::has_span(view, order_id)) {
        return;
    }
    const auto order = contracts::peek_order(view, order_id).record;
    const auto account = contracts::find_account(view, order_id);
    const bool has_periods = contracts::has_periods(account->calendar());
    if ((has_periods && encode(account->calendar()) !=
                            encode(contracts::calendar_of(view, now, order->asset()))) ||
        has_changed_columns(ledger, order->asset(), TimeMs{order->placed_ms()})) {
        shown["renewal_stop"] = text(Code::kPromiseChanged);
    } else if (has_stuck_content(view, *order, *account)) {
        shown["renewal_stop"] = text(Code::kContentRepeats);
    }
    // A lapse would lose the days that come late, whereas days that never come are refunded.
    const std::uint64_t overdue_ms = steps::overdue_since_ms(view, order->asset(), now.time);
    if (has_periods && now.has(contracts::Change::kDatesAndWeeks) && overdue_ms != 0 &&
        now.time.value < std::min(overdue_ms + kLongestRestMs, account->until_ms()) &&
        overdue_ms > order->placed_ms()) {
        shown["renews_while_overdue"] = true;
    }
}

}  // namespace sanquan::node
