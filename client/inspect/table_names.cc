#include "client/inspect/table_names.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace sanquan::inspect {

bool names_tables(const Inspection& inspection) {
    return std::ranges::any_of(inspection.columns,
                               [](const Column& column) { return !column.sheet.empty(); });
}

Inspection without_table_names(Inspection inspection) {
    if (!names_tables(inspection)) {
        return inspection;
    }
    std::erase_if(inspection.columns, [](const Column& column) { return column.identifiers == 0; });
    std::map<std::string, std::string> numbers{{"", ""}};  // the notes belong to no table
    std::vector<SheetRows> sheets;
    for (Column& column : inspection.columns) {
        const auto [number, is_new] =
            numbers.emplace(column.sheet, '#' + std::to_string(numbers.size()));
        if (is_new) {
            sheets.push_back({number->second, inspection.rows_of(column)});
        }
        column.sheet = number->second;
    }
    inspection.sheets = std::move(sheets);
    return inspection;
}

bool is_checkable_without_names(const Inspection& inspection) {
    return !names_tables(without_table_names(inspection));
}

}  // namespace sanquan::inspect
