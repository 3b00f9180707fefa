// Makes the text of strangers safe to show. Pure; any thread.
#pragma once

#include <string>
#include <string_view>

namespace sanquan {

// SECURITY: writes control, bidirectional and zero-width characters as \u{…}, so that no text looks like another.
std::string visible_text(std::string_view text);

}  // namespace sanquan
