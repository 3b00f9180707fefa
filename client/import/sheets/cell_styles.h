// The number format of each style of a workbook. A cell names its style by number.
#pragma once

#include <cstddef>
#include <map>
#include <string_view>
#include <vector>

#include "client/import/sheets/number_format.h"
#include "client/import/sheets/workbook_package.h"

namespace sanquan::imports {

class CellStyles {
  public:
    Status add_format(unsigned id, std::string_view code, WorkbookBudget& budget);
    // A format that was not added is a built-in one.
    Status add_style(unsigned format_id, WorkbookBudget& budget);

    // The general format for an unknown style.
    [[nodiscard]] const NumberFormat& format_of(std::size_t style) const;

  private:
    std::map<unsigned, NumberFormat> formats_{{0, make_number_format(0, "")}};
    std::vector<unsigned> format_of_style_;
};

}  // namespace sanquan::imports
