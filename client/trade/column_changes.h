// How a file's columns differ from earlier or promised ones. Sellers and buyers judge alike. Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/inspect/inspection.h"
#include "client/support/language.h"

namespace sanquan::trade {

// The files of a packed folder, and the sheets of a workbook, are often named after their day.
std::string undated_label(const inspect::Column& column);
std::map<std::string, inspect::Column> by_undated_label(
    const std::vector<inspect::Column>& columns);

// A column is known by its name, whatever file holds it. Its table only tells namesakes apart.
class Counterparts {
  public:
    explicit Counterparts(const std::vector<inspect::Column>& columns)
        : by_label_(by_undated_label(columns)) {
        for (const inspect::Column& column : columns) {
            tables_.insert(table_of(column));
            inspect::Column& widest = by_name_.emplace(column.name, column).first->second;
            if (!inspect::fits_type(column.type, widest.type) ||
                column.identifiers > widest.identifiers) {
                widest = column;
            }
        }
    }

    [[nodiscard]] const inspect::Column* of(const inspect::Column& column) const {
        const bool has_table = tables_.contains(table_of(column));
        const auto& all = has_table ? by_label_ : by_name_;
        const auto found = all.find(has_table ? undated_label(column) : column.name);
        return found == all.end() ? nullptr : &found->second;
    }

  private:
    static std::string table_of(inspect::Column column) {
        column.name.clear();
        return undated_label(column);
    }

    std::map<std::string, inspect::Column> by_label_;
    std::map<std::string, inspect::Column> by_name_;
    std::set<std::string> tables_;
};

// The columns that later editions should have. A column of whole numbers may get decimals.
std::vector<inspect::Column> expected_columns(const inspect::Inspection& file);

// In sentences. Further columns count only if `expected` `is_whole`.
std::vector<std::string> column_changes(const Language& language,
                                        const std::vector<inspect::Column>& expected, bool is_whole,
                                        const inspect::Inspection& file);

}  // namespace sanquan::trade
