// For printed commands that the user may paste into a shell. Pure.
#pragma once

#include <string>
#include <string_view>

namespace sanquan {

// `word`, quoted if a shell would read it as anything else.
std::string quoted_for_shell(std::string_view word);

}  // namespace sanquan
