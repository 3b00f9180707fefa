// Splits CSV (RFC 4180) into rows, for the importers and for inspections. The text may arrive in pieces.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::imports {

enum class CsvStep : std::uint8_t { kDone, kNeedsMore, kOpenQuote, kTooWide };

class CsvRows {
  public:
    CsvRows(char separator, std::size_t cells_max) : separator_(separator), cells_max_(cells_max) {}

    // Takes one row off `text`, or leaves it unchanged. `is_whole` says that no more text follows.
    CsvStep take(std::string_view& text, bool is_whole, bool heeds_quotes = true);

    // They point into the text or into this object, until the next row is taken.
    std::span<std::string_view> cells() { return cells_; }

  private:
    [[nodiscard]] std::string_view take_bare(std::string_view& text) const;
    CsvStep take_quoted(std::string_view& text, bool is_whole);

    char separator_;
    std::size_t cells_max_;
    std::vector<std::string_view> cells_;
    std::string unquoted_;
};

}  // namespace sanquan::imports
