#include "node/gateway/views/assets/series_view.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdint>

#include "contracts/access/access.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/series_facts.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// Those whom an earlier owner named may publish no longer.
json::array publishers_json(const ReadView& view, const std::string& code,
                            const wire::SeriesRecord& series) {
    json::array shown;
    for (const wire::Publisher& publisher : series.publishers()) {
        if (contracts::find_publisher(view, code, series, publisher.organisation()) != nullptr) {
            shown.emplace_back(to_json(publisher));
        }
    }
    return shown;
}

json::array reviewers_json(const ReadView& view, const contracts::Context& now,
                           const std::string& code) {
    json::array shown;
    for (const wire::Role role : contracts::edition_reviewers(view, now, code)) {
        shown.emplace_back(wire::Role_Name(role));
    }
    return shown;
}

json::array no_data_json(const ReadView& view, const std::string& code,
                         const wire::Calendar& calendar, TimeMs now) {
    const std::uint64_t end = contracts::period_at(calendar, now) + 1;
    const std::uint64_t first = end - std::min(end, contracts::kPeriodsPerPage);
    json::array shown;
    for (const auto& entry : contracts::period_entries(view, code, calendar, first, end)) {
        if (entry.no_data()) {
            shown.emplace_back(
                std::to_string(contracts::period_begin(calendar, entry.period()).value));
        }
    }
    return shown;
}

}  // namespace

json::object series_json(const ReadView& view, const contracts::BlockContext& block,
                         const std::string& code) {
    const contracts::Context now = contracts::question_context(block);
    const auto series = contracts::series_of(view, code);
    const contracts::SeriesApproval approval = contracts::approval_of_series(view, now, code);
    const auto dataset = contracts::peek<wire::DatasetRecord>(view, keys::dataset(code));
    const TimeMs due = contracts::next_edition_due(view, code, *series);
    json::object shown{
        {"live", approval.is_live},
        {"approved", approval.is_complete()},
        {"graded", approval.is_graded},
        {"reviewed", approval.is_reviewed},
        {"frequency", dataset ? dataset->dataset().accrual_periodicity() : std::string()},
        {"period_ms", std::to_string(series->period_ms())},
        {"editions", contracts::edition_count(view, code)},
        {"newest", series->newest()},
        {"on_sale", contracts::newest_on_sale(view, code)},
        {"last_ms", std::to_string(series->last_ms())},
        {"due_ms", std::to_string(due.value)},
        {"overdue", due.value != 0 && block.time > due},
        {"on_time", series->on_time()},
        {"late", series->late()},
        {"revisions", series->revisions()},
        {"waiting", json::array(series->waiting().begin(), series->waiting().end())},
        {"reviewers", reviewers_json(view, now, code)},
        {"publishers", publishers_json(view, code, *series)}};
    if (const auto repeats = steps::count_repeats(view, code, steps::kRecentEditions);
        repeats > 0) {
        shown["repeated"] = repeats;
    }
    if (const wire::Calendar calendar = contracts::calendar_of(view, now, code);
        now.has(contracts::Change::kSeriesHaveCalendars) && contracts::has_periods(calendar)) {
        shown["calendar"] = to_json(calendar);
        shown["no_data_ms"] = no_data_json(view, code, calendar, block.time);
    }
    return shown;
}

void add_series(const ReadView& view, const contracts::BlockContext& block, const std::string& code,
                json::object& shown) {
    const auto dataset = contracts::peek<wire::DatasetRecord>(view, keys::dataset(code));
    if ((dataset && dataset->dataset().real_time()) ||
        contracts::series_of(view, code)->editions() > 0) {
        shown["series"] = series_json(view, block, code);
    }
}

void add_undeliverable(const ReadView& view, const contracts::BlockContext& block,
                       const std::string& code, const std::string& seller, json::object& shown) {
    if (const auto report =
            contracts::undeliverable_mark(view, contracts::question_context(block), seller, code)) {
        shown["undeliverable"] = to_json(*report);
    }
}

json::object edition_json(const ReadView& view, const contracts::BlockContext& block,
                          const wire::EditionRecord& edition,
                          const std::optional<contracts::IncludedEditions>& licence) {
    json::object shown = to_json(edition);
    shown["state"] = text(contracts::decide_edition(view, block, edition));
    if (contracts::exists(view, keys::calendar(edition.asset()))) {
        shown["dated_ms"] = std::to_string(contracts::edition_rank(view, edition).value);
    }
    if (const auto earlier = steps::repeated_edition(view, edition); earlier != 0) {
        shown["repeats"] = earlier;
    }
    if (licence) {
        const contracts::Verdict verdict = licence->check(view, edition);
        shown["included"] = text(verdict.refused() ? verdict.refusal().code : Code::kOk);
    }
    return shown;
}

}  // namespace sanquan::node
