#include "client/inspect/rows/table_layout.h"

#include <algorithm>
#include <array>

namespace sanquan::inspect {
namespace {

// BOUND: what is held back at the top and at the foot.
constexpr std::size_t kTopRowsMax = 200;
constexpr std::size_t kTopBytesMax = 4U << 20U;
constexpr std::size_t kFootRowsMax = 20;
constexpr std::size_t kFootCellBytesMax = 1'024;

// Every row passes here, so this only spares most of them the copy that is_table_foot needs.
bool may_be_foot(Cells cells, std::string_view label, std::size_t width) {
    const auto has = [&](std::string_view part) {
        return label.find(part) != std::string_view::npos;
    };
    if (width == 1 || (label.front() >= '0' && label.front() <= '9')) {
        return false;
    }
    return ((cells.size() <= 2 && cells.size() < width) || has("计") || has("計") || has("：") ||
            label.starts_with("共") || label.ends_with(':') || has("otal") || has("OTAL") ||
            label == "Sum") &&
           std::ranges::all_of(
               cells, [](std::string_view cell) { return cell.size() <= kFootCellBytesMax; });
}

std::size_t leading_gaps(Cells cells) {
    return static_cast<std::size_t>(
        std::ranges::find_if(cells, [](std::string_view cell) { return !cell.empty(); }) -
        cells.begin());
}

// Returns the number of columns that it took away. Without a header, an empty column may be the table's own.
std::size_t remove_indent(std::vector<HeldRow>& rows) {
    std::size_t indent = kColumnsMax;
    for (const HeldRow& row : rows) {
        indent = std::min(indent, leading_gaps(views_of(row)));
    }
    if (indent == 0) {
        return 0;
    }
    std::vector<HeldRow> moved = rows;
    for (HeldRow& row : moved) {
        row.erase(row.begin(), row.begin() + static_cast<std::ptrdiff_t>(indent));
    }
    if (find_table_top(moved).header_rows == 0) {
        return 0;
    }
    rows = std::move(moved);
    return indent;
}

// A single column of words gives no evidence but its heading.
bool heads_lists(std::span<const HeldRow> rows) {
    constexpr std::array kWords = {"tags", "keywords", "labels", "categories", "标签", "关键词"};
    return std::ranges::all_of(rows, [](const HeldRow& row) { return row.size() == 1; }) &&
           std::ranges::count(kWords, rows.front().front()) > 0;
}

TableTop stated_top(std::span<const HeldRow> rows, TopRows stated) {
    TableTop top{stated.titles, stated.headings, {}};
    for (std::size_t i = stated.titles; i < std::min(rows.size(), stated.titles + stated.headings);
         ++i) {
        top.headings.resize(std::max(top.headings.size(), rows[i].size()));
        for (std::size_t column = 0; column < rows[i].size(); ++column) {
            top.headings[column] = inner_name(top.headings[column], rows[i][column]);
        }
    }
    return top;
}

}  // namespace

Status TableLayout::add(std::span<std::string_view> line) {
    const Cells cells = trim_cells(line);
    if (cells.empty()) {
        return {};
    }
    if (is_settled_) {
        if (leading_gaps(cells) < indent_) {
            feed_.add_margin(cells.first(std::min(indent_, cells.size())));
        }
        return cells.size() > indent_ ? add_below_top(cells.subspan(indent_)) : Status();
    }
    for (const std::string& cell : held_.emplace_back(cells.begin(), cells.end())) {
        held_bytes_ += sizeof(std::string) + cell.size();
    }
    return held_.size() < kTopRowsMax && held_bytes_ < kTopBytesMax ? Status() : settle_top();
}

Status TableLayout::settle_top() {
    is_settled_ = true;
    indent_ = remove_indent(held_);
    const std::vector<HeldRow> rows = std::exchange(held_, {});
    TableTop top = find_table_top(rows);
    const bool has_header = top.header_rows > 0 && (rows.size() > 1 || top.headings.size() > 1);
    RowSink& sink = feed_.sink();
    auto stated = sink.stated_dialect().top;
    if (!stated && !has_header && heads_lists(rows)) {
        stated = TopRows{.headings = 1};
    }
    const bool seems_prose = may_be_prose_ && !has_header && is_prose(rows);
    // An archive may hold a document beside the tables that the dialect is about.
    if (seems_prose && (!stated || !name_.empty())) {
        return feed_.no_table();
    }
    if (stated && (seems_prose || *stated != TopRows{top.title_rows, top.header_rows})) {
        top = stated_top(rows, *stated);
        sink.note_new_reading();
    }
    sink.note_dialect({.top = TopRows{top.title_rows, top.header_rows}});
    const auto below =
        std::span(rows).subspan(std::min(rows.size(), top.title_rows + top.header_rows));
    if (top.header_rows > 0 && !are_sure_headings(top.headings, below)) {
        sink.note_doubtful_headings();
    }
    SANQUAN_TRY(feed_.begin(name_));
    for (const std::string& heading : top.headings) {
        SANQUAN_TRY(feed_.add_column(heading));
    }
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (i < top.title_rows) {
            feed_.add_margin(views_of(rows[i]));
        } else if (i < top.title_rows + top.header_rows) {
            header_.push_back(rows[i]);
        } else {
            SANQUAN_TRY(add_below_top(views_of(rows[i])));
        }
    }
    return {};
}

Status TableLayout::add_below_top(Cells cells) {
    // Printed pages and joined files repeat their header.
    for (const HeldRow& header : header_) {
        if (std::equal(header.begin(), header.end(), cells.begin(), cells.end())) {
            return {};
        }
    }
    const std::string_view label = cells[leading_gaps(cells)];
    if (!may_be_foot(cells, label, feed_.width())) {
        if (!held_.empty()) {
            SANQUAN_TRY(release(held_.size()));
        }
        return feed_.add_row(cells);
    }
    HeldRow row(cells.begin(), cells.end());
    // Amid the rows of statistics, "Total" is a category. A subtotal never is.
    if ((label.ends_with("小计") || label == "本页合计" || label == "Subtotal") &&
        is_table_foot(row, feed_.width())) {
        feed_.add_margin(cells);
        return {};
    }
    held_.push_back(std::move(row));
    return release(held_.size() == 2 * kFootRowsMax ? kFootRowsMax : 0);
}

Status TableLayout::release(std::size_t rows) {
    for (const HeldRow& row : std::span(held_).first(rows)) {
        SANQUAN_TRY(feed_.add_row(views_of(row)));
    }
    held_.erase(held_.begin(), held_.begin() + static_cast<std::ptrdiff_t>(rows));
    return {};
}

Status TableLayout::finish() {
    if (!is_settled_ && !held_.empty()) {
        SANQUAN_TRY(settle_top());
    }
    bool is_in_foot = false;
    for (const HeldRow& row : std::exchange(held_, {})) {
        is_in_foot = is_table_foot(row, feed_.width()) || (is_in_foot && row.size() == 1);
        if (is_in_foot) {
            feed_.add_margin(views_of(row));
        } else {
            SANQUAN_TRY(feed_.add_row(views_of(row)));
        }
    }
    return {};
}

}  // namespace sanquan::inspect
