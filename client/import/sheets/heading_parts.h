// Takes a heading apart into the words of heading_parts.tsv, and compares them with the patterns of heading_patterns.tsv.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::imports {

// As plain_cell, with ASCII letters in lower case and the characters of traditional.tsv simplified.
std::string simplified_cell(std::string_view text);

// As simplified_cell, with the words of "updateTime" apart.
std::string heading_words(std::string_view heading);

struct HeadingParts {
    std::set<std::string_view> parts;  // without fillers
    bool names_data = false;           // as "dataset" and 资源 do
    bool has_unknown = false;
    bool ends_unknown = false;  // the last word says what a heading is about
};

HeadingParts parts_of(std::string_view heading);

// What counts of a heading that several rows make: 开放类型 of 开放属性/开放类型, but all of 卖方/名称.
std::string own_heading(std::string_view joined);

struct HeadingPattern {
    HeadingParts wanted;
    bool needs_values = false;
    bool only_suggests = false;

    // Whether the heading has these parts and no others. It may have unknown words before them.
    [[nodiscard]] bool fits(const HeadingParts& heading) const;
};

struct FieldPatterns {
    std::string_view value_kind;
    std::vector<HeadingPattern> patterns;  // the earlier one wins
};

// Empty for a field that is never guessed.
const FieldPatterns& patterns_of(std::string_view field);

// The words of a table's cell, which stand between `separator`.
std::vector<std::string_view> listed_words(std::string_view cell, char separator = ' ');

}  // namespace sanquan::imports
