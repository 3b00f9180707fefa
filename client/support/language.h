// The language of the sentences that people read. Any thread.
#pragma once

#include <fmt/core.h>

#include <string>

namespace sanquan::inline support {

struct Language {
    bool chinese = false;

    // The English or the Chinese text, as --lang says.
    [[nodiscard]] const char* say(const char* english, const char* chinese_text) const {
        return chinese ? chinese_text : english;
    }
    // A whole sentence in each language, so that each can put {0} and {1} where its grammar wants them.
    // The compiler checks both against the values.
    template <typename... Values>
        requires(sizeof...(Values) > 0)
    [[nodiscard]] std::string say(fmt::format_string<const Values&...> english,
                                  fmt::format_string<const Values&...> chinese_text,
                                  const Values&... values) const {
        return fmt::vformat(chinese ? chinese_text : english, fmt::make_format_args(values...));
    }
};

}  // namespace sanquan::inline support
