// How much of one file is in another. Columns are paired by their values, so that order and headings may differ. Any thread.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "client/inspect/scan/hashed_tables.h"

namespace sanquan::inspect {

struct Comparison {
    std::uint64_t their_rows = 0;
    std::uint64_t my_rows = 0;
    // Rows that the other file has too, in all paired columns. Both are 0 where chance explains the likeness.
    std::uint64_t their_shared_rows = 0;
    std::uint64_t my_shared_rows = 0;
    std::vector<std::pair<std::string, std::string>> columns;  // theirs and mine
    bool is_partial = false;                                   // a file was not read to its end
};

Comparison compare(const HashedTables& theirs, const HashedTables& mine);

}  // namespace sanquan::inspect
