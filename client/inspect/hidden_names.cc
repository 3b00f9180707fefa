#include "client/inspect/hidden_names.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>

namespace sanquan::inspect {

bool has_own_heading(const Column& column) {
    const bool is_numbered = column.name.size() > 1 && column.name.starts_with('#') &&
                             column.name.find_first_not_of("0123456789", 1) == std::string::npos;
    return !is_numbered && column.name != kNotesColumn;
}

void choose_hidden_names(Inspection& file, bool is_personal, const std::vector<Column>& stated) {
    std::set<std::string> names;
    for (const Column& column : stated) {
        names.insert(column.name);
    }
    const auto is_unstated = [&](const Column& one) {
        return has_own_heading(one) && !names.contains(one.name);
    };
    const auto is_stated = [&](const Column& one) {
        return has_own_heading(one) && names.contains(one.name);
    };
    const bool has_tables =
        std::ranges::any_of(file.columns, [](const Column& one) { return !one.sheet.empty(); });
    // One known name shows that the first row of a single table holds headings.
    const bool is_doubtful =
        file.layout.is_doubtful && (has_tables || std::ranges::none_of(file.columns, is_stated));
    file.layout.hides_tables = is_personal && has_tables;
    file.layout.hides_columns =
        (is_personal || is_doubtful) && std::ranges::any_of(file.columns, is_unstated);
}

Inspection with_hidden_names(Inspection file, const Layout& layout) {
    std::map<std::string, std::string> numbers{{"", ""}};  // the notes belong to no table
    const auto hide_table = [&](std::string& name) {
        if (layout.hides_tables) {
            name = numbers.emplace(name, '#' + std::to_string(numbers.size())).first->second;
        }
    };
    std::map<std::string, std::size_t> widths;
    for (Column& column : file.columns) {
        if (layout.hides_columns && column.name != kNotesColumn) {
            column.name = '#' + std::to_string(++widths[column.sheet]);
        }
        hide_table(column.sheet);
    }
    for (SheetRows& sheet : file.sheets) {
        hide_table(sheet.name);
    }
    return file;
}

// Version 1 searched fewer places, so it may lack the column of the notes.
bool needs_second_form(const Inspection& file) {
    return file.layout.hides_names() || file.layout.is_new_reading ||
           std::ranges::count(file.columns, kNotesColumn, &Column::name) > 0;
}

}  // namespace sanquan::inspect
