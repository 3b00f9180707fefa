// The report `scorecard`. Any change to a weight or a measure needs a new version of the formula.
#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "contracts/market/market_rules.h"
#include "node/reports/census.h"
#include "node/reports/figures.h"
#include "node/reports/journal/row_table.h"
#include "node/reports/obtainable.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

constexpr std::uint64_t kFormulaOfEntries = 1;
constexpr std::uint64_t kFormulaOfFiles = 2;
constexpr std::uint64_t kDatasetsPerSector = kDatasetsTarget / kPlatformsTarget;

struct Service {
    std::set<std::string> listed;
    std::uint64_t delivered = 0;
    std::uint64_t complaints = 0;
    std::uint64_t settled = 0;
    std::uint64_t refunded = 0;
    bool is_live = false;
};
using Services = std::map<std::pair<std::string, std::string>, Service>;  // by sector and platform

// In hundredths, rounded down. A measure without cases earns nothing.
std::uint64_t points(std::uint64_t weight, std::uint64_t part, std::uint64_t whole) {
    return whole == 0 ? 0 : weight * 100 * std::min(part, whole) / whole;
}

std::uint64_t platform_score(const Service& service) {
    return points(30, service.listed.size(), kDatasetsPerSector) +
           points(40, service.settled, service.settled + service.refunded) +
           points(30, shortfall(service.complaints, service.delivered), service.delivered);
}

std::uint64_t authority_score(const Datasets& count, std::uint64_t datasets,
                              const Obtainable& provided, std::uint64_t live_platforms) {
    const std::uint64_t matters = count.registered + provided.applications;
    return points(40, datasets, kDatasetsPerSector) +
           points(20, count.real_time * 100, count.active * kRealTimePercentTarget) +
           points(20, live_platforms, 1) +
           points(20, matters - count.overdue - provided.overdue, matters);
}

Table formula_table(bool counts_files) {
    const std::uint64_t version = counts_files ? kFormulaOfFiles : kFormulaOfEntries;
    Table table{"formula",
                "评分公式",
                {{"version", "版本", kNumber},
                 {"for", "考核对象"},
                 {"points", "分值", kNumber},
                 {"measure", "指标"}}};
    const Cell platform("platform", "平台公司");
    const Cell authority("authority", "行业主管部门");
    table.rows = {
        {version, platform, "30", Cell("listed / 10", "挂牌资产 ÷ 10")},
        {version, platform, "40", Cell("settled / (settled + refunded)", "结算 ÷（结算 + 退款）")},
        {version, platform, "30", Cell("1 - complaints / delivered", "1 − 投诉 ÷ 交付")},
        {version, authority, "40",
         counts_files ? Cell("obtainable / 10", "公众可获取的数据集 ÷ 10")
                      : Cell("active / 10", "有效数据集 ÷ 10")},
        {version, authority, "20", Cell("real-time share / 60%", "实时占比 ÷ 60%")},
        {version, authority, "20", Cell("has a live platform", "有在营平台")},
        {version, authority, "20",
         counts_files ? Cell("1 - overdue certificates and answers / (registered + applications)",
                             "1 − 逾期未发证及未答复 ÷（已登记 + 申请数）")
                      : Cell("1 - overdue / registered", "1 − 逾期未发证 ÷ 已登记")}};
    return table;
}

