#include "client/import/catalogues/text.h"

#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/unistr.h>
#include <unicode/uscript.h>

#include <algorithm>

#include "client/import/sheets/cell_values.h"
#include "ledger/base/text.h"

namespace sanquan::imports::forms {
namespace {

bool is_ascii(std::string_view text) {
    return std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; });
}

// Of the ASCII words with single blanks that begin `text`. Most text is nothing else.
std::size_t plain_length(std::string_view text) {
    std::size_t length = 0;
    for (char previous = ' '; const char c : text) {
        if (c < ' ' || c > '~' || (c == ' ' && previous == ' ')) {
            break;
        }
        previous = c;
        ++length;
    }
    return length;
}

std::string_view tidy_character(std::string_view one, TextKind kind) {
    if (one == " " || check_name(one) || (kind == TextKind::kProse && check_free_text(one))) {
        return one;
    }
    const UChar32 point = icu::UnicodeString::fromUTF8(std::string(one)).char32At(0);
    if (u_isUWhiteSpace(point) != 0) {
        return kind == TextKind::kProse ? "\n" : " ";
    }
    if (point == 0xFFFD || u_charType(point) == U_PRIVATE_USE_CHAR) {
        return "?";
    }
    return kind == TextKind::kWords && check_free_text(one) ? one : "";
}

}  // namespace

std::string_view character_at(std::string_view text, std::size_t at) {
    const auto lead = static_cast<unsigned char>(text[at]);
    return text.substr(at, lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : lead >= 0xC0 ? 2 : 1);
}

std::string tidy(std::string_view text, TextKind kind) {
    std::string kept;
    kept.reserve(text.size());
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (const std::size_t length = plain_length(text.substr(at)); length > 0) {
            kept += text.substr(at, length);
            at += length - 1;
        } else if (text.substr(at, 2) == "\x1B[") {  // a terminal's colour code
            at = std::min(text.find_first_not_of("0123456789;", at + 2), text.size());
        } else if (text.substr(at, 2) != "\r\n") {
            const std::string_view one = character_at(text, at);
            const std::string_view fit = tidy_character(one, kind);
            if (fit != " " || kind == TextKind::kProse || !kept.ends_with(' ')) {
                kept += fit;
            }
            at += one.size() - 1;
        }
    }
    return std::string(trim(kept));
}

std::string_view trim(std::string_view text) {
    const std::size_t first = text.find_first_not_of(kBlanks);
    return first == kNowhere ? text.substr(text.size())
                             : text.substr(first, text.find_last_not_of(kBlanks) - first + 1);
}

std::string lower_case(std::string_view text) {
    std::string lower(text);
    for (char& c : lower) {
        c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    return lower;
}

std::string fold(std::string_view text) {
    std::string key = is_ascii(text) ? lower_case(text) : lower_case(plain_cell(text));
    std::erase_if(key, [](unsigned char c) {
        return c < 0x80 && (c < 'a' || c > 'z') && (c < '0' || c > '9');
    });
    return key;
}

std::string composed(const std::string& text) {
    UErrorCode status = U_ZERO_ERROR;
    const auto* normaliser = icu::Normalizer2::getNFCInstance(status);
    if (normaliser == nullptr || is_ascii(text)) {
        return text;
    }
    std::string result;
    return normaliser->normalize(icu::UnicodeString::fromUTF8(text), status).toUTF8String(result);
}

std::vector<std::string> split(std::string_view text, Words separators) {
    std::vector<std::string> pieces;
    for (std::size_t start = 0, at = 0; at <= text.size();) {
        const auto* found = std::ranges::find_if(
            separators, [&](std::string_view one) { return text.substr(at).starts_with(one); });
        if (found == separators.end() && at < text.size()) {
            ++at;
            continue;
        }
        if (const std::string_view piece = trim(text.substr(start, at - start)); !piece.empty()) {
            pieces.emplace_back(piece);
        }
        start = at += found == separators.end() ? 1 : found->size();
    }
    return pieces;
}

bool is_among(std::string_view word, Words words) {
    return std::ranges::find(words, word) != words.end();
}

std::string_view last_segment(std::string_view address) {
    return address.substr(address.find_last_of("/#:") + 1);
}

bool is_chinese(const std::string& text, bool is_expected) {
    if (is_ascii(text)) {
        return false;
    }
    const auto units = icu::UnicodeString::fromUTF8(text);
    std::size_t han = 0;
    std::size_t syllables = 0;  // Japanese and Korean use Han characters too
    std::size_t letters = 0;
    for (int at = 0; at < units.length(); at = units.moveIndex32(at, 1)) {
        UErrorCode status = U_ZERO_ERROR;
        const UScriptCode script = uscript_getScript(units.char32At(at), &status);
        if (script == USCRIPT_HAN) {
            ++han;
        } else if (script == USCRIPT_HIRAGANA || script == USCRIPT_KATAKANA ||
                   script == USCRIPT_HANGUL) {
            ++syllables;
        } else if (script != USCRIPT_COMMON) {
            ++letters;
        }
    }
    return is_expected ? han > 0 : han > 20 * syllables && 5 * han >= letters;
}

}  // namespace sanquan::imports::forms
