// The report `catalogue`.
#include <vector>

#include "node/reports/census.h"
#include "node/reports/figures.h"
#include "node/reports/obtainable.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

Table with_share_columns(Table table) {
    table.columns.insert(table.columns.end(), {{"real_time", "实时数据集", kNumber},
                                               {"collected", "有采集记录", kNumber},
                                               {"real_time_share", "实时占比"},
                                               {"real_time_percent", "实时占比（%）", kNumber}});
    return table;
}

// The percentage is rounded down, so it never claims a target that was missed.
std::vector<Cell> with_share(std::vector<Cell> row, const Datasets& count) {
    row.insert(row.end(), {count.real_time, count.collected});
    if (count.active == 0) {
        row.resize(row.size() + 2);
    } else {
        row.emplace_back(std::to_string(count.real_time) + "/" + std::to_string(count.active));
        row.push_back(hundredths(count.real_time * 10'000 / count.active));
    }
    return row;
}

}  // namespace

Result<Tables> catalogue(const Source& source, const Options& options) {
    SANQUAN_TRY_ASSIGN(const auto counts, count_datasets(source));
    Table sectors = with_share_columns({"sectors",
                                        "分行业目录",
                                        {{"sector", "行业"},
                                         {"name", "名称"},
                                         {"registered", "已登记", kNumber},
                                         {"active", "有效数据集", kNumber}}});
    ObtainableCensus census;
    if (options.counts_obtainable) {
        SANQUAN_TRY_ASSIGN(census, count_obtainable(source));
    }
    Datasets all;
    for (const auto& [sector, count] : counts) {
        sectors.rows.push_back(with_share(
            {sector, sector_name(source.state, sector), count.registered, count.active}, count));
        all.registered += count.registered;
        all.active += count.active;
        all.real_time += count.real_time;
        all.collected += count.collected;
    }
    Table totals = with_share_columns({"totals",
                                       "目录总览",
                                       {{"registered", "已登记", kNumber},
                                        {"active", "有效数据集", kNumber},
                                        {"target", "目标", kNumber},
                                        {"missing", "尚缺", kNumber}}});
    const std::uint64_t reached = options.counts_obtainable ? census.all.by_public() : all.active;
    totals.rows.push_back(with_share(
        {all.registered, all.active, kDatasetsTarget, shortfall(reached, kDatasetsTarget)}, all));
    totals.columns.push_back({"target_percent", "目标占比（%）", kNumber});
    totals.rows.back().emplace_back(kRealTimePercentTarget);
    if (!options.counts_obtainable) {
        return Tables{totals, sectors};
    }
    totals.columns.push_back({"obtainable", "公众可获取", kNumber});
    totals.rows.back().emplace_back(reached);
    return Tables{totals, sectors, census.by_sector()};
}

}  // namespace sanquan::reports
