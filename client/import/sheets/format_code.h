// The code of a number format, such as #,##0.00;[Red]-0.00 (ECMA-376 part 1, 18.8.31).
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sanquan::imports {

// The part of a code between semicolons.
struct FormatSection {
    std::string comparison;  // ">=" of [>=100]
    double bound = 0;
    std::string prefix;  // all the literal text, if the section shows no value
    std::string suffix;
    std::vector<std::pair<std::size_t, std::string>> inserts;  // each after so many of the places
    std::size_t places = 0;                                    // before the point
    std::size_t digits_min = 0;
    std::optional<std::size_t> decimals = 0;  // nothing if it shows as many as there are
    int percent_signs = 0;
    bool shows_value = false;
    bool is_for_text = false;
    bool is_scaled = false;
    bool is_date = false;
    bool is_time = false;
    bool is_elapsed = false;  // [h], [m] or [s], which count on beyond a day
};

// At least one section, and at most four.
std::vector<FormatSection> parse_format_code(std::string_view code);

}  // namespace sanquan::imports