Result<Services> measure_services(const Source& source) {
    using enum journal::Kind;
    SANQUAN_TRY_ASSIGN(const auto franchises, live_franchises(source));
    Services services;
    for (const auto& franchise : franchises) {
        services[{franchise.record.sector(), franchise.record.platform()}].is_live = true;
    }
    SANQUAN_TRY_ASSIGN(const auto others, other_franchises(source));
    for (const auto& franchise : others) {
        if (franchise.record.valid_from_ms() <= source.context.time.value) {
            services.try_emplace({franchise.record.sector(), franchise.record.platform()});
        }
    }
    const auto count_listing = [&](const std::string&, const wire::ListingRecord& listing) {
        const auto found = services.find({listing.sector(), listing.seller()});
        if (found != services.end() &&
            contracts::require_open(source.state, source.context, listing).passed() &&
            contracts::require_selling_right(source.state, source.context, listing.terms(),
                                             listing.seller())
                .passed()) {
            found->second.listed.insert(listing.terms().asset());
        }
    };
    SANQUAN_TRY(source.each<wire::ListingRecord>("listing/", count_listing));
    const auto count_step = [&](const journal::Row& row) {
        if (const auto found = services.find({row.sector, row.seller}); found != services.end()) {
            found->second.delivered += row.kind == kDelivery ? 1U : 0U;
            found->second.complaints += row.operation == "complain" ? 1U : 0U;
            found->second.settled += row.kind == kSettlement ? 1U : 0U;
            found->second.refunded += row.kind == kRefund && !is_sellers_refund(row) ? 1U : 0U;
        }
    };
    SANQUAN_TRY(
        source.each_row({.kinds = {kDelivery, kComplaint, kSettlement, kRefund}}, count_step));
    // A former platform answers for the periods in which it had orders.
    std::erase_if(services, [](const auto& entry) {
        const Service& one = entry.second;
        return !one.is_live && one.delivered + one.complaints + one.settled + one.refunded == 0;
    });
    return services;
}

Table platform_scores(const Reader& reader, const Services& services) {
    Table table{"platforms",
                "平台公司考核",
                {{"sector", "行业"},
                 {"platform", "平台公司", kParty},
                 {"score", "得分", kNumber},
                 {"listed", "挂牌资产", kNumber},
                 {"delivered", "交付", kNumber},
                 {"complaints", "投诉", kNumber},
                 {"settled", "结算", kNumber},
                 {"refunded", "退款", kNumber}}};
    for (const auto& [key, service] : services) {
        const auto& [sector, platform] = key;
        std::vector<Cell> row{sector, platform};
        // Anybody else sees only some of the orders, and would get a wrong score.
        if (reader.sees_everything || reader.organisation == platform || reader.oversees(sector)) {
            row.insert(row.end(),
                       {hundredths(platform_score(service)), service.listed.size(),
                        service.delivered, service.complaints, service.settled, service.refunded});
        }
        row.resize(table.columns.size(), Cell::hidden());
        table.rows.push_back(std::move(row));
    }
    return table;
}

}  // namespace

Result<Tables> scorecard(const Source& source, const Options& options) {
    SANQUAN_TRY_ASSIGN(const Services services, measure_services(source));
    SANQUAN_TRY_ASSIGN(auto counts, count_datasets(source));
    std::map<std::string, std::uint64_t> live;
    for (const auto& service : services) {
        live[service.first.first] += service.second.is_live ? 1U : 0U;
    }
    Table authorities{"authorities",
                      "行业主管部门考核",
                      {{"sector", "行业"},
                       {"authority", "牵头部门", kParty},
                       {"score", "得分", kNumber},
                       {"registered", "已登记", kNumber},
                       {"overdue", "逾期未发证", kNumber},
                       {"active", "有效数据集", kNumber},
                       {"real_time", "实时数据集", kNumber},
                       {"platforms", "在营平台", kNumber}}};
    const bool counts_files = options.counts_obtainable;
    ObtainableCensus census;
    Tables tables;
    if (counts_files) {
        SANQUAN_TRY_ASSIGN(census, count_obtainable(source));
        tables.push_back(census.by_sector());
        authorities.columns.push_back({"obtainable", "公众可获取", kNumber});
        authorities.columns.push_back({"overdue_applications", "逾期未答复", kNumber});
    }
    const auto score = [&](const std::string& code, const wire::SectorRecord& sector) {
        const Datasets& count = counts[code];
        const Obtainable& provided = census.sectors[code];
        const std::uint64_t datasets = counts_files ? provided.by_public() : count.active;
        authorities.rows.push_back(
            {code, sector.lead(),
             hundredths(authority_score(count, datasets, provided, live[code])), count.registered,
             count.overdue, count.active, count.real_time, live[code], datasets, provided.overdue});
        authorities.rows.back().resize(authorities.columns.size());
    };
    SANQUAN_TRY(source.each<wire::SectorRecord>("sector/", score));
    tables.insert(tables.end(), {platform_scores(source.reader, services), authorities,
                                 formula_table(counts_files)});
    return tables;
}

}  // namespace sanquan::reports
