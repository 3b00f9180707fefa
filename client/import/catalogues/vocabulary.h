// The many spellings of one value. Each function takes a tidy line and returns the usual spelling, or "" for none.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "client/import/sheets/cell_values.h"

namespace sanquan::imports::forms {

// 2024, 2024-01 or 2024-01-31.
std::string usual_date(std::string_view text, DateOrder order);
// A repeating duration such as R/P1M. It is empty for "irregular" and its like, and nothing for unknown words.
std::optional<std::string> usual_period(std::string_view text);
// BCP 47.
std::string usual_language(std::string_view text);
std::string usual_media_type(std::string_view text);
std::string usual_licence(std::string_view text);
// The name of an AccessLevel.
std::string usual_access(std::string_view text);
// An address that a browser or download tool can open, never a script.
std::string usual_url(std::string_view text);

}  // namespace sanquan::imports::forms
