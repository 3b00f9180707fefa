// Makes the text of strangers safe to show. Any thread.
#pragma once

#include <string>
#include <string_view>

namespace sanquan::inline support {

// SECURITY: `text` for a terminal: control, bidirectional and zero-width characters as \u{…}, so that what others wrote
// on the ledger can neither move the cursor nor look like something else.
std::string visible(std::string_view text);

}  // namespace sanquan::inline support
