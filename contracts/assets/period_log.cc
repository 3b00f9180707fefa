#include "contracts/assets/period_log.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/rights/content/trivial_content.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: an edition is entered in each of these too.
constexpr int kFormerCalendarsMax = 3;
// BOUND: a page stays far below the largest state value.
constexpr int kOthersInPeriodMax = 8;

template <typename Edit>
void edit_period(Overlay& overlay, const std::string& code, const wire::Calendar& calendar,
                 TimeMs moment, const Edit& edit) {
    const std::uint64_t period = period_at(calendar, moment);
    const Bytes key = period_page_key(code, calendar, period);
    auto page = load<wire::PeriodsRecord>(overlay, key).value_or(wire::PeriodsRecord());
    auto& entries = *page.mutable_entries();
    const auto place = static_cast<int>(
        std::ranges::count_if(entries, [&](const auto& entry) { return entry.period() < period; }));
    if (place == entries.size() || entries[place].period() != period) {
        entries.Add()->set_period(period);
        std::rotate(entries.pointer_begin() + place, entries.pointer_end() - 1,
                    entries.pointer_end());
    }
    edit(entries[place]);
    store(overlay, key, page);
}

// Of the period's editions that are out, the one that appeared first fills it.
void fill_period(const ReadView& view, const wire::EditionRecord& changed,
                 wire::PeriodEntry& entry) {
    std::set<std::uint32_t> numbers(entry.others().begin(), entry.others().end());
    numbers.insert({entry.edition(), changed.number()});
    numbers.erase(0);
    entry.clear_edition();
    entry.clear_since_ms();
    for (const std::uint32_t number : numbers) {
        const auto one =
            peek_existing<wire::EditionRecord>(view, keys::edition(changed.asset(), number));
        if (one->status() == wire::EDITION_PUBLISHED &&
            (entry.edition() == 0 || one->published_ms() < entry.since_ms())) {
            entry.set_edition(number);
            entry.set_since_ms(one->published_ms());
            entry.clear_no_data();
        }
    }
    numbers.erase(entry.edition());
    while (std::ssize(numbers) > kOthersInPeriodMax) {
        numbers.erase(numbers.begin());
    }
    entry.mutable_others()->Assign(numbers.begin(), numbers.end());
}

bool reaches_buyers(const wire::EditionRecord& edition) {
    return edition.status() == wire::EDITION_PUBLISHED ||
           (edition.status() == wire::EDITION_WAITING && edition.withdrawn_ms() == 0);
}

}  // namespace

PeriodLog::PeriodLog(Overlay& overlay, const Context& context, std::string code,
                     wire::SeriesRecord& series)
    : overlay_(overlay),
      context_(context),
      code_(std::move(code)),
      series_(series),
      record_(*or_blank(peek<tables::Calendar>(overlay, code_))) {
    if (record_.newest().empty()) {
        enter_newest();  // of a series that is older than its calendar
    }
}

wire::Calendar PeriodLog::present() const {
    return make_calendar(context_.chain.profile, series_.period_ms(), record_.working_days());
}

void PeriodLog::enter_newest() {
    if (const auto newest =
            peek<wire::EditionRecord>(overlay_, keys::edition(code_, series_.newest()))) {
        enter(newest->latest() == 0 ? *newest : *find_edition(overlay_, code_, newest->latest()));
    }
}

void PeriodLog::place_by_date(const wire::EditionRecord& edition) {
    auto& newest = *record_.mutable_newest();
    if (std::ranges::count(newest, edition.original(), &wire::DatedEdition::edition) == 0) {
        wire::DatedEdition& added = *newest.Add();
        added.set_edition(edition.original());
        added.set_dated_ms(edition_rank(overlay_, edition).value);
        std::sort(newest.pointer_begin(), newest.pointer_end(), [](const auto* a, const auto* b) {
            return std::pair(a->dated_ms(), a->edition()) > std::pair(b->dated_ms(), b->edition());
        });
    }
    if (std::cmp_greater(newest.size(), kEditionsBackMax)) {
        newest.RemoveLast();
    }
    series_.set_newest(newest[0].edition());
}

