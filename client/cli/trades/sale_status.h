// Finds the rows that say of themselves that they are not completed sales, whatever the column is called. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "client/formats/sheets/columns.h"

namespace sanquan::cli {

enum class SaleStatus : std::uint8_t { kUnstated, kCompleted, kUnfinished };

// What this column says of each row of the table.
std::vector<SaleStatus> read_sale_statuses(const SheetTable& table, std::size_t column);

}  // namespace sanquan::cli
