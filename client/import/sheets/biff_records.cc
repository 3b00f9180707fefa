#include "client/import/sheets/biff_records.h"

#include <unicode/unistr.h>

#include "ledger/base/text.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kBiffHeadBytes = 4;
constexpr std::string_view kContinueType{"\x3C\x00", 2};
// The flags of a text (2.5.293).
constexpr unsigned kWideText = 1;
constexpr unsigned kPhoneticText = 4;
constexpr unsigned kFormattedText = 8;

std::uint16_t biff_word(std::string_view bytes, std::size_t at) {
    return static_cast<std::uint16_t>(static_cast<unsigned char>(bytes[at]) +
                                      (256U * static_cast<unsigned char>(bytes[at + 1])));
}

}  // namespace

std::optional<std::uint16_t> BiffRecords::next() {
    const std::string_view rest = stream_.substr(next_offset_);
    if (is_damaged_ || rest.size() < kBiffHeadBytes ||
        rest.size() - kBiffHeadBytes < biff_word(rest, 2)) {
        return std::nullopt;
    }
    part_ = rest.substr(kBiffHeadBytes, biff_word(rest, 2));
    offset_ = next_offset_;
    next_offset_ += kBiffHeadBytes + part_.size();
    return biff_word(rest, 0);
}

bool BiffRecords::has_more() {
    while (part_.empty()) {
        if (!stream_.substr(next_offset_).starts_with(kContinueType) || !next()) {
            return false;
        }
    }
    return true;
}

std::uint64_t BiffRecords::number(std::size_t bytes) {
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < bytes; ++i) {
        if (!has_more()) {
            is_damaged_ = true;
            return 0;
        }
        value |= std::uint64_t{static_cast<unsigned char>(part_.front())} << (8 * i);
        part_.remove_prefix(1);
    }
    return value;
}

void BiffRecords::skip(std::size_t bytes) {
    for (; bytes > 0 && !is_damaged_; --bytes) {
        number(1);
    }
}

std::string BiffRecords::coded_text(std::size_t length, unsigned code_page) {
    std::string bytes;
    while (bytes.size() < length && !is_damaged_) {
        bytes += static_cast<char>(number(1));
    }
    if (check_utf8(bytes) && code_page == 0) {
        return bytes;
    }
    const std::string name = code_page == 0 ? "GB18030" : "windows-" + std::to_string(code_page);
    const icu::UnicodeString units(bytes.data(), static_cast<std::int32_t>(bytes.size()),
                                   name.c_str());
    is_damaged_ = is_damaged_ || (units.length() == 0 && length > 0);
    std::string decoded;
    return units.toUTF8String(decoded);
}

std::string BiffRecords::text(std::size_t length_bytes) {
    const std::size_t length = number(length_bytes);
    if (code_page_) {
        return coded_text(length, *code_page_);
    }
    std::uint64_t flags = length > 0 || has_more() ? number(1) : 0;
    std::size_t appendix_bytes = (flags & kFormattedText) != 0 ? 4 * number(2) : 0;
    appendix_bytes += (flags & kPhoneticText) != 0 ? number(4) : 0;
    icu::UnicodeString units;
    for (std::size_t i = 0; i < length && !is_damaged_; ++i) {
        if (part_.empty()) {
            flags = number(1);  // each continuation says anew how wide its characters are
        }
        units.append(static_cast<char16_t>(number((flags & kWideText) != 0 ? 2 : 1)));
    }
    skip(appendix_bytes);
    std::string decoded;
    return units.toUTF8String(decoded);
}

}  // namespace sanquan::imports
