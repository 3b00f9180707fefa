// Splits text into the terms of the search index. Chinese has no blanks, so its terms are overlapping pairs of
// characters, which needs no dictionary. Pure; all text must be valid UTF-8.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sanquan::node {

// The terms of a dataset's text. Each ends with a NUL.
std::vector<std::string> terms_of(std::string_view text);

// The distinct beginnings of terms that a question asks for. One that ends with a NUL matches only a whole term.
std::vector<std::string> prefixes_of(std::string_view question);

}  // namespace sanquan::node
