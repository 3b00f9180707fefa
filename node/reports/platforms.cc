// The report `platforms`. A company with several franchises counts once.
#include <set>
#include <string>
#include <vector>

#include "contracts/core/records.h"
#include "ledger/codec/state_office.pb.h"
#include "ledger/model/office_keys.h"
#include "node/reports/census.h"
#include "node/reports/figures.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

std::vector<Cell> franchise_row(const ReadView& state, const std::string& id,
                                const wire::FranchiseRecord& record) {
    return {record.sector(),
            sector_name(state, record.sector()),
            record.platform(),
            id,
            yes_or_no(record.exclusive()),
            TimeMs{record.valid_from_ms()},
            TimeMs{record.valid_until_ms()}};
}

Cell franchise_end_cell(const ReadView& state, const std::string& id) {
    const auto end = contracts::peek<wire::FranchiseEndRecord>(state, keys::franchise_end(id));
    if (!end) {
        return {"expired", "期满"};
    }
    return end->decision().empty() ? Cell("surrendered", "主动退出") : Cell("revoked", "被撤销");
}

}  // namespace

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
        list.rows.push_back(franchise_row(source.state, id, record));
    }
    Table totals{"totals",
                 "平台总览",
                 {{"live", "在营平台", kNumber},
                  {"target", "目标", kNumber},
                  {"missing", "尚缺", kNumber},
                  {"sectors", "覆盖行业", kNumber}}};
    totals.rows.push_back({companies.size(), kPlatformsTarget,
                           shortfall(companies.size(), kPlatformsTarget), sectors.size()});
    Table next{"next", "继任平台", list.columns};
    Table former{"former", "历任平台", list.columns};
    former.columns.push_back({"ended", "终止原因"});
    SANQUAN_TRY_ASSIGN(const auto others, other_franchises(source));
    for (const auto& [id, record] : others) {
        if (source.context.time.value < record.valid_from_ms()) {
            next.rows.push_back(franchise_row(source.state, id, record));
        } else {
            former.rows.emplace_back(franchise_row(source.state, id, record))
                .push_back(franchise_end_cell(source.state, id));
        }
    }
    Tables tables{totals, list};
    for (const Table* table : {&next, &former}) {
        if (!table->rows.empty()) {
            tables.push_back(*table);
        }
    }
    return tables;
}

}  // namespace sanquan::reports
