// Finds the table that an import wants: its sheet, its header below any title rows, and the column of each field.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "client/formats/sheets/sheet.h"

namespace sanquan::cli {

struct SheetField {
    std::string name;
    bool is_required = false;
    // Case, spaces, underscores and a note in brackets do not matter.
    std::vector<std::string> headings;
};

struct SheetTable {
    std::vector<SheetRow> titles;
    SheetRow header;
    std::vector<SheetRow> rows;
    std::map<std::string, std::size_t> columns;  // by field

    // An empty cell if the table lacks the field or the row ends before it.
    [[nodiscard]] const SheetCell& cell(const SheetRow& row, const std::string& field) const;
};

// Applies the user's "FIELD=HEADING" choices. "FIELD=" ignores an optional field. kBadRequest.
Result<std::vector<SheetField>> choose_headings(std::vector<SheetField> fields,
                                                const std::vector<std::string>& choices,
                                                SheetLanguage say);

// The only table with all required fields; `sheet_name` may narrow the search. kBadRequest says what was found instead.
Result<SheetTable> find_table(std::vector<Sheet> sheets, const std::string& sheet_name,
                              const std::vector<SheetField>& fields, SheetLanguage say);

}  // namespace sanquan::cli
