// Deals as the tables of an answer. Pure.
#pragma once

#include <string>
#include <vector>

#include "node/reports/deals/deals.h"

namespace sanquan::deals {

std::vector<journal::Cell> unless_hidden(bool is_hidden, std::vector<journal::Cell> cells);
std::vector<journal::Column> sums_columns();
std::vector<journal::Cell> sums_cells(const Sums& sums);

journal::Cell way_cell(Way way);
journal::Cell standing_cell(Standing standing);

// The editions that the deal includes, such as "1 4-31". It reads every edition of the asset.
journal::Cell editions_cell(const reports::Source& source, const Deal& deal);

journal::Table deals_table(const reports::Source& source, const std::vector<Deal>& deals);
// One row with hidden cells stands for all hidden parts of a deal.
journal::Table parts_table(const std::vector<Deal>& deals);

// An empty table, and one of its rows.
journal::Table steps_table();
std::vector<journal::Cell> step_cells(const Deal& deal, const Step& step);

}  // namespace sanquan::deals
