#include "node/reports/period_duties.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/market/delivery/dated_plan.h"
#include "contracts/market/deposits/account.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/content/trivial_content.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/editions/succession.h"
#include "ledger/display/time_text.h"
#include "ledger/model/state_keys.h"

namespace sanquan::reports {
namespace {

// BOUND: an order's latest periods, which cover a year of days.
constexpr std::uint64_t kWatchedPeriodsMax = 400;
constexpr std::size_t kNamedPeriodsMax = 10;
constexpr std::uint64_t kDailyPeriodMs = 86'400'000;

// Written as `publish --date` takes them, which also sorts them.
using PeriodDates = std::set<std::string>;

struct PeriodNews {
    PeriodDates missed;
    PeriodDates refilled;           // recently
    std::uint64_t last_due_ms = 0;  // of the missed ones
    std::uint32_t last_refill = 0;  // an edition, so that each further one is announced
};

std::string period_date(const wire::Calendar& calendar, std::uint64_t period) {
    const TimeMs begin = contracts::period_begin(calendar, period);
    if (calendar.length_ms() % kDailyPeriodMs != 0) {
        const std::string moment = rfc3339_text(begin, Zone());
        return moment.substr(0, moment.find('.')) + zone_text(Zone());
    }
    const std::string day = date_text(begin, Zone());
    return calendar.months() == 0 ? day : day.substr(0, day.rfind('-'));
}

Cell period_list(const PeriodDates& dates) {
    std::string english;
    std::string chinese;
    std::size_t left = dates.size();
    for (const std::string& date : dates) {
        if (left-- <= kNamedPeriodsMax) {
            english += (english.empty() ? "" : ", ") + date;
            chinese += (chinese.empty() ? "" : "、") + date;
        }
    }
    if (dates.size() > kNamedPeriodsMax) {
        const std::string more = std::to_string(dates.size() - kNamedPeriodsMax);
        return {"Periods: " + english + ", and " + more + " earlier",
                "周期：" + chinese + "，另有更早的 " + more + " 期"};
    }
    return {"Periods: " + english, "周期：" + chinese};
}

class PeriodDuties {
  public:
    explicit PeriodDuties(Agenda& agenda) : agenda_(agenda), state_(agenda.state) {}

    void add_order(const wire::OrderRecord& order) {
        const std::string seller = contracts::server_of(state_, order);
        if (!agenda_.asks_about(order.buyer()) && !agenda_.asks_about(seller)) {
            return;
        }
        PeriodNews news = find_news(order);
        Item item{keys::order(order.id()), order.id(), order.asset()};
        if (!news.missed.empty() && agenda_.is_news(news.last_due_ms)) {
            add(Duty::kPeriodsMissed, order.buyer(), item, news.missed, *news.missed.begin());
        }
        add(Duty::kPeriodsRefilled, order.buyer(), std::move(item), news.refilled,
            std::to_string(news.last_refill));
        PeriodNews& all = by_seller_[{seller, order.asset()}];
        all.missed.merge(news.missed);
        all.refilled.merge(news.refilled);
        all.last_refill = std::max(all.last_refill, news.last_refill);
    }

    // A seller hears once, however many subscribers it has.
    void tell_sellers() {
        for (const auto& [key, news] : by_seller_) {
            const auto& [seller, asset] = key;
            const Item item{keys::asset(asset), asset, asset};
            if (!news.missed.empty()) {
                add(Duty::kFillPeriods, seller, item, news.missed, *news.missed.begin());
            }
            add(Duty::kFilledLate, seller, item, news.refilled, std::to_string(news.last_refill));
        }
    }

  private:
    void add(Duty duty, const std::string& party, Item item, const PeriodDates& dates,
             const std::string& detail) {
        if (!dates.empty()) {
            item.detail = detail;
            item.about = period_list(dates);
            agenda_.add(duty, party, item);
        }
    }

    // The period's first file with content. One that waits for an office counts, because the seller has done its part.
    [[nodiscard]] std::optional<wire::EditionRecord> first_file(
        const wire::OrderRecord& order, const wire::PeriodEntry& entry) const {
        std::set<std::uint32_t> numbers(entry.others().begin(), entry.others().end());
        numbers.insert(entry.edition());
        numbers.erase(0);
        for (const std::uint32_t number : numbers) {
            auto edition = contracts::find_edition(state_, order.asset(), number);
            if (edition && edition->status() != wire::EDITION_STOPPED &&
                !(contracts::is_trivial_content(agenda_.source.context, edition->content()) &&
                  contracts::follows_dates(state_, order.id()))) {
                return edition;
            }
        }
        return std::nullopt;
    }

    [[nodiscard]] PeriodNews find_news(const wire::OrderRecord& order) const {
        const auto account = contracts::find_account(state_, order.id());
        const wire::Calendar& calendar = account->calendar();
        const contracts::Span owed = contracts::owed_dates(*account);
        const std::uint64_t end =
            contracts::period_at(calendar, TimeMs{std::min(owed.until, agenda_.now_ms)});
        const std::uint64_t first = std::clamp(contracts::period_at(calendar, TimeMs{owed.from}),
                                               end - std::min(end, kWatchedPeriodsMax), end);
        std::vector<wire::PeriodEntry> entries(end - first);
        for (const auto& entry :
             contracts::period_entries(state_, order.asset(), calendar, first, end)) {
            entries.at(entry.period() - first) = entry;
        }
        const contracts::DatedPlan plan(state_, agenda_.source.context, order);
        PeriodNews news;
        for (std::uint64_t period = first; period < end; ++period) {
            const wire::PeriodEntry& entry = entries[period - first];
            const std::uint64_t due_ms =
                contracts::period_due(state_, calendar, period).value + plan.lag_ms();
            const bool was_punctual =
                entry.edition() != 0 && entry.since_ms() <= due_ms && !entry.doubtful();
            if (was_punctual || entry.no_data() || agenda_.now_ms < due_ms ||
                contracts::promised_periods(state_, calendar, period, period + 1) == 0) {
                continue;
            }
            if (const auto file = first_file(order, entry); !file) {
                news.missed.insert(period_date(calendar, period));
                news.last_due_ms = due_ms;
            } else if (file->recorded_ms() > due_ms && agenda_.is_news(file->published_ms()) &&
                       plan.includes(state_, *file)) {
                news.refilled.insert(period_date(calendar, period));
                news.last_refill = std::max(news.last_refill, file->number());
            }
        }
        return news;
    }

    Agenda& agenda_;
    const ReadView& state_;
    std::map<std::pair<std::string, std::string>, PeriodNews> by_seller_;  // and asset
};

}  // namespace

Status add_period_duties(Agenda& agenda) {
    if (agenda.party_in_question().empty() ||
        !(agenda.is_paged() || agenda.source.context.has(contracts::Change::kDatesAndWeeks))) {
        return {};
    }
    PeriodDuties duties(agenda);
    SANQUAN_TRY(agenda.source.each<wire::DepositRecord>(
        "deposit/", [&](const std::string& id, const wire::DepositRecord& deposit) {
            const auto account = contracts::is_running(deposit.status())
                                     ? contracts::find_account(agenda.state, id)
                                     : nullptr;
            if (account && contracts::has_periods(account->calendar())) {
                duties.add_order(*contracts::peek_order(agenda.state, id).record);
            }
        }));
    duties.tell_sellers();
    return {};
}

}  // namespace sanquan::reports
