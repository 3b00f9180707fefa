// Finds people's identifiers in the cells of one column. One thread for each tally.
//
// A tenth of all numbers pass a card's check, so a hit counts only where a word names it or most of its like pass too.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "client/inspect/scan/cell_type.h"
#include "client/inspect/scan/cue.h"

namespace sanquan::inspect {

class IdentifierTally {
  public:
    void add(std::string_view cell, CellType type);
    // ID numbers, mobile numbers, bank cards and e-mail addresses.
    [[nodiscard]] std::array<std::uint64_t, 4> counts(std::string_view heading) const;

  private:
    struct Hits {
        std::uint64_t passed = 0;
        std::uint64_t strong = 0;  // of those that passed
        std::uint64_t named = 0;   // of those that passed, by a word in the cell
        std::uint64_t failed = 0;  // of the right length
    };

    bool add_text(std::string_view text);
    // The end of the identifier that starts there, or 0.
    std::size_t add_number(std::string_view text, std::size_t start);
    bool add_digits(std::string_view digits, Cue cue, bool needs_cue);

    std::array<Hits, 3> hits_{};
    std::uint64_t emails_ = 0;
    std::uint64_t quantities_ = 0;  // cells that are some other number
};

// Whether a text that stands alone holds one.
bool holds_identifier(std::string_view text);

}  // namespace sanquan::inspect
