// A node's table answer as people read it: headings in one language, names, decimal money and local times.
// Workbooks and printed pages are both written from this. No I/O; any thread.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/api/answers.h"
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
std::vector<ReportSheet> make_sheets(const api::Tables& answer, const Language& language,
                                     Zone zone);

// The name that the answer gives an organisation, or else its id.
std::string party_name(const api::Tables& answer, const std::string& id, const Language& language);

}  // namespace sanquan::books
