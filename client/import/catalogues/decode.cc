#include "client/import/catalogues/decode.h"

#include <iconv.h>
#include <unicode/unistr.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <utility>

#include "client/import/catalogues/text.h"
#include "client/import/sheets/encoding.h"
#include "ledger/base/text.h"
#include "ledger/display/csv_writer.h"

namespace sanquan::imports::forms {
namespace {

unsigned byte_at(std::string_view bytes, std::size_t at) {
    return at < bytes.size() ? static_cast<unsigned char>(bytes[at]) : 0U;
}

std::optional<std::string> convert(std::string bytes, const std::string& encoding) {
    iconv_t converter = iconv_open("UTF-8", encoding.c_str());
    if (reinterpret_cast<std::intptr_t>(converter) == -1) {
        return std::nullopt;
    }
    const std::size_t unit = fold(encoding).starts_with("utf16") ? 2 : 1;
    std::string text;
    std::array<char, 4'096> piece{};
    char* in = bytes.data();
    for (std::size_t left = bytes.size(); left > 0;) {
        char* out = piece.data();
        std::size_t room = piece.size();
        const bool is_broken =
            iconv(converter, &in, &left, &out, &room) == SIZE_MAX && errno != E2BIG;
        text.append(piece.data(), piece.size() - room);
        if (is_broken) {
            text += kBrokenCharacter;
            in += std::min(unit, left);
            left -= std::min(unit, left);
        }
    }
    iconv_close(converter);
    return text;
}

std::string declared_encoding(std::string_view bytes) {
    const std::string_view head = bytes.substr(0, bytes.starts_with("<?xml") ? bytes.find('>') : 0);
    const std::size_t open = head.find_first_of("\"'", head.find("encoding"));
    return open == kNowhere
               ? ""
               : std::string(head.substr(open + 1, head.find(head[open], open + 1) - open - 1));
}

bool is_mostly_utf8(std::string_view bytes) {
    std::size_t whole = 0;
    std::size_t stray = 0;
    for (std::size_t at = 0; at < bytes.size(); ++at) {
        if (byte_at(bytes, at) >= 0x80) {
            const std::string_view one = character_at(bytes, at);
            const bool is_whole = check_utf8(one).has_value();
            ++(is_whole ? whole : stray);
            at += is_whole ? one.size() - 1 : 0;
        }
    }
    return whole >= stray;
}

// A lone byte between ASCII characters was pasted from Windows-1252. Other strays are the remains of a character.
DecodedText mend_utf8(std::string_view bytes) {
    DecodedText decoded;
    for (std::size_t at = 0; at < bytes.size(); ++at) {
        if (const std::string_view one = character_at(bytes, at); check_utf8(one)) {
            decoded.text += one;
            at += one.size() - 1;
        } else {
            const bool is_alone =
                (at == 0 || byte_at(bytes, at - 1) < 0x80) && byte_at(bytes, at + 1) < 0x80;
            decoded.text += is_alone ? windows_character(bytes[at]) : std::string(kBrokenCharacter);
            ++decoded.mended;
        }
    }
    return decoded;
}

}  // namespace

void append_utf8(std::string& text, char32_t point) {
    icu::UnicodeString(static_cast<UChar32>(point)).toUTF8String(text);
}

std::string windows_character(char byte) {
    return convert(std::string(1, byte), "Windows-1252").value_or(std::string(kBrokenCharacter));
}

std::optional<DecodedText> decode_text(std::string bytes, std::string encoding) {
    DecodedText decoded;
    const bool is_utf8 = check_utf8(bytes).has_value();
    if (encoding.empty()) {
        encoding = marked_encoding(bytes);
    }
    if (encoding.empty()) {
        encoding = is_utf8 || is_mostly_utf8(bytes) ? "UTF-8" : declared_encoding(bytes);
    }
    if (encoding.empty()) {
        encoding = decoded.guessed = guess_encoding(bytes);
    }
    if (fold(encoding) != "utf8") {
        auto text = convert(std::move(bytes), encoding);
        if (!text) {
            return std::nullopt;
        }
        decoded.text = std::move(*text);
    } else if (is_utf8) {
        decoded.text = std::move(bytes);
    } else {
        decoded = mend_utf8(bytes);
    }
    if (decoded.text.starts_with(kCsvByteOrderMark)) {
        decoded.text.erase(0, kCsvByteOrderMark.size());
    }
    return decoded;
}

}  // namespace sanquan::imports::forms
