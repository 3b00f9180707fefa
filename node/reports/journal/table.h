// The result of a journal query, statement or report, before it is written as JSON or CSV. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"

namespace sanquan::journal {

enum class Type : std::uint8_t {
    kText,
    kNumber,     // decimal, with an optional sign and fraction
    kMoney,      // minor units, with an optional sign, of the row's column "currency"
    kTime,       // milliseconds; CSV shows UTC and local time
    kParty,      // an organisation's id; its name is added
    kList,       // ids separated by spaces; an array in JSON
    kMovements,  // "PARTY:-500 PARTY:500"; an array of {party, amount} in JSON
};

struct Column {
    std::string name;  // the key in JSON and the English heading
    std::string zh;
    Type type = Type::kText;
    // A released table keeps its columns, so a later one appears only as a field of the JSON rows.
    bool is_field_only = false;
};

// JSON leaves out an empty cell.
struct Cell {
    Cell() = default;
    Cell(std::string value, std::string chinese = {})
        : text(std::move(value)), zh(std::move(chinese)) {}
    Cell(std::string_view value) : text(value) {}
    Cell(const char* value) : text(value) {}
    Cell(std::uint64_t number) : text(std::to_string(number)) {}
    Cell(Amount amount) : text(amount.to_string()) {}
    Cell(Height height) : Cell(height.value) {}
    Cell(TimeMs time) : text(time.value == 0 ? "" : std::to_string(time.value)) {}

    // A value that the reader may not see: JSON lists its column under "hidden", and CSV says so.
    static Cell hidden() {
        Cell cell;
        cell.is_hidden = true;
        return cell;
    }
    bool operator==(const Cell&) const = default;

    std::string text;
    std::string
        zh;  // for Chinese readers, if it differs: replaces `text` in CSV, and is NAME_zh in JSON
    bool is_hidden = false;
};

struct Table {
    std::string name;
    std::string zh;
    std::vector<Column> columns;
    std::vector<std::vector<Cell>> rows = {};  // one cell per column
};

using Tables = std::vector<Table>;

}  // namespace sanquan::journal
