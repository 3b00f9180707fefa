#include "client/import/trades/row_filter.h"

#include <fmt/core.h>

#include <algorithm>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "client/support/shell_word.h"

namespace sanquan::imports {
namespace {

std::vector<std::size_t> columns_called(const SheetRow& header, const std::string& name) {
    const std::string wanted = simplified_cell(name);
    std::vector<std::size_t> columns;
    for (std::size_t i = 0; i < header.cells.size(); ++i) {
        if (wanted == fmt::format("#{}", i + 1)) {
            return {i};
        }
        if (!wanted.empty() && wanted == simplified_cell(header.cells[i].text)) {
            columns.push_back(i);
        }
    }
    return columns;
}

}  // namespace

Result<RowFilter> RowFilter::make(const SheetRow& header,
                                  const std::vector<std::string>& conditions,
                                  const Language& language) {
    RowFilter filter;
    for (const std::string& typed : conditions) {
        const std::string condition = plain_cell(typed);
        const std::size_t sign = condition.find('=');
        std::string name = condition.substr(0, sign);
        const bool is_negated = name.ends_with('!');
        name.resize(name.size() - (is_negated ? 1 : 0));
        const auto columns = columns_called(header, name);
        if (sign == std::string::npos || columns.size() != 1) {
            std::string choices;
            for (std::size_t i = 0; i < header.cells.size(); ++i) {
                choices += fmt::format(" #{} {}", i + 1, plain_cell_at(header, i));
            }
            return fail(
                Code::kBadRequest,
                language.say(
                    "{0}: --where takes COLUMN=VALUE or COLUMN!=VALUE; name one column by its "
                    "heading or number:{1}",
                    "{0}：--where 的写法是 列名=值 或 列名!=值；请用列名或序号指定其中一列：{1}",
                    condition, choices));
        }
        Values& values = filter.by_column_[columns.front()];
        (is_negated ? values.unwanted : values.wanted)
            .insert(simplified_cell(condition.substr(sign + 1)));
    }
    return filter;
}

bool RowFilter::keeps(const SheetRow& row) const {
    return std::ranges::all_of(by_column_, [&](const auto& entry) {
        const auto& [column, values] = entry;
        const std::string value = simplified_cell(plain_cell_at(row, column));
        return (values.wanted.empty() || values.wanted.contains(value)) &&
               !values.unwanted.contains(value);
    });
}

bool RowFilter::names_values_of(std::size_t column) const {
    const auto found = by_column_.find(column);
    return found != by_column_.end() && !found->second.wanted.empty();
}

std::vector<std::size_t> RowFilter::columns() const {
    std::vector<std::size_t> columns;
    columns.reserve(by_column_.size());
    for (const auto& entry : by_column_) {
        columns.push_back(entry.first);
    }
    return columns;
}

std::string where_option(const SheetRow& header, std::size_t column, const std::string& sign,
                         const std::string& value) {
    std::string name = plain_cell_at(header, column);
    if (name.find_first_of("=!") != std::string::npos || name.starts_with('-') ||
        columns_called(header, name) != std::vector{column}) {
        name = fmt::format("#{}", column + 1);
    }
    return flag_with("where", name + sign + value);
}

std::string plain_cell_at(const SheetRow& row, std::size_t column) {
    return column < row.cells.size() ? plain_cell(row.cells[column].text) : "";
}

}  // namespace sanquan::imports
