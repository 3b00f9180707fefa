// Sorts the lines of a sheet into titles, header, rows and foot as they stream by. It holds back only the first and the last few.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/inspect/rows/headings.h"
#include "client/inspect/rows/table_feed.h"

namespace sanquan::inspect {

class TableLayout {
  public:
    TableLayout(TableFeed& feed, std::string name, bool may_be_prose)
        : feed_(feed), name_(std::move(name)), may_be_prose_(may_be_prose) {}

    Status add(std::span<std::string_view> line);
    // Passes on what is held back. Without any line, no table begins.
    Status finish();

  private:
    Status settle_top();
    Status add_below_top(Cells cells);
    Status release(std::size_t rows);

    TableFeed& feed_;
    std::string name_;
    bool may_be_prose_;
    bool is_settled_ = false;
    std::size_t indent_ = 0;  // the empty columns to the left of the table
    std::vector<HeldRow> header_;
    std::vector<HeldRow> held_;
    std::size_t held_bytes_ = 0;
};

inline std::vector<std::string_view> views_of(const HeldRow& row) {
    return {row.begin(), row.end()};
}

}  // namespace sanquan::inspect
