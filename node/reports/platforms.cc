// The report `platforms`. A company with several franchises counts once.
#include <set>

#include "node/reports/census.h"
#include "node/reports/figures.h"
#include "node/reports/reports.h"

namespace sanquan::reports {

Result<Tables> platforms(const Source& source, const Options& /*options*/) {
    SANQUAN_TRY_ASSIGN(const auto franchises, live_franchises(source));
    Table list{"platforms",
               "在营平台",
               {{"sector", "行业"},
                {"name", "名称"},
                {"platform", "平台公司", kParty},
                {"franchise", "特许经营编号"},
                {"exclusive", "独占"},
                {"from", "开始", kTime},
                {"until", "截止", kTime}}};
    std::set<std::string> companies;
    std::set<std::string> sectors;
    for (const auto& [id, record] : franchises) {
        companies.insert(record.platform());
        sectors.insert(record.sector());
        list.rows.push_back({record.sector(), sector_name(source.state, record.sector()),
                             record.platform(), id, yes_or_no(record.exclusive()),
                             TimeMs{record.valid_from_ms()}, TimeMs{record.valid_until_ms()}});
    }
    Table totals{"totals",
                 "平台总览",
                 {{"live", "在营平台", kNumber},
                  {"target", "目标", kNumber},
                  {"missing", "尚缺", kNumber},
                  {"sectors", "覆盖行业", kNumber}}};
    totals.rows.push_back({companies.size(), kPlatformsTarget,
                           shortfall(companies.size(), kPlatformsTarget), sectors.size()});
    return Tables{totals, list};
}

}  // namespace sanquan::reports
