// The rule parameters "alert.*" and "combination.*" at one height; docs/reference/parameters.md describes them. Pure.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/model/chain.h"
#include "ledger/state/read_view.h"

namespace sanquan::alerts {

struct Thresholds {
    std::uint64_t period_ms = 0;
    std::uint64_t return_ms = 0;
    std::uint64_t to_and_fro_sales = 0;
    std::uint64_t circle_parties_max = 0;
    std::uint64_t circle_spread = 0;  // basis points
    std::uint64_t jump_factor = 0;
    std::uint64_t median_factor = 0;
    std::uint64_t window_trades = 0;
    std::uint64_t window_trades_min = 0;
    std::uint64_t share = 0;    // basis points
    std::uint64_t related = 0;  // basis points
    std::uint64_t dormant_ms = 0;
    std::uint64_t busy_trades = 0;
    std::uint64_t busy_ms = 0;
    std::uint64_t sector_datasets = 0;
    std::uint64_t region_datasets = 0;
    std::uint64_t combination_ms = 0;
    Height next_change{UINT64_MAX};  // among the changes enacted so far
};

using Threshold = std::uint64_t Thresholds::*;

Thresholds default_thresholds(ChainProfile profile);
// `view` is the state after block `height`, since later states forget old values.
Thresholds load_thresholds(const ReadView& view, ChainProfile profile, Height height);
// "alert.jump_factor=100"
std::string threshold_text(const Thresholds& thresholds, Threshold which);

}  // namespace sanquan::alerts