void PeriodLog::enter(const wire::EditionRecord& edition) {
    if (edition.published_ms() != 0) {
        place_by_date(edition);
    }
    const TimeMs moment = edition_moment(overlay_, edition);
    const bool is_doubtful =
        context_.has(Change::kDatesAndWeeks) && (edition.status() == wire::EDITION_STOPPED ||
                                                 is_trivial_content(context_, edition.content()));
    const auto fill = [&](wire::PeriodEntry& entry) {
        fill_period(overlay_, edition, entry);
        entry.set_doubtful(entry.doubtful() || is_doubtful);
    };
    for (const wire::Calendar& former : record_.former()) {
        edit_period(overlay_, code_, former, moment, fill);
    }
    if (has_periods(present())) {
        edit_period(overlay_, code_, present(), moment, fill);
    }
    record_.set_reaches_ms(std::max(record_.reaches_ms(), moment.value));
    store(overlay_, keys::calendar(code_), record_);
}

void PeriodLog::promise(std::uint64_t period_ms, bool working_days) {
    auto& former = *record_.mutable_former();
    *former.Add() = present();
    series_.set_period_ms(period_ms);
    record_.set_working_days(working_days);
    const auto is_needless = [now = present()](const wire::Calendar& one) {
        return !has_periods(one) ||
               (one.length_ms() == now.length_ms() && one.months() == now.months());
    };
    former.erase(std::remove_if(former.begin(), former.end(), is_needless), former.end());
    if (former.size() > kFormerCalendarsMax) {
        former.erase(former.begin());
    }
    store(overlay_, keys::calendar(code_), record_);
    enter_newest();
}

void PeriodLog::say_no_data(TimeMs moment) {
    edit_period(overlay_, code_, present(), moment, [&](wire::PeriodEntry& entry) {
        if (!entry.no_data() && advances(moment, context_.time)) {
            series_.set_last_ms(context_.time.value);
        }
        entry.set_no_data(true);
    });
    record_.set_reaches_ms(std::max(record_.reaches_ms(), moment.value));
    store(overlay_, keys::calendar(code_), record_);
}

bool PeriodLog::advances(TimeMs rank, TimeMs recorded) const {
    return record_.newest().empty() || rank >= recorded ||
           rank.value > record_.newest(0).dated_ms();
}

std::uint32_t doubled_edition(const ReadView& view, const Context& context,
                              const wire::EditionRecord& edition) {
    const std::string& code = edition.asset();
    if (!has_one_edition_per_period(calendar_of(view, context, code),
                                    series_of(view, code)->period_ms())) {
        return 0;
    }
    for (const auto& other :
         editions_of_period(view, context, code, edition_moment(view, edition))) {
        // A registered file without a date is about no period in particular.
        if (other.original() < edition.original() && reaches_buyers(other) &&
            !other.date().empty()) {
            return other.number();
        }
    }
    return 0;
}

std::vector<Fact> calendar_facts(const ReadView& view, const Context& context,
                                 const wire::EditionRecord& edition) {
    std::vector<Fact> facts;
    if (!context.has(Change::kSeriesHaveCalendars) || edition.replaces() != 0) {
        return facts;
    }
    if (const std::uint64_t doubled = doubled_edition(view, context, edition); doubled != 0) {
        facts.push_back(fact("same_period_as", doubled));
    }
    const auto record = or_blank(peek<tables::Calendar>(view, edition.asset()));
    if (!record->newest().empty() &&
        edition_rank(view, edition).value < record->newest(0).dated_ms()) {
        facts.push_back(fact("older_than", std::uint64_t{record->newest(0).edition()}));
    }
    return facts;
}

Verdict require_empty_period(const ReadView& view, const Context& context, const std::string& code,
                             TimeMs moment) {
    const wire::Calendar calendar = calendar_of(view, context, code);
    const std::uint64_t period = has_periods(calendar) ? period_at(calendar, moment) : 0;
    if (!has_periods(calendar) || period_begin(calendar, period) > context.time ||
        promised_periods(view, calendar, period, period + 1) == 0) {
        return refuse(Code::kNoSuchPeriod, {fact("asset", code)});
    }
    for (const auto& edition : editions_of_period(view, context, code, moment)) {
        if (reaches_buyers(edition)) {
            return refuse(Code::kPeriodFilled, {fact("edition", std::uint64_t{edition.number()})});
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts
