#include "node/reports/census.h"

#include <algorithm>
#include <set>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/core/running_periods.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/day_span.h"
#include "ledger/model/state_keys.h"

namespace sanquan::reports {
namespace {

// Every series carries the flag, even a yearly one. Ledgers with earlier rules keep their released figures.
bool counts_as_real_time(const Source& source, const wire::Dataset& dataset) {
    const std::string& frequency = dataset.accrual_periodicity();
    return dataset.real_time() && (!source.context.has(contracts::Change::kProvision) ||
                                   frequency.empty() || frequency.starts_with("R/PT") ||
                                   frequency == "R/P1D" || frequency == kWorkingDaysFrequency);
}

}  // namespace

Result<std::map<std::string, Datasets>> count_datasets(const Source& source,
                                                       const std::set<std::string>& punctual) {
    std::map<std::string, Datasets> sectors;
    SANQUAN_TRY(source.each<wire::SectorRecord>(
        "sector/", [&](const std::string& code, const auto&) { sectors.try_emplace(code); }));
    std::set<Bytes> contents;
    const auto count = [&](const std::string& code, const wire::AssetRecord& asset) {
        Datasets& sector = sectors[std::string(sector_of(code))];
        ++sector.registered;
        if (asset.status() == wire::ASSET_PUBLIC_NOTICE &&
            source.context.time > office_deadline(source, asset.notice_ends_ms())) {
            ++sector.overdue;
        }
        if (asset.access() == wire::NON_PUBLIC ||
            contracts::certified(source.state, source.context, code).refused() ||
            (!asset.content().empty() && !contents.insert(asset.content()).second)) {
            return;
        }
        ++sector.active;
        const auto entry = contracts::load<wire::DatasetRecord>(source.state, keys::dataset(code));
        if (entry && counts_as_real_time(source, entry->dataset())) {
            ++sector.real_time;
            sector.punctual += punctual.count(code);
            sector.collected += contracts::exists(source.state, keys::collection(code)) ? 1U : 0U;
        }
    };
    SANQUAN_TRY(source.each<wire::AssetRecord>("asset/", count));
    return sectors;
}

Result<std::vector<contracts::Franchise>> live_franchises(const Source& source) {
    std::vector<contracts::Franchise> live;
    const auto collect = [&](const std::string& sector, const wire::SectorRecord&) {
        for (auto& one : contracts::running_franchises(source.state, source.context, sector)) {
            if (contracts::require_active(source.state, source.context, one.record.platform())
                    .passed()) {
                live.push_back(std::move(one));
            }
        }
    };
    SANQUAN_TRY(source.each<wire::SectorRecord>("sector/", collect));
    return live;
}

Result<std::vector<contracts::Franchise>> other_franchises(const Source& source) {
    std::vector<contracts::Franchise> found;
    const std::uint64_t now_ms = source.context.time.value;
    const auto collect = [&](const std::string& id, const wire::FranchiseRecord& record) {
        if (record.valid_from_ms() < record.valid_until_ms() &&
            (now_ms < record.valid_from_ms() || record.valid_until_ms() <= now_ms)) {
            found.push_back({id, record});
        }
    };
    if (source.context.has(contracts::Change::kProvision)) {
        SANQUAN_TRY(source.each<wire::FranchiseRecord>("franchise/", collect));
    }
    std::ranges::stable_sort(found, {}, [](const contracts::Franchise& one) {
        return std::pair(one.record.sector(), one.record.valid_from_ms());
    });
    return found;
}

TimeMs office_deadline(const Source& source, std::uint64_t asked_ms) {
    return period_end(source.state, source.context, contracts::Parameter::kReviewPeriods,
                      TimeMs{asked_ms});
}

}  // namespace sanquan::reports
