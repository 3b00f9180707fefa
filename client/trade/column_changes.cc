#include "client/trade/column_changes.h"

#include <cstddef>

#include "client/support/visible.h"
#include "client/trade/dated_name.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kColumnChangesShownMax = 12;

}  // namespace

std::string undated_label(const inspect::Column& column) {
    const bool is_dated = !column.sheet.empty() && !date_in_name(column.sheet).empty();
    return (is_dated ? name_without_date(column.sheet) : column.sheet) + '/' + column.name;
}

std::map<std::string, inspect::Column> by_undated_label(
    const std::vector<inspect::Column>& columns) {
    std::map<std::string, inspect::Column> found;
    for (const inspect::Column& column : columns) {
        found.emplace(undated_label(column), column);
    }
    return found;
}

std::vector<std::string> column_changes(const Language& language,
                                        const std::vector<inspect::Column>& expected, bool is_whole,
                                        const inspect::Inspection& file) {
    const Counterparts before(expected);
    const Counterparts now(file.columns);
    std::vector<std::string> changes;
    for (const inspect::Column& column : expected) {
        if (now.of(column) == nullptr) {
            changes.push_back(language.say("The column {0} is missing.", "缺少列 {0}。",
                                           visible(column.label())));
        }
    }
    for (const inspect::Column& column : file.columns) {
        const inspect::Column* old = before.of(column);
        if (old != nullptr && !inspect::fits_type(column.type, old->type)) {
            changes.push_back(language.say(
                "The column {0} has the type {1} instead of {2}.", "列 {0} 的类型由 {2} 变为 {1}。",
                visible(column.label()), column.type, visible(old->type)));
        } else if (old == nullptr && is_whole && column.name != inspect::kNotesColumn) {
            changes.push_back(
                language.say("The column {0} is new.", "新增列 {0}。", visible(column.label())));
        }
    }
    if (const std::size_t count = changes.size(); count > kColumnChangesShownMax) {
        changes.resize(kColumnChangesShownMax);
        changes.push_back(
            language.say("There are {0} changes in all.", "共有 {0} 处变化。", count));
    }
    return changes;
}

std::vector<inspect::Column> expected_columns(const inspect::Inspection& file) {
    std::vector<inspect::Column> columns = file.columns;
    std::erase_if(columns, [](const auto& column) { return column.name == inspect::kNotesColumn; });
    for (inspect::Column& column : columns) {
        column.empty = column.identifiers = 0;
        column.kinds = {};
        if (column.type == "integer") {
            column.type = "number";
        }
    }
    return columns;
}

}  // namespace sanquan::trade
