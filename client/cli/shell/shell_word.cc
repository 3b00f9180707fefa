#include "client/cli/shell/shell_word.h"

#include <fmt/core.h>

#include <algorithm>
#include <cctype>

namespace sanquan::cli {

std::string shell_word(std::string_view word) {
    const bool is_plain = std::ranges::all_of(word, [](unsigned char letter) {
        return std::isalnum(letter) != 0 ||
               std::string_view("-_.:/").find(static_cast<char>(letter)) != std::string_view::npos;
    });
    if (is_plain && !word.empty()) {
        return std::string(word);
    }
    std::string text = "'";
    for (const char letter : word) {
        text += letter == '\'' ? std::string("'\\''") : std::string(1, letter);
    }
    return text + "'";
}

std::string flag_with(std::string_view flag, std::string_view value) {
    // Without the equals sign, a value that begins with a dash would be read as a flag.
    return value.empty() ? std::string()
                         : fmt::format(" --{0}{1}{2}", flag, value.starts_with('-') ? '=' : ' ',
                                       shell_word(value));
}

}  // namespace sanquan::cli
