// Finds what makes a configuration file invalid although it looks right in an editor. Stateless; any thread.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace sanquan {

struct InvisibleCause {
    std::size_t line = 0;  // counted from 1
    std::string
        sentence;  // the cause and its remedy; it quotes nothing of the file, which may hold secrets
};

// A wrong encoding or wrong line ends anywhere in `text`, or else a deceptive character on the `line` that a parser refused.
// Characters in quotes and after a # are the author's own text, so only control characters count there.
std::optional<InvisibleCause> find_invisible_cause(std::string_view text, std::size_t line);

}  // namespace sanquan
