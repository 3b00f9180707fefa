#include "node/index/search_words.h"

#include <bit>
#include <cstddef>
#include <set>
#include <utility>

namespace sanquan::node {
namespace {

constexpr std::size_t kWordLettersMax = 64;
constexpr std::size_t kPrefixLettersMin = 4;

// Removes the first character from `text`.
char32_t take_character(std::string_view& text) {
    const auto lead = static_cast<unsigned char>(text.front());
    const int ones = std::countl_one(lead);
    char32_t character = lead & (0x7fU >> ones);
    text.remove_prefix(1);
    for (int i = 1; i < ones && !text.empty(); ++i) {
        character = character << 6U | (static_cast<unsigned char>(text.front()) & 0x3fU);
        text.remove_prefix(1);
    }
    return character;
}

bool is_between(char32_t c, char32_t first, char32_t last) { return first <= c && c <= last; }

// Combining accents, soft hyphens, joiners and variation selectors neither count nor end a word.
bool is_ignored_mark(char32_t c) {
    return c == 0xad || is_between(c, 0x300, 0x36f) || is_between(c, 0x200c, 0x200d) ||
           is_between(c, 0xfe00, 0xfe0f);
}

// Thai, kana, ideographs and hangul.
bool is_unspaced(char32_t c) {
    return c >= 0xe00 &&
           (c <= 0xe7f || is_between(c, 0x3040, 0xfaff) || is_between(c, 0x20000, 0x3ffff));
}

// Lower case, normal width and no Western accent; a blank for punctuation and symbols.
char32_t folded(char32_t c) {
    constexpr std::u32string_view kLatin1 =
        U"aaaaaaæceeeeiiiiðnooooo ouuuuyþßaaaaaaæceeeeiiiiðnooooo ouuuuyþy";
    if (is_between(c, 0xff01, 0xff5e)) {
        c -= 0xfee0;
    }
    if (is_between(c, U'a', U'z') || is_between(c, U'0', U'9')) {
        return c;
    }
    if (is_between(c, U'A', U'Z') || is_between(c, U'Α', U'Ω') || is_between(c, U'А', U'Я')) {
        return c + 0x20;
    }
    if (is_between(c, 0xc0, 0xff)) {
        return kLatin1[c - 0xc0];
    }
    return is_between(c, 0x100, 0x1fff) || is_unspaced(c) ? c : U' ';
}

// The words of a text. A run of characters that are written without blanks counts as one.
std::vector<std::u32string> runs_of(std::string_view text) {
    std::vector<std::u32string> runs;
    for (char32_t last = U' '; !text.empty();) {
        const char32_t written = take_character(text);
        if (is_ignored_mark(written)) {
            continue;
        }
        const char32_t c = folded(written);
        if (c != U' ') {
            if (last == U' ' || is_unspaced(c) != is_unspaced(last)) {
                runs.emplace_back();
            }
            runs.back().push_back(c);
        }
        last = c;
    }
    return runs;
}

// Each character becomes a varint, so no byte is NUL and a word's beginning stays a prefix.
std::string term_bytes(std::u32string_view word) {
    std::string bytes;
    for (char32_t c : word.substr(0, kWordLettersMax)) {
        for (; c >= 0x80; c >>= 7U) {
            bytes.push_back(static_cast<char>(c | 0x80U));
        }
        bytes.push_back(static_cast<char>(c));
    }
    return bytes;
}

// "cities" and "city" are one term, as are "trees" and "tree".
std::u32string singular(std::u32string word) {
    if (word.size() > 4 && word.ends_with(U"ies")) {
        word.resize(word.size() - 2);
        word.back() = U'y';
    } else if (word.size() > 3 && word.ends_with(U's') && !word.ends_with(U"ss")) {
        word.pop_back();
    }
    return word;
}

}  // namespace

std::vector<std::string> terms_of(std::string_view text) {
    std::vector<std::string> terms;
    for (std::u32string& run : runs_of(text)) {
        if (!is_unspaced(run.front())) {
            terms.push_back(term_bytes(singular(std::move(run))) + '\0');
            continue;
        }
        // The last character stands alone, so that every character begins a term.
        for (std::size_t i = 0; i < run.size(); ++i) {
            terms.push_back(term_bytes(run.substr(i, 2)) + '\0');
        }
    }
    return terms;
}

std::vector<std::string> prefixes_of(std::string_view question) {
    std::set<std::string> prefixes;
    for (const std::u32string& run : runs_of(question)) {
        if (is_unspaced(run.front())) {
            for (std::size_t i = 0; i == 0 || i + 1 < run.size(); ++i) {
                prefixes.insert(term_bytes(run.substr(i, 2)));
            }
            continue;
        }
        const std::u32string word = singular(run);
        const bool is_whole = word.size() < kPrefixLettersMin || word.back() <= U'9';
        prefixes.insert(is_whole ? term_bytes(word) + '\0' : term_bytes(word));
    }
    return {prefixes.begin(), prefixes.end()};
}

}  // namespace sanquan::node
