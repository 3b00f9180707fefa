// Finds the table that an import wants: its sheet, its header below any title rows, and the column of each field.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/import/sheets/sheet.h"
#include "client/support/language.h"

namespace sanquan::imports {

struct SheetField {
    std::string name;
    bool is_required = false;
    // These are taken without a guess. Case, spaces, underscores and a note in brackets do not matter.
    std::vector<std::string> headings;
    // A guess never becomes the field's column, only its candidate.
    bool is_only_suggested = false;
    // The user named the only heading, or none to ignore the field.
    bool is_chosen = false;
};

struct TableRules {
    // Otherwise two columns that fit one field equally well refuse the table.
    bool prefers_earlier_heading = false;
    bool has_columns_option = true;
};

struct SheetTable {
    std::vector<SheetRow> titles;
    SheetRow header;  // of several rows, each heading follows that of its group
    std::vector<SheetRow> rows;
    std::map<std::string, std::size_t> columns;     // by field
    std::set<std::string> guessed;                  // fields whose heading is not a listed one
    std::map<std::string, std::size_t> candidates;  // for fields that have no column
    std::map<std::string, std::size_t> overruled;   // listed headings that lost to a guess
    std::map<std::string, std::string> choices;     // the headings that the user named
    std::size_t header_rows = 1;

    // An empty cell if the table lacks the field or the row ends before it.
    [[nodiscard]] const SheetCell& cell(const SheetRow& row, const std::string& field) const;
};

// Applies the user's "FIELD=HEADING" choices. "FIELD=#3" is the third column, and "FIELD=" ignores an optional field.
// kBadRequest.
Result<std::vector<SheetField>> choose_headings(std::vector<SheetField> fields,
                                                const std::vector<std::string>& choices,
                                                const Language& language);

// Gives the fields their columns in a table whose header is known. kBadRequest ends in a ready --columns line if it can.
Status settle_columns(SheetTable& table, const std::vector<SheetField>& fields,
                      const Language& language, TableRules rules);

// The only table with all required fields; `sheet_name` may narrow the search. kBadRequest says what was found instead.
Result<SheetTable> find_table(std::vector<Sheet> sheets, const std::string& sheet_name,
                              const std::vector<SheetField>& fields, const Language& language,
                              TableRules rules = {});

}  // namespace sanquan::imports
