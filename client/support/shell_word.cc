#include "client/support/shell_word.h"

#include <fmt/core.h>

#include "ledger/display/shell_quoting.h"

namespace sanquan::inline support {

std::string shell_word(std::string_view word) { return quoted_for_shell(word); }

std::string flag_with(std::string_view flag, std::string_view value) {
    // Without the equals sign, a value that begins with a dash would be read as a flag.
    return value.empty() ? std::string()
                         : fmt::format(" --{0}{1}{2}", flag, value.starts_with('-') ? '=' : ' ',
                                       shell_word(value));
}

}  // namespace sanquan::inline support
