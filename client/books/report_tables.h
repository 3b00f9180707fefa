// Finds the rows in a node's table answer, and joins its pages. No I/O; any thread.
#pragma once

#include <string>
#include <vector>

#include "client/api/reports.h"

namespace sanquan::books {

// kBadAnswer if the answer has no such table.
Result<api::ListOfView> table_rows(const api::Tables& answer, const std::string& table);

// kBadAnswer also if a row lacks a cell that `Row` requires.
template <typename Row>
auto read_table(const api::Tables& answer, const std::string& table)
    -> decltype(Row::read_rows(api::ListOfView())) {
    SANQUAN_TRY_ASSIGN(const auto rows, table_rows(answer, table));
    return Row::read_rows(rows);
}

// The first page, with the rows, names and currencies of all.
api::Tables join_pages(const std::vector<api::Tables>& pages);

}  // namespace sanquan::books
