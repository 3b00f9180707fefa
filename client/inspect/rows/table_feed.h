// Stands between the readers of all formats and a RowSink, and keeps the promises of row_source.h: names, order and limits.
#pragma once

#include <cstddef>
#include <set>
#include <span>
#include <string>
#include <string_view>

#include "client/inspect/rows/row_source.h"

namespace sanquan::inspect {

// Takes the padding off each cell, and leaves out the empty cells at the end.
Cells trim_cells(std::span<std::string_view> cells);

class TableFeed {
  public:
    TableFeed(RowSink& sink, const Language& language) : sink_(sink), language_(language) {}

    // Ends the table before it.
    Status begin(const std::string& name);
    // A heading that is empty, or unfit to be published, gives way to the column's number.
    Status add_column(std::string_view heading);
    // Adds columns if the row needs more.
    Status add_row(Cells cells);
    void add_margin(Cells cells) { sink_.add_margin(cells); }
    void end();

    [[nodiscard]] RowSink& sink() const { return sink_; }
    [[nodiscard]] std::size_t width() const { return names_.size(); }
    [[nodiscard]] std::size_t tables() const { return tables_; }

    [[nodiscard]] tl::unexpected<Error> no_table() const;
    [[nodiscard]] tl::unexpected<Error> damaged() const;
    [[nodiscard]] tl::unexpected<Error> row_too_large() const;
    [[nodiscard]] tl::unexpected<Error> too_many_tables() const;

  private:
    RowSink& sink_;
    Language language_;
    std::set<std::string> names_;
    std::size_t tables_ = 0;
    std::size_t all_columns_ = 0;
    bool is_open_ = false;
};

// "FILE/SHEET", or the one that is not empty.
std::string inner_name(const std::string& outer, const std::string& inner);

}  // namespace sanquan::inspect
