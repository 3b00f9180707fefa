// Rewrites the rarer ways of typing numbers and dates. It copies the text, so callers try the cell as it is first. Any thread.
#pragma once

#include <string>
#include <string_view>

namespace sanquan::inspect {

// Chinese keyboards give full-width digits and signs, and pasted text has other spaces and dashes.
std::string with_narrow_forms(std::string_view text);
// Also turns 1.003,5 and 1 003,5 into 1003.5, and 13 Jan 2026 and January 13, 2026 into 2026-1-13.
std::string plain_form(std::string_view cell);

}  // namespace sanquan::inspect
