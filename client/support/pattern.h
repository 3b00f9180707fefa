// A regular expression in the ECMAScript grammar, matched byte by byte. Any thread may use a Pattern.
//
// <regex> adds seconds to every unit that uses it, so only pattern.cc includes it. The matcher recurses for each byte, so
// callers must bound their text. Expressions come from our own code, never from a user.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace sanquan::inline support {

struct PatternGroup {
    std::string text;  // empty if the group took no part in the match
    std::size_t offset = 0;
};

// The whole match, followed by each group in brackets.
using PatternMatch = std::vector<PatternGroup>;

class Pattern {
  public:
    explicit Pattern(const std::string& expression);

    // Matches all of `text`.
    [[nodiscard]] std::optional<PatternMatch> match(const std::string& text) const;
    // The first match inside `text`.
    [[nodiscard]] std::optional<PatternMatch> find(const std::string& text) const;
    [[nodiscard]] std::vector<PatternMatch> find_all(const std::string& text) const;
    // If all of `text` matches, returns `format` with the groups in place of $1, $2 and so on.
    [[nodiscard]] std::optional<std::string> rewrite(const std::string& text,
                                                     const char* format) const;

  private:
    struct Compiled;
    std::shared_ptr<const Compiled> compiled_;
};

}  // namespace sanquan::inline support
