#include "client/inspect/scan/hashed_tables.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "client/inspect/scan/plain_form.h"
#include "client/inspect/scan/table_counts.h"

namespace sanquan::inspect {
namespace {

// With the 15 digits that a spreadsheet keeps, so that 1,200.50 and 1200.5 agree.
std::string comparable_number(std::string_view cell) {
    std::string plain;
    for (std::size_t i = cell[0] == '+' ? 1 : 0; i < cell.size(); ++i) {
        if (cell[i] != ',' || digits_at(cell, i + 1) != 3) {
            plain += cell[i] == ',' ? '.' : cell[i];
        }
    }
    double value = 0;
    if (std::from_chars(plain.data(), plain.data() + plain.size(), value).ec != std::errc()) {
        return plain;
    }
    std::array<char, 32> text{};
    return {text.data(), std::to_chars(text.data(), text.data() + text.size(), value,
                                       std::chars_format::general, 15)
                             .ptr};
}

// The year leads, and a time of midnight is dropped, so that 1/5/2026 0:00 and 2026-01-05 agree.
std::string comparable_date(std::string_view cell) {
    std::string parts;
    for (std::size_t at = 0, index = 0; at < cell.size(); ++at) {
        if (const std::size_t length = std::min<std::size_t>(digits_at(cell, at), 9); length > 0) {
            const bool is_year = index++ == 2 && length == 4;
            parts.insert(is_year ? 0 : parts.size(),
                         "-" + std::to_string(value_of_digits(cell.substr(at, length))));
            at += length;
        }
    }
    while (parts.ends_with("-0")) {
        parts.resize(parts.size() - 2);
    }
    return parts;
}

std::uint32_t comparable_hash(std::string_view typed) {
    const std::string cell =
        type_of(typed) == CellType::kString ? plain_form(typed) : std::string(typed);
    const CellType type = type_of(cell);
    if (type == CellType::kAny) {
        return 0;
    }
    std::string text;
    if (digits_at(cell, 0) == cell.size()) {
        text = cell.substr(std::min(cell.find_first_not_of('0'), cell.size() - 1));
    } else if (type == CellType::kInteger || type == CellType::kNumber) {
        text = comparable_number(cell);
    } else if (type == CellType::kDate || type == CellType::kDateTime) {
        text = comparable_date(cell);
    } else {
        text = cell;
        std::erase(text, '\r');
        std::ranges::transform(text, text.begin(), ascii_lower);
    }
    return std::max(static_cast<std::uint32_t>(std::hash<std::string>()(text)), 1U);
}

}  // namespace

bool HashedTables::take_room(std::size_t cells) {
    const bool has_room = cells <= cells_left_;
    cells_left_ = has_room ? cells_left_ - cells : 0;
    is_partial_ |= !has_room;
    return has_room;
}

void HashedTables::add_column(const std::string& name) {
    if (HashedTable& table = tables_.back(); take_room(table.rows)) {
        table.columns.push_back(
            {holds_identifier(name) ? "#" + std::to_string(table.columns.size() + 1) : name,
             std::vector<std::uint32_t>(table.rows)});
    }
}

void HashedTables::add_row(Cells cells) {
    if (HashedTable& table = tables_.back(); take_room(table.columns.size())) {
        ++table.rows;
        for (std::size_t i = 0; i < table.columns.size(); ++i) {
            table.columns[i].cells.push_back(i < cells.size() ? comparable_hash(cells[i]) : 0);
        }
    }
}

void HashedTables::end_table() {
    std::erase_if(tables_.back().columns, [](const HashedColumn& column) {
        return std::ranges::all_of(column.cells, [](std::uint32_t cell) { return cell == 0; });
    });
    for (HashedColumn& column : tables_.back().columns) {
        std::size_t line = column.cells[0] == comparable_hash("0") ? 0 : 1;
        column.is_line_number = std::ranges::all_of(column.cells, [&](std::uint32_t cell) {
            return cell == comparable_hash(std::to_string(line++));
        });
    }
}

}  // namespace sanquan::inspect
