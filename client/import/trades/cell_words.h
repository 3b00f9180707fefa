// Looks for words in the output of simplified_cell. Pure.
//
// A list separates its entries with bars. An English entry matches whole words only, and a Chinese one matches anywhere.
#pragma once

#include <string>
#include <string_view>

namespace sanquan::imports {

bool mentions(std::string_view text, std::string_view list);

bool is_one_of(std::string_view text, std::string_view list);

// The text with a space in place of each entry. Earlier entries go first.
std::string without_words(std::string text, std::string_view list);

// Whether the text has an English letter or any character outside ASCII.
bool has_letters(std::string_view text);

// Whether the heading is that of free remarks on a row.
bool is_remark_heading(std::string_view heading);

// Whether the heading is that of the price of one unit.
bool names_unit_price(std::string_view heading);

// Whether the text is empty, or says no, none or zero.
bool says_nothing(std::string_view text);

}  // namespace sanquan::imports
