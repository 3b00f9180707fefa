#include "node/index/search_words.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <utility>

namespace sanquan::node {
namespace {

constexpr std::size_t kWordLettersMax = 64;
constexpr std::size_t kPrefixLettersMin = 4;
constexpr std::size_t kPrefixesMax = 64;  // the bits of a mask

// People add these to a question although the text may lack them.
constexpr auto kFillerWords =
    std::to_array<std::u32string_view>({U"省", U"市", U"州", U"县", U"区", U"年", U"的", U"和",
                                        U"与", U"及", U"数据", U"数据集", U"信息"});

// Pairs of characters that catalogues use for the same thing.
constexpr auto kSynonyms = std::to_array<std::u32string_view>(
    {U"降水 降雨", U"气象 天气", U"气温 温度", U"企业 公司", U"名单 名录", U"景区 景点",
     U"客流 人流", U"价格 行情", U"旅游 文旅"});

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

// The prefix's bit, or 0 if the masks have no room for it.
std::uint64_t bit_of_prefix(SearchWords& words, const std::string& prefix) {
    const auto index = static_cast<std::size_t>(std::ranges::find(words.prefixes, prefix) -
                                                words.prefixes.begin());
    if (index == words.prefixes.size()) {
        words.prefixes.push_back(prefix);
    }
    return index < kPrefixesMax ? std::uint64_t{1} << index : 0;
}

std::vector<std::string> prefixes_of_run(const std::u32string& run) {
    if (!is_unspaced(run.front())) {
        const std::u32string word = singular(run);
        const bool is_whole = word.size() < kPrefixLettersMin || word.back() <= U'9';
        return {is_whole ? term_bytes(word) + '\0' : term_bytes(word)};
    }
    std::vector<std::string> pairs;
    for (std::size_t i = 0; i == 0 || i + 1 < run.size(); ++i) {
        pairs.push_back(term_bytes(run.substr(i, 2)));
    }
    return pairs;
}

// Both ends of a run are covered by one pair, and every other character by two.
void add_needs_of_spelling(SearchWords& words, const std::u32string& run,
                           std::vector<std::uint64_t>& needs) {
    for (std::size_t i = 0; i + 1 < run.size(); ++i) {
        const std::uint64_t bit = bit_of_prefix(words, term_bytes(run.substr(i, 2)));
        needs[i] |= bit;
        needs[i + 1] |= bit;
    }
}

std::vector<std::uint64_t> needs_of_characters(SearchWords& words, const std::u32string& run) {
    std::vector<std::uint64_t> needs(run.size());
    add_needs_of_spelling(words, run, needs);
    for (const std::u32string_view both : kSynonyms) {
        for (const auto& [typed, other] :
             {std::pair{both.substr(0, 2), both.substr(3)}, {both.substr(3), both.substr(0, 2)}}) {
            if (const std::size_t at = run.find(typed); at != std::u32string::npos) {
                std::u32string respelled = run;
                std::ranges::copy(other, &respelled[at]);
                add_needs_of_spelling(words, respelled, needs);
            }
        }
    }
    std::vector<std::uint64_t> essential = needs;
    for (const std::u32string_view filler : kFillerWords) {
        for (auto at = run.find(filler); at != std::u32string::npos;
             at = run.find(filler, at + 1)) {
            std::fill_n(&essential[at], filler.size(), 0U);
        }
    }
    std::erase(essential, 0U);
    return essential.empty() ? needs : essential;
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

std::optional<SearchWords> words_of_question(std::string_view question) {
    SearchWords words;
    const std::vector<std::u32string> runs = runs_of(question);
    for (const std::u32string& run : runs) {
        for (const std::string& prefix : prefixes_of_run(run)) {
            words.as_typed |= bit_of_prefix(words, prefix);
        }
    }
    if (words.prefixes.size() > kPrefixesMax) {
        return std::nullopt;
    }
    for (const std::u32string& run : runs) {
        if (is_unspaced(run.front()) && run.size() > 1) {
            const std::vector<std::uint64_t> needs = needs_of_characters(words, run);
            words.needs.insert(words.needs.end(), needs.begin(), needs.end());
        } else {
            words.needs.push_back(bit_of_prefix(words, prefixes_of_run(run).front()));
        }
    }
    words.prefixes.resize(
        std::min(words.prefixes.size(), kPrefixesMax));  // only synonyms can be lost
    return words;
}

}  // namespace sanquan::node
