// Splits text into the terms of the search index. Chinese has no blanks, so its terms are overlapping pairs of
// characters, which needs no dictionary. Pure; all text must be valid UTF-8.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::node {

// The terms of a dataset's text. Each ends with a NUL.
std::vector<std::string> terms_of(std::string_view text);

// What a question asks for. In the masks, bit i stands for prefixes[i].
struct SearchWords {
    // Beginnings of terms. One that ends with a NUL matches only a whole term.
    std::vector<std::string> prefixes;
    std::vector<std::uint64_t> needs;  // a text matches if it has a prefix of each
    std::uint64_t as_typed = 0;        // a text that has all of these ranks higher
};

// Chinese words are typed without blanks even if they stand apart in the text, so each character needs only one of its
// two pairs: 丽江茶园 finds 丽江市茶园. Nothing if the question has more than 64 terms.
std::optional<SearchWords> words_of_question(std::string_view question);

}  // namespace sanquan::node
