// Finds the rows that say of themselves that they are not completed sales, whatever the column is called. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "client/import/sheets/columns.h"

namespace sanquan::imports {

// kAside: something beside the sale is unfinished, such as its invoice.
enum class SaleStatus : std::uint8_t { kUnstated, kCompleted, kUnfinished, kAside };

// Whether the heading is that of the sale's own status, as 交易状态 is and 发票状态 is not.
bool is_sale_status_heading(const std::string& heading);

// What this column says of each row of the table.
std::vector<SaleStatus> read_sale_statuses(const SheetTable& table, std::size_t column);

}  // namespace sanquan::imports
