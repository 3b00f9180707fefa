#include "client/import/sheets/encoding.h"

#include <algorithm>
#include <cstddef>

#include "ledger/display/csv_writer.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kFirstLineBytesMax = 4'096;

// In UTF-16 every separator has a zero byte. A stray NUL before a line break must not pass for that.
bool has_zero_separators(std::string_view bytes) {
    const std::string_view start = bytes.substr(0, kFirstLineBytesMax);
    const auto is_separator = [](char c) { return c == ',' || c == ';' || c == '\t' || c == '\n'; };
    return 2 * std::ranges::count(start, '\0') > std::ranges::count_if(start, is_separator);
}

// Windows-1252 fits any bytes, but its accents and signs seldom stand in pairs.
bool is_western(std::string_view bytes) {
    std::size_t alone = 0;
    std::size_t paired = 0;
    std::size_t run = 0;
    for (const char c : std::string(bytes) + ' ') {
        if (static_cast<unsigned char>(c) >= 0x80) {
            ++run;
        } else {
            (run == 1 ? alone : paired) += run;
            run = 0;
        }
    }
    return alone > paired;
}

}  // namespace

std::string marked_encoding(std::string_view bytes) {
    if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF")) {
        return "UTF-16";
    }
    if (bytes.size() >= 4 && (bytes[0] == 0) != (bytes[1] == 0)) {
        return bytes[0] == 0 ? "UTF-16BE" : "UTF-16LE";
    }
    // A text that begins in Chinese has its first zero byte later, at the latest in a line break.
    for (std::size_t at = 0; at + 1 < std::min(bytes.size(), kFirstLineBytesMax); at += 2) {
        if (bytes[at] + bytes[at + 1] == '\n' && (bytes[at] == 0 || bytes[at + 1] == 0) &&
            has_zero_separators(bytes)) {
            return bytes[at] == 0 ? "UTF-16BE" : "UTF-16LE";
        }
    }
    return bytes.starts_with(kCsvByteOrderMark) ? "UTF-8" : "";
}

// Each Chinese encoding keeps its everyday characters in one block, while Western accents stand among ASCII letters.
std::string guess_encoding(std::string_view bytes) {
    std::size_t pairs = 0;
    std::size_t high = 0;
    std::size_t simplified = 0;
    std::size_t traditional = 0;
    for (std::size_t at = 0; at < bytes.size(); ++at) {
        if (const unsigned lead = static_cast<unsigned char>(bytes[at]); lead >= 0x80) {
            const unsigned trail =
                at + 1 < bytes.size() ? static_cast<unsigned char>(bytes[at + 1]) : 0U;
            ++at;
            ++pairs;
            high += trail >= 0x80 ? 1 : 0;
            simplified += lead >= 0xB0 && lead <= 0xD7 && trail >= 0xA1 ? 1 : 0;
            traditional += lead >= 0xA4 && lead <= 0xC6 && trail >= 0x40 ? 1 : 0;
        }
    }
    if (4 * high < pairs || 4 * std::max(simplified, traditional) < pairs) {
        return "Windows-1252";
    }
    return traditional > simplified ? "Big5" : "GB18030";
}

std::string guess_table_encoding(std::string_view bytes) {
    const std::string guess = guess_encoding(bytes);
    return guess == "Windows-1252" && !is_western(bytes) ? "GB18030" : guess;
}

}  // namespace sanquan::imports
