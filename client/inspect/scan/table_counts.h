// Counts the rows of one table as they stream past, in bounded memory. One thread for each object.
#pragma once

#include <cstdint>
#include <vector>

#include "client/inspect/rows/row_source.h"
#include "client/inspect/scan/cell_type.h"
#include "client/inspect/scan/identifiers.h"

namespace sanquan::inspect {

// The hash of a sequence, from that of its beginning and its next value.
constexpr std::uint64_t chain_hash(std::uint64_t hash, std::uint64_t value) {
    hash = (hash ^ value) * 0x9e3779b97f4a7c15U + 1;
    return hash ^ hash >> 32U;
}

// Exact while the different rows fit. Beyond that it follows a share of the hashes, and scales their count.
class RepeatCounter {
  public:
    // BOUND: 128 MiB by default.
    explicit RepeatCounter(std::size_t hashes_max = std::size_t{1} << 24U)
        : hashes_max_(hashes_max) {}

    void add(std::uint64_t hash);
    std::uint64_t count();
    [[nodiscard]] bool is_estimated() const { return weight_ > 1; }

  private:
    std::size_t hashes_max_;
    std::vector<std::uint64_t> hashes_;
    std::uint64_t weight_ = 1;  // a power of two; only its multiples are kept
    std::uint64_t repeats_ = 0;
};

struct ColumnCounts {
    CellType type = CellType::kAny;
    std::uint64_t filled = 0;
    IdentifierTally identifiers;
};

struct TableCounts {
    std::uint64_t rows = 0;
    std::vector<ColumnCounts> columns;
    RepeatCounter repeats;

    void add_row(Cells cells);
};

}  // namespace sanquan::inspect
