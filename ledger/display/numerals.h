// Writes numbers of any length for people, without rounding. Pure; any thread.
#pragma once

#include <string>
#include <string_view>
#include <utility>

namespace sanquan::numerals {

bool has_only_digits(std::string_view text);
std::string_view without_leading_zeros(std::string_view digits);
std::string with_thousands(std::string_view digits);

// The digits before and after the decimal point.
std::pair<std::string, std::string> split_at_point(std::string_view minor_units, unsigned exponent);

// "5,000.00" for "500000", which may have a sign. A text that is not a number is returned unchanged.
std::string decimal(std::string_view minor_units, unsigned exponent);

}  // namespace sanquan::numerals
