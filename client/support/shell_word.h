// For printed commands that the user may paste into a shell. Pure.
#pragma once

#include <string>
#include <string_view>

namespace sanquan::inline support {

// `word`, quoted if a shell would read it as anything else.
std::string shell_word(std::string_view word);

// " --flag VALUE"; empty without a value.
std::string flag_with(std::string_view flag, std::string_view value);

}  // namespace sanquan::inline support
