// Searches an answer for a number or a name. A plain search finds a few digits in some digest or time sooner or later.
#pragma once

#include <cctype>
#include <cstddef>
#include <string_view>

namespace sanquan::testing {

// Whether `word` occurs with no letter or digit beside it.
inline bool mentions(std::string_view text, std::string_view word) {
    const auto continues_at = [&](std::size_t at) {
        return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
    };
    for (auto at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
        if ((at == 0 || !continues_at(at - 1)) && !continues_at(at + word.size())) {
            return true;
        }
    }
    return false;
}

}  // namespace sanquan::testing
