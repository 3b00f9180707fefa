// Tells people and programs which columns an import uses, which it guessed, and which it leaves unused.
#pragma once

#include <boost/json/fwd.hpp>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "client/import/sheets/columns.h"
#include "client/support/language.h"

namespace sanquan::imports {

struct ColumnReport {
    struct Use {
        std::string field;
        std::string heading;
        bool is_guess = false;
    };
    std::vector<Use> used;            // from left to right
    std::vector<std::string> unused;  // only columns that hold something
    std::string suggestion;           // a ready --columns option with the candidates, or empty
};

ColumnReport report_columns(const SheetTable& table);

// Headings are the file's own text, so the caller makes each line visible.
std::vector<std::string> column_lines(const ColumnReport& report, const Language& language);

boost::json::object columns_json(const ColumnReport& report);

// The heading, or "#3" for a third column that has none.
std::string column_name(const SheetTable& table, std::size_t column);

// A --columns option for a shell, which names the `wanted` columns and repeats the user's other choices.
std::string columns_option(const SheetTable& table,
                           const std::map<std::string, std::size_t>& wanted);

}  // namespace sanquan::imports
