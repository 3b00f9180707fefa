// The report `targets`.
#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/policy/batches.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/base/rfc3339.h"
#include "node/reports/census.h"
#include "node/reports/obtainable.h"
#include "node/reports/reports.h"
#include "node/reports/statement_rows.h"
#include "node/reports/steps/series_facts.h"

namespace sanquan::reports {
namespace {

// Two days back, in China Standard Time: a collector has all of today to report on yesterday.
constexpr std::uint64_t kSummaryAgeMs = (48 - 8) * 3'600'000ULL;
constexpr std::uint64_t kHeartbeatsPerMiss = 20;  // 95% on time

// BOUND: more than a year of a daily series.
constexpr std::uint32_t kEditionsCompared = 400;

struct LatestDay {
    std::string day;
    bool is_met = false;
};

std::uint64_t heartbeats(const Statement& summary, std::string_view field) {
    const std::string text(summary.value(field));
    std::uint64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

// The assets whose collectors all met the objective on the latest recent day that they reported.
// With `recorded_only`, a heartbeat counts only if the ledger recorded a batch for it on that day.
Result<std::set<std::string>> punctual_assets(const Source& source, bool recorded_only) {
    const std::string oldest =
        format_rfc3339(
            static_cast<std::int64_t>(shortfall(kSummaryAgeMs, source.context.time.value) / 1'000))
            .substr(0, 10);
    std::map<std::string, LatestDay> latest;
    SANQUAN_TRY(each_statement(source, {"collection-day"}, [&](const Statement& summary) {
        const std::string day(summary.value("day"));
        if (!summary.holds() || day < oldest) {
            return;
        }
        const std::uint64_t expected = heartbeats(summary, "expected");
        std::uint64_t on_time = heartbeats(summary, "on_time");
        if (recorded_only) {
            on_time =
                std::min(on_time, contracts::batches_on(source.state, summary.record.asset(), day));
        }
        const bool is_met =
            expected > 0 && shortfall(on_time, expected) <= expected / kHeartbeatsPerMiss;
        if (LatestDay& known = latest[summary.record.asset()]; day >= known.day) {
            known = {day, is_met && (day > known.day || known.is_met)};
        }
    }));
    std::set<std::string> assets;
    for (const auto& [asset, known] : latest) {
        if (known.is_met) {
            assets.insert(asset);
        }
    }
    return assets;
}

// The ledger sees for itself whether a series came as promised, so that overrides what its collector attests.
Status judge_series(const Source& source, std::set<std::string>& punctual) {
    return source.each<wire::SeriesRecord>("series/", [&](const std::string& code,
                                                          const wire::SeriesRecord& series) {
        if (series.period_ms() == 0 || series.editions() == 0) {
            return;
        }
        const std::uint64_t owed = std::uint64_t{series.on_time()} + series.late();
        if (owed > 0 && series.late() <= owed / kHeartbeatsPerMiss &&
            steps::overdue_since_ms(source.state, code, source.context.time) == 0) {
            punctual.insert(code);
        } else if (contracts::find_edition(source.state, code, series.editions())->size() != 0) {
            // A collector that describes no editions has promised only its heartbeats.
            punctual.erase(code);
        }
    });
}

// Lists the series that repeat their bytes. Those that do so too often to be live go into `stuck`.
Result<Table> repeating_series(const Source& source, std::set<std::string>& stuck) {
    Table table{"repeats",
                "内容重复的系列",
                {{"asset", "资产"},
                 {"editions", "核查版次", kNumber},
                 {"repeated", "重复版次", kNumber},
                 {"excluded", "不计入实时采集"}}};
    SANQUAN_TRY(source.each<wire::SeriesRecord>("series/", [&](const std::string& code,
                                                               const wire::SeriesRecord& series) {
        const std::uint64_t compared = std::min(series.editions(), kEditionsCompared);
        const std::uint64_t repeats = steps::count_repeats(source.state, code, kEditionsCompared);
        if (repeats > compared / kHeartbeatsPerMiss) {
            stuck.insert(code);
        }
        if (repeats > 0) {
            table.rows.push_back({may_read(source, "series/" + code) ? Cell(code) : Cell::hidden(),
                                  compared, repeats, yes_or_no(stuck.contains(code))});
        }
    }));
    return table;
}

Result<Datasets> all_datasets(const Source& source, const std::set<std::string>& stuck,
                              bool recorded_only) {
    SANQUAN_TRY_ASSIGN(auto punctual, punctual_assets(source, recorded_only));
    SANQUAN_TRY(judge_series(source, punctual));
    std::erase_if(punctual, [&](const std::string& code) { return stuck.contains(code); });
    SANQUAN_TRY_ASSIGN(const auto sectors, count_datasets(source, punctual));
    Datasets all;
    for (const auto& entry : sectors) {
        all.active += entry.second.active;
        all.punctual += entry.second.punctual;
    }
    return all;
}

std::vector<Cell> real_time_row(const char* measure, const Cell& name, const Datasets& all) {
    const std::uint64_t share = all.active == 0 ? 0 : all.punctual * 10'000 / all.active;
    return {measure,
            name,
            hundredths(share),
            kRealTimePercentTarget,
            yes_or_no(share >= kRealTimePercentTarget * 100),
            std::to_string(all.punctual) + '/' + std::to_string(all.active)};
}

Status add_dataset_targets(const Source& source, const std::set<std::string>& stuck, Table& goals) {
    SANQUAN_TRY_ASSIGN(const Datasets all, all_datasets(source, stuck, /*recorded_only=*/false));
    goals.rows.push_back({"datasets", Cell("Active datasets", "有效数据集"), all.active,
                          kDatasetsTarget, yes_or_no(all.active >= kDatasetsTarget), Cell()});
    goals.rows.push_back(
        real_time_row("real-time", Cell("Collected in real time (%)", "实时采集率（%）"), all));
    return {};
}

Status add_company_targets(const Source& source, Table& goals) {
    SANQUAN_TRY_ASSIGN(const auto franchises, live_franchises(source));
    std::set<std::string> companies;
    for (const auto& franchise : franchises) {
        companies.insert(franchise.record.platform());
    }
    std::set<std::string> enterprises;
    SANQUAN_TRY(each_statement(source, {"key-enterprise"}, [&](const Statement& designation) {
        if (designation.holds() &&
            contracts::require_active(source.state, source.context, designation.subject_id())
                .passed()) {
            enterprises.insert(designation.subject_id());
        }
    }));
    const auto add = [&](const char* measure, const Cell& name, std::uint64_t count) {
        goals.rows.push_back(
            {measure, name, count, kPlatformsTarget, yes_or_no(count >= kPlatformsTarget), Cell()});
    };
    add("platforms", Cell("Live platforms", "在营平台"), companies.size());
    add("key-enterprises", Cell("Key enterprises", "骨干企业"), enterprises.size());
    return {};
}

// An entry without a file opens nothing, so the first row, which counts entries, gives up its target.
Status lead_with_obtainable(const Source& source, Tables& tables) {
    SANQUAN_TRY_ASSIGN(const ObtainableCensus census, count_obtainable(source));
    const Obtainable& all = census.all;
    const auto figure = [](const Cell& measure, const Cell& name, const Cell& count) {
        return std::vector<Cell>{measure, name, count, Cell(), Cell(), Cell()};
    };
    auto& rows = tables.front().rows;
    rows[0] = figure(rows[0][0], rows[0][1], rows[0][2]);
    rows.insert(
        rows.begin(),
        {{"obtainable", Cell("Datasets that the public can obtain", "公众可获取的数据集"),
          all.by_public(), kDatasetsTarget, yes_or_no(all.by_public() >= kDatasetsTarget), Cell()},
         figure("open", Cell("Open to everybody", "无条件开放"), all.open),
         figure("application", Cell("Open on application", "有条件开放"), all.on_application),
         figure("shared", Cell("Shared between offices", "部门间共享"), all.shared),
         figure("overdue-applications", Cell("Overdue applications", "逾期未答复的申请"),
                all.overdue)});
    tables.push_back(census.by_sector());
    tables.insert(tables.end(), census.overdue.begin(), census.overdue.end());
    return {};
}

}  // namespace

Result<Tables> targets(const Source& source, const Options& options) {
    Table goals{"targets",
                "政策目标",
                {{"measure", "指标"},
                 {"name", "名称"},
                 {"reached", "当前值", kNumber},
                 {"target", "目标", kNumber},
                 {"met", "已达标"},
                 {"fraction", "占比"}}};
    std::set<std::string> stuck;
    Table repeats;
    if (options.is_net) {
        SANQUAN_TRY_ASSIGN(repeats, repeating_series(source, stuck));
    }
    SANQUAN_TRY(add_dataset_targets(source, stuck, goals));
    SANQUAN_TRY(add_company_targets(source, goals));
    Table monitoring{"monitoring",
                     "监测评估",
                     {{"sector", "行业"},
                      {"score", "评分"},
                      {"summary", "摘要"},
                      {"time", "时间", kTime},
                      {"status", "状态"},
                      {"statement", "声明编号"}}};
    std::map<std::string, std::pair<std::uint64_t, std::vector<Cell>>> newest;
    SANQUAN_TRY(each_statement(source, {"monitoring-report"}, [&](const Statement& one) {
        const wire::StatementRecord& record = one.record;
        if (!one.is_withdrawn() && record.made_ms() >= newest[record.sector()].first) {
            newest[record.sector()] = {record.made_ms(),
                                       {record.sector(), one.value("score"), one.value("summary"),
                                        TimeMs{record.made_ms()}, one.status_cell(), record.id()}};
        }
    }));
    for (const auto& entry : newest) {
        monitoring.rows.push_back(entry.second.second);
    }
    Tables tables{goals, monitoring};
    if (source.context.has(contracts::Change::kRequirementsCompareValues)) {
        SANQUAN_TRY_ASSIGN(const Datasets all, all_datasets(source, stuck, /*recorded_only=*/true));
        Table& recorded = tables.emplace_back(Table{"recorded", "有账本记录的目标", goals.columns});
        recorded.rows.push_back(
            real_time_row("real-time-recorded",
                          Cell("Collected in real time, with recorded batches (%)",
                               "有批次记录的实时采集率（%）"),
                          all));
    }
    if (options.is_net) {
        tables.push_back(std::move(repeats));
    }
    if (options.counts_obtainable) {
        SANQUAN_TRY(lead_with_obtainable(source, tables));
    }
    return tables;
}

}  // namespace sanquan::reports
