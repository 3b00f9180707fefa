// The rows that --where chooses. Pure.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/import/sheets/sheet.h"
#include "client/support/language.h"

namespace sanquan::imports {

class RowFilter {
  public:
    // Each condition is COLUMN=VALUE or COLUMN!=VALUE, where COLUMN is a heading or #3. kBadRequest.
    static Result<RowFilter> make(const SheetRow& header,
                                  const std::vector<std::string>& conditions,
                                  const Language& language);

    // Every column must fit, and one of the values that are wanted in it is enough.
    [[nodiscard]] bool keeps(const SheetRow& row) const;

    // Whether the user named the values that may stand in this column.
    [[nodiscard]] bool names_values_of(std::size_t column) const;

    [[nodiscard]] std::vector<std::size_t> columns() const;

  private:
    struct Values {
        std::set<std::string> wanted;
        std::set<std::string> unwanted;
    };
    std::map<std::size_t, Values> by_column_;
};

// " --where COLUMN=VALUE", ready for a shell. `sign` is "=" or "!=".
std::string where_option(const SheetRow& header, std::size_t column, const std::string& sign,
                         const std::string& value);

// The cell as plain_cell gives it; empty if the row ends before the column.
std::string plain_cell_at(const SheetRow& row, std::size_t column);

}  // namespace sanquan::imports
