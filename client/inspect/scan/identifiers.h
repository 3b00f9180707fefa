// Finds people's identifiers in the cells of one column. One thread for each tally.
//
// A valid ID number always counts. Other numbers pass their checks by chance, a tenth of them that of a card, so they count where a word
// names them or enough of their like pass too. A word for money or orders only raises how many are enough.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "client/inspect/scan/cell_type.h"

namespace sanquan::inspect {

class IdentifierTally {
  public:
    void add(std::string_view cell, CellType type);
    // Joins the cells, because a word such as 电话 or 合计 often has one of its own.
    void add_line(std::span<const std::string_view> cells);
    // ID numbers, mobile numbers, bank cards and e-mail addresses.
    [[nodiscard]] std::array<std::uint64_t, 4> counts(std::string_view heading) const;

  private:
    struct Hits {
        std::uint64_t passed = 0;
        std::uint64_t strong = 0;  // of those that passed
        std::uint64_t sure =
            0;  // of those that passed: valid ID numbers, and those that their cell names
        std::uint64_t in_text = 0;  // of the others that passed
        std::uint64_t failed = 0;   // of the right length
        // These look like amounts or parts of codes, and are in none of the counts above.
        std::uint64_t doubtful_passed = 0;
        std::uint64_t doubtful_failed = 0;
    };
    // What surrounds a number.
    struct Setting {
        std::string_view words;  // before it
        bool is_dialled = false;
        bool is_doubtful = false;
        bool is_in_text = false;
    };

    bool add_text(std::string_view text, CellType type);
    // The end of the identifier that starts there, or 0.
    std::size_t add_number(std::string_view text, std::size_t start, CellType type);
    bool add_digits(std::string_view digits, const Setting& setting);
    void add_failure(std::string_view digits, std::uint64_t Hits::* count);

    std::array<Hits, 3> hits_{};
    std::uint64_t emails_ = 0;
    std::uint64_t quantities_ = 0;  // cells that are some other number
};

// Whether a text that stands alone holds one.
bool holds_identifier(std::string_view text);

}  // namespace sanquan::inspect
