#include "client/import/sheets/heading_parts.h"

#include <algorithm>
#include <map>

#include "client/import/sheets/cell_values.h"
#include "ledger/display/word_tables.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kHanBytes = 3;
constexpr std::size_t kPartBytesMax = 4 * kHanBytes;
// BOUND: a longer cell is a sentence, not a heading.
constexpr std::size_t kHeadingBytesMax = 120;

bool is_capital(char c) { return c >= 'A' && c <= 'Z'; }
bool is_small_letter(char c) { return c >= 'a' && c <= 'z'; }

std::size_t character_bytes(char lead) {
    const auto byte = static_cast<unsigned char>(lead);
    if (byte < 0xE0) {
        return byte < 0xC0 ? 1 : 2;
    }
    return byte < 0xF0 ? 3 : 4;
}

std::string_view part_spelled(std::string_view word) {
    static const auto kParts = [] {
        std::map<std::string_view, std::string_view> parts;
        for (const WordRow& row : word_rows("heading_parts")) {
            for (const std::string_view spelling : listed_words(row[1])) {
                parts.emplace(spelling, row[0]);
            }
        }
        return parts;
    }();
    const auto found = kParts.find(word);
    return found == kParts.end() ? std::string_view() : found->second;
}

// An English word is a run of letters. Chinese has no blanks, so the longest known word is taken.
std::string_view first_heading_word(std::string_view text) {
    if (is_small_letter(text.front())) {
        return text.substr(0, text.find_first_not_of("abcdefghijklmnopqrstuvwxyz"));
    }
    for (std::size_t bytes = kPartBytesMax; bytes > kHanBytes; bytes -= kHanBytes) {
        if (!part_spelled(text.substr(0, bytes)).empty()) {
            return text.substr(0, bytes);
        }
    }
    return text.substr(0, character_bytes(text.front()));
}

// "updateTime" has two words.
std::string with_words_apart(std::string_view heading) {
    std::string apart;
    for (const char c : heading) {
        if (is_capital(c) && !apart.empty() && is_small_letter(apart.back())) {
            apart += ' ';
        }
        apart += c;
    }
    return apart;
}

HeadingPattern read_heading_pattern(std::string_view text) {
    HeadingPattern pattern;
    pattern.only_suggests = text.starts_with('?');
    for (const std::string_view part :
         listed_words(text.substr(pattern.only_suggests ? 1 : 0), '+')) {
        if (part == "*") {
            pattern.needs_values = true;
        } else if (part == "data") {
            pattern.wanted.names_data = true;
        } else {
            pattern.wanted.parts.insert(part);
        }
    }
    return pattern;
}

}  // namespace

std::vector<std::string_view> listed_words(std::string_view cell, char separator) {
    std::vector<std::string_view> words;
    while (!cell.empty()) {
        words.push_back(cell.substr(0, cell.find(separator)));
        cell.remove_prefix(std::min(cell.size(), words.back().size() + 1));
    }
    return words;
}

std::string simplified_cell(std::string_view text) {
    static const WordList kSimplified("traditional");
    const std::string plain = plain_cell(text);
    std::string simple;
    for (std::string_view rest = plain; !rest.empty();) {
        const std::string_view one = rest.substr(0, character_bytes(rest.front()));
        const std::string_view other = one.size() == kHanBytes ? kSimplified.find(one) : "";
        if (is_capital(one.front())) {
            simple += static_cast<char>(one.front() - 'A' + 'a');
        } else {
            simple += other.empty() ? one : other;
        }
        rest.remove_prefix(one.size());
    }
    return simple;
}

std::string heading_words(std::string_view heading) {
    return simplified_cell(with_words_apart(heading));
}

HeadingParts parts_of(std::string_view heading) {
    if (heading.size() > kHeadingBytesMax) {
        return {{}, false, true, true};
    }
    HeadingParts found;
    const std::string text = heading_words(heading);
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view word = first_heading_word(rest);
        rest.remove_prefix(word.size());
        if (word.size() == 1 && std::string_view(" _-*:.#/()[]?").find(word) != std::string::npos) {
            continue;
        }
        const std::string_view part = part_spelled(word);
        found.ends_unknown = part.empty();
        found.has_unknown |= part.empty();
        found.names_data |= part == "data";
        if (!part.empty() && part != "data" && part != "filler") {
            found.parts.insert(part);
        }
    }
    return found;
}

std::string own_heading(std::string_view joined) {
    static const std::set<std::string_view> kVague{"name",    "code",   "kind",  "date",
                                                   "publish", "update", "status"};
    const std::size_t slash = joined.rfind('/');
    if (slash == std::string_view::npos || joined.size() > 3 * kHeadingBytesMax) {
        return std::string(joined);
    }
    const auto last = parts_of(joined.substr(slash + 1)).parts;
    if (last.empty()) {
        return std::string(joined);  // a unit, which counts as a note
    }
    const std::string group = own_heading(joined.substr(0, slash));
    const bool needs_group =
        last.size() == 1 && kVague.contains(*last.begin()) && !parts_of(group).parts.empty();
    return (needs_group ? group + " " : "").append(joined.substr(slash + 1));
}

bool HeadingPattern::fits(const HeadingParts& heading) const {
    if (wanted.parts.empty()) {
        return needs_values ||
               (heading.parts.empty() && heading.names_data && !heading.has_unknown);
    }
    return heading.parts == wanted.parts && !heading.ends_unknown &&
           (heading.names_data || !wanted.names_data);
}

const FieldPatterns& patterns_of(std::string_view field) {
    static const FieldPatterns kNone;
    static const auto kFields = [] {
        std::map<std::string_view, FieldPatterns> fields;
        for (const WordRow& row : word_rows("heading_patterns")) {
            fields[row[0]].value_kind = row[1];
            for (const std::string_view pattern : listed_words(row[2])) {
                fields[row[0]].patterns.push_back(read_heading_pattern(pattern));
            }
        }
        return fields;
    }();
    const auto found = kFields.find(field);
    return found == kFields.end() ? kNone : found->second;
}

}  // namespace sanquan::imports
