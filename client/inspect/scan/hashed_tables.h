// A file's tables with a hash in place of each cell, for a comparison. Any thread.
// SECURITY: whoever has these hashes can guess the values, so they never leave the memory.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/inspect/rows/row_source.h"

namespace sanquan::inspect {

struct HashedColumn {
    std::string name;
    std::vector<std::uint32_t> cells;  // 0 is a missing value
    bool is_line_number = false;
};

struct HashedTable {
    std::size_t rows = 0;
    std::vector<HashedColumn> columns;
};

class HashedTables final : public RowSink {
  public:
    // BOUND: 200 MB of hashes by default.
    explicit HashedTables(std::size_t cells_max = 50'000'000) : cells_left_(cells_max) {}

    void begin_table(const std::string& /*name*/) override { tables_.emplace_back(); }
    void add_column(const std::string& name) override;
    void add_row(Cells cells) override;
    void add_margin(Cells /*cells*/) override {}
    void end_table() override;
    void skip_file(const std::string& /*name*/, const Error& /*reason*/) override {
        is_partial_ = true;
    }

    [[nodiscard]] const std::vector<HashedTable>& tables() const { return tables_; }
    [[nodiscard]] bool is_partial() const { return is_partial_; }

  private:
    bool take_room(std::size_t cells);

    std::vector<HashedTable> tables_;
    std::size_t cells_left_;
    bool is_partial_ = false;
};

}  // namespace sanquan::inspect
