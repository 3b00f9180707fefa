// Where a table's headings stand, and how its lines are split. Any thread.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace sanquan::inspect {

inline constexpr std::string_view kDelimiters = ",;|\t";

// Blank lines do not count.
struct TopRows {
    std::size_t titles = 0;
    std::size_t headings = 0;
    bool operator==(const TopRows&) const = default;
};

// What is absent is guessed.
struct Dialect {
    std::optional<TopRows> top = {};
    std::optional<char> delimiter = {};
    std::optional<bool> has_quoting = {};
    bool operator==(const Dialect&) const = default;
};

// Both judge the beginning of a text. `likeliest` is the mark that splits it most evenly.
char guess_delimiter(std::string_view text, char likeliest);
bool guess_quoting(std::string_view text, char delimiter);

// Whether the text is SQL, whose lines are not its rows.
bool is_sql_dump(std::string_view text);

}  // namespace sanquan::inspect
