// Reads the prices of a table. Currency and unit may stand in the cell, in a column, in the heading or in a title row.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "client/formats/sheets/columns.h"
#include "ledger/base/amount.h"

namespace sanquan::cli {

struct RowPrice {
    Amount amount;
    std::string currency;
};

struct PriceRules {
    std::string currency;   // for rows that name none; empty means CNY
    char decimal_sign = 0;  // 0: the one that most prices of the table use
    std::function<Result<unsigned>(const std::string& currency)> exponent_of;
};

// Whether the row is a second line of the header, which may hold the unit.
bool is_unit_row(const SheetTable& table, const SheetRow& row);

class PriceColumn {
  public:
    PriceColumn(const SheetTable& table, PriceRules rules, SheetLanguage say);

    // Never rounds. kBadAmount.
    [[nodiscard]] Result<RowPrice> read(const SheetRow& row) const;

  private:
    const SheetTable& table_;
    PriceRules rules_;
    SheetLanguage say_;
    std::string unit_;  // of the whole column, such as 万元
    std::string noted_scale_;
    std::vector<std::size_t> unit_columns_;
};

}  // namespace sanquan::cli
