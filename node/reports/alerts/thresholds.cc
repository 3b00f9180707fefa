#include "node/reports/alerts/thresholds.h"

#include <algorithm>
#include <array>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "ledger/model/state_keys.h"

namespace sanquan::alerts {
namespace {

using contracts::Parameter;

struct ThresholdSource {
    Threshold field;
    Parameter parameter;
};

constexpr auto kThresholdSources = std::to_array<ThresholdSource>({
    {&Thresholds::period_ms, Parameter::kAlertPeriodMs},
    {&Thresholds::return_ms, Parameter::kAlertReturnMs},
    {&Thresholds::to_and_fro_sales, Parameter::kAlertToAndFroSales},
    {&Thresholds::circle_parties_max, Parameter::kAlertCirclePartiesMax},
    {&Thresholds::circle_spread, Parameter::kAlertCircleSpread},
    {&Thresholds::jump_factor, Parameter::kAlertJumpFactor},
    {&Thresholds::median_factor, Parameter::kAlertMedianFactor},
    {&Thresholds::window_trades, Parameter::kAlertWindowTrades},
    {&Thresholds::window_trades_min, Parameter::kAlertWindowTradesMin},
    {&Thresholds::share, Parameter::kAlertShare},
    {&Thresholds::related, Parameter::kAlertRelated},
    {&Thresholds::dormant_ms, Parameter::kAlertDormantMs},
    {&Thresholds::busy_trades, Parameter::kAlertBusyTrades},
    {&Thresholds::busy_ms, Parameter::kAlertBusyMs},
    {&Thresholds::sector_datasets, Parameter::kCombinationSectorDatasets},
    {&Thresholds::region_datasets, Parameter::kCombinationRegionDatasets},
    {&Thresholds::combination_ms, Parameter::kCombinationPeriodMs},
});

}  // namespace

Thresholds default_thresholds(ChainProfile profile) {
    Thresholds thresholds;
    for (const auto& [field, parameter] : kThresholdSources) {
        thresholds.*field = contracts::default_value(contracts::info(parameter), profile);
    }
    return thresholds;
}

Thresholds load_thresholds(const ReadView& view, ChainProfile profile, Height height) {
    Thresholds thresholds = default_thresholds(profile);
    for (const auto& [field, parameter] : kThresholdSources) {
        const auto record = contracts::load<wire::ParameterRecord>(
                                view, keys::parameter(contracts::info(parameter).name))
                                .value_or(wire::ParameterRecord());
        for (const auto& version : record.versions()) {
            const Height activation{version.activation_height()};
            if (activation <= height) {
                thresholds.*field = version.value();
            } else {
                thresholds.next_change = std::min(thresholds.next_change, activation);
            }
        }
    }
    return thresholds;
}

std::string threshold_text(const Thresholds& thresholds, Threshold which) {
    const auto* source = std::ranges::find(kThresholdSources, which, &ThresholdSource::field);
    SANQUAN_ASSERT(source != kThresholdSources.end());
    return std::string(contracts::info(source->parameter).name)
        .append("=")
        .append(std::to_string(thresholds.*which));
}

}  // namespace sanquan::alerts
