// The dates of one column. One date such as 15/04/2026 settles the order of day and month for all of them.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "client/import/sheets/cell_values.h"
#include "client/support/language.h"

namespace sanquan::imports {

class DateColumn {
  public:
    // An order that the user gave overrides what the rows suggest.
    DateColumn(std::span<const SheetRow> rows, std::size_t column, DateOrder given,
               const Language& language);

    // "2026-03-01" for a serial number such as 46082, and for a date that begins with its day or month.
    // Any other text is returned as it is. kBadRequest if the order is unknown or the rows contradict each other.
    [[nodiscard]] Result<std::string> settle(const SheetCell& cell) const;

    // As read_cell_date, after `settle`.
    [[nodiscard]] Result<std::string> read(const SheetCell& cell) const;

  private:
    DateOrder given_;
    Language language_;
    std::string day_first_cell_;  // the address of the first date that allows only this order
    std::string month_first_cell_;
};

}  // namespace sanquan::imports
