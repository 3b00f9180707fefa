// Sums of yuan as people type them, with a sign or a word in place of the currency's code.
#pragma once

#include <string>

namespace sanquan::inline support {

// "300.00:CNY" for 300元, ¥300 or 0.03万元. Nothing is rounded, and any other text stays as it is.
std::string with_currency_code(const std::string& typed);

}  // namespace sanquan::inline support
