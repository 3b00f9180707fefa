// Lays out the tables of command.h so that they fit the terminal.

#include <algorithm>
#include <numeric>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"

namespace sanquan::cli {
namespace {

using TableRow = std::vector<std::string>;
using ColumnWidths = std::vector<std::size_t>;

constexpr std::size_t kColumnGap = 2;
// Text that is wrapped more narrowly is hard to read.
constexpr std::size_t kWrappedWidthMin = 12;

std::size_t character_bytes(char first) {
    const auto lead = static_cast<unsigned char>(first);
    return lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
}

// "CNY 5,000.00" or "5,000.00"
bool is_money_cell(const std::string& cell) {
    const bool has_currency =
        cell.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") == 3 && cell[3] == ' ';
    return cell.find_first_not_of("+-0123456789,.", has_currency ? 4 : 0) == std::string::npos &&
           (has_currency || std::ranges::count(cell, '.') == 1);
}

// Breaks at spaces and before ideographs. A line exceeds `width` only if a single word does.
std::vector<std::string> wrap_cell(const std::string& cell, std::size_t width) {
    if (display_width(cell) <= width || is_money_cell(cell) ||
        cell.find('\x1b') != std::string::npos) {
        return {cell};
    }
    std::vector<std::string> lines(1);
    for (std::size_t start = 0; start < cell.size();) {
        std::size_t end = start + character_bytes(cell[start]);
        while (end < cell.size() && cell[end] != ' ' && character_bytes(cell[end]) < 3) {
            end += character_bytes(cell[end]);
        }
        const std::string word = cell.substr(start, end - start);
        if (!lines.back().empty() && display_width(lines.back()) + display_width(word) > width) {
            lines.push_back(word.substr(word.front() == ' ' ? 1 : 0));
        } else {
            lines.back() += word;
        }
        start = end;
    }
    return lines;
}

ColumnWidths column_widths(const std::vector<TableRow>& rows, std::size_t wrap_at) {
    ColumnWidths widths;
    for (const TableRow& row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (std::size_t i = 0; i < row.size(); ++i) {
            for (const std::string& line : wrap_cell(row[i], wrap_at)) {
                widths[i] = std::max(widths[i], display_width(line));
            }
        }
    }
    return widths;
}

std::size_t table_width(const ColumnWidths& widths) {
    return std::accumulate(widths.begin(), widths.end(), (widths.size() - 1) * kColumnGap);
}

// Shares the terminal's spare room among the columns that still wrap.
ColumnWidths widen_columns(ColumnWidths widths, const ColumnWidths& wanted, std::size_t columns) {
    for (std::size_t i = 0; widths != wanted && table_width(widths) < columns;
         i = (i + 1) % widths.size()) {
        widths[i] = std::min(widths[i] + 1, wanted[i]);
    }
    return widths;
}

std::string grid_row(const TableRow& row, const ColumnWidths& widths,
                     const std::vector<bool>& is_money) {
    std::vector<std::string> lines(1);
    std::size_t left = 0;
    for (std::size_t i = 0; i < row.size(); ++i) {
        const auto pieces = wrap_cell(row[i], widths[i]);
        lines.resize(std::max(lines.size(), pieces.size()));
        for (std::size_t k = 0; k < pieces.size() && !row[i].empty(); ++k) {
            const std::size_t spare = widths[i] - std::min(widths[i], display_width(pieces[k]));
            const std::size_t start = left + (is_money[i] ? spare : 0);
            lines[k]
                .append(start - std::min(start, display_width(lines[k])), ' ')
                .append(pieces[k]);
        }
        left += widths[i] + kColumnGap;
    }
    std::string text;
    for (const std::string& line : lines) {
        text.append(line).append("\n");
    }
    return text;
}

std::string rows_as_paragraphs(const std::vector<TableRow>& rows, std::size_t columns) {
    const TableRow& heading = rows.front();
    std::size_t label = 0;
    for (const std::string& cell : heading) {
        label = std::max(label, display_width(cell));
    }
    const std::size_t rest = columns - std::min(columns, label + kColumnGap);
    std::string text;
    for (std::size_t number = 1; number < rows.size(); ++number) {
        text += number > 1 ? "\n" : "";
        for (std::size_t i = 0; i < rows[number].size(); ++i) {
            if (!rows[number][i].empty()) {
                text += grid_row({i < heading.size() ? heading[i] : "", rows[number][i]},
                                 {label, rest}, {false, false});
            }
        }
    }
    return text;
}

}  // namespace

std::size_t display_width(const std::string& text) {
    std::size_t width = 0;
    for (std::size_t i = 0; i < text.size(); i += character_bytes(text[i])) {
        if (text[i] == '\x1b') {  // a colour from paint()
            i = std::min(text.find('m', i), text.size() - 1);
        } else {
            width += static_cast<unsigned char>(text[i]) >= 0xe3 ? 2U : 1U;  // from U+3000 on
        }
    }
    return width;
}

bool fits_terminal(const Context& context, const std::vector<std::vector<std::string>>& rows) {
    return context.columns == 0 || rows.size() <= 1 ||
           table_width(column_widths(rows, kWrappedWidthMin)) <= context.columns;
}

std::string table(const Context& context, const std::vector<std::vector<std::string>>& rows) {
    ColumnWidths widths = column_widths(rows, std::string::npos);
    if (context.columns > 0 && !widths.empty() && table_width(widths) > context.columns) {
        if (!fits_terminal(context, rows)) {
            return rows_as_paragraphs(rows, context.columns);
        }
        widths = widen_columns(column_widths(rows, kWrappedWidthMin), widths, context.columns);
    }
    std::vector<bool> is_money(widths.size());
    for (const TableRow& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            is_money[i] = is_money[i] || is_money_cell(row[i]);
        }
    }
    std::string text;
    for (const TableRow& row : rows) {
        std::string lines = grid_row(row, widths, is_money);
        lines.pop_back();
        text.append(text.empty() ? paint(context, 'b', lines) : lines).append("\n");
    }
    return text;
}

}  // namespace sanquan::cli
