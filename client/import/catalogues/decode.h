// Turns a file of any common encoding into well-formed UTF-8.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

namespace sanquan::imports::forms {

struct DecodedText {
    std::string text;        // without a byte order mark; an unreadable character is U+FFFD
    std::string guessed;     // the encoding, if only statistics speak for it
    std::size_t mended = 0;  // stray bytes in UTF-8
};

// An empty `encoding` is recognised. Returns nothing for an unknown one.
std::optional<DecodedText> decode_text(std::string bytes, std::string encoding);

void append_utf8(std::string& text, char32_t point);

// The character that Windows-1252 has for a byte.
std::string windows_character(char byte);

}  // namespace sanquan::imports::forms
