// Tells from first bytes or from a packed file's name what cannot be a table. Any thread.
#pragma once

#include <string_view>

namespace sanquan::inspect {

// Such a format may compress or encode its values, so a search of its bytes proves nothing.
bool is_binary_format(std::string_view start);
// Whether a decoded text is neither CSV nor JSON.
bool is_other_format(std::string_view text);
// A folder, or what a file manager or a printer driver leaves behind.
bool is_archive_litter(std::string_view name);
// Whether an .xls file has comments, text boxes, pivot caches or embedded objects.
bool has_xls_extras(std::string_view bytes);

}  // namespace sanquan::inspect
