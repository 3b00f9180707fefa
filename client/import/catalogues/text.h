// Published text, made fit for the ledger without changing a word. All text is UTF-8.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::imports::forms {

constexpr std::size_t kNowhere = std::string_view::npos;
constexpr std::string_view kBrokenCharacter = "\xEF\xBF\xBD";
constexpr std::string_view kBlanks = " \t\r\n";

using Words = std::initializer_list<std::string_view>;

enum class TextKind : std::uint8_t {
    kName,   // one line
    kWords,  // one line that keeps the joiners of Persian, Hindi and emoji
    kProse,  // also keeps line breaks and indentation
};

// Spaces of every kind become a blank, invisible characters go, and a broken character becomes "?".
std::string tidy(std::string_view text, TextKind kind);

std::string_view trim(std::string_view text);
std::string lower_case(std::string_view text);
// A key to compare by: lower case and half width, without ASCII blanks and punctuation.
std::string fold(std::string_view text);
// Unicode NFC.
std::string composed(const std::string& text);
// The trimmed pieces that are not empty.
std::vector<std::string> split(std::string_view text, Words separators);
bool is_among(std::string_view word, Words words);
// What follows the last slash, hash or colon of an address.
std::string_view last_segment(std::string_view address);
// As many bytes as the one at `at` announces.
std::string_view character_at(std::string_view text, std::size_t at);

// Han characters carry the text. Where Chinese `is_expected`, one is enough.
bool is_chinese(const std::string& text, bool is_expected);

}  // namespace sanquan::imports::forms
