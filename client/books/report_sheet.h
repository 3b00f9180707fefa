// A node's table answer as people read it: headings in one language, names, decimal money and local times.
// Workbooks and printed pages are both written from this. No I/O; any thread.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "client/support/language.h"
#include "ledger/display/time_text.h"

namespace sanquan::books {

enum class CellKind : std::uint8_t { kText, kNumber, kMoney, kDay, kTime };

struct Cell {
    std::string text;  // such as "-1,234.50", "2026-12-01" or "2026-12-01 09:30:00"
    CellKind kind = CellKind::kText;
};

struct Column {
    std::string name;
    std::string heading;
    bool is_to_fill = false;
    bool is_technical = false;  // leads to the ledger's records, and is not worth printing
};

struct Row {
    std::vector<Cell> cells;  // one for each column
    bool is_total = false;
};

struct ReportSheet {
    std::string name;
    std::string title;
    std::vector<Column> columns = {};
    std::vector<Row> rows = {};
};

// A sheet for each table. A party becomes its name, with its id in a column NAME_id. Technical columns go last.
std::vector<ReportSheet> make_sheets(const boost::json::object& answer, const Language& language,
                                     Zone zone);

// The name that the answer gives an organisation, or else its id.
std::string party_name(const boost::json::object& answer, const std::string& id,
                       const Language& language);

// Empty if the answer has no such table.
std::vector<boost::json::object> table_rows(const boost::json::object& answer,
                                            std::string_view table);

// Appends the rows of `page` table by table, and takes its names and currencies. `answer` may be empty.
void append_page(boost::json::object& answer, const boost::json::object& page);

}  // namespace sanquan::books
