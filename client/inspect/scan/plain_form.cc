#include "client/inspect/scan/plain_form.h"

#include <algorithm>
#include <array>

#include "client/inspect/scan/cell_type.h"

namespace sanquan::inspect {
namespace {

// Empty unless the text is such a number.
std::string without_group_marks(std::string_view text) {
    const std::size_t sign = text.starts_with('-') ? 1 : 0;
    std::size_t at = sign + digits_at(text, sign);
    const char mark = byte_at(text, at);
    if (at == sign || at > sign + 3 || (mark != '.' && mark != ' ' && mark != '\'')) {
        return "";
    }
    std::string plain(text.substr(0, at));
    for (; byte_at(text, at) == mark && digits_at(text, at + 1) == 3; at += 4) {
        plain += text.substr(at + 1, 3);
    }
    if (at == text.size()) {
        return plain;
    }
    const bool has_fraction = text[at] != mark && (text[at] == ',' || text[at] == '.') &&
                              at + 1 + digits_at(text, at + 1) == text.size();
    return has_fraction ? plain.append(".").append(text.substr(at + 1)) : "";
}

// Empty unless the text begins with such a date.
std::string without_month_name(std::string_view text) {
    constexpr std::array<std::string_view, 12> kMonths = {
        "january", "february", "march",     "april",   "may",      "june",
        "july",    "august",   "september", "october", "november", "december"};
    std::array<std::string_view, 3> words;
    for (std::string_view& word : words) {
        text.remove_prefix(std::min(text.find_first_not_of(" -,."), text.size()));
        word = text.substr(0, text.find_first_of(" -,."));
        text.remove_prefix(word.size());
    }
    if (digits_at(words[0], 0) == 0) {
        std::swap(words[0], words[1]);
    }
    const auto [day, name, year] = words;
    for (std::size_t i = 0; i < kMonths.size() && name.size() >= 3 && digits_at(year, 0) == 4;
         ++i) {
        if (std::ranges::equal(name, kMonths[i].substr(0, name.size()), {}, ascii_lower)) {
            return std::string(year)
                .append("-")
                .append(std::to_string(i + 1))
                .append("-")
                .append(day)
                .append(text);
        }
    }
    return "";
}

}  // namespace

std::string with_narrow_forms(std::string_view text) {
    std::string narrow;
    narrow.reserve(text.size());
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto bits = [&](std::size_t k) -> unsigned {
            return static_cast<unsigned char>(byte_at(text, i + k));
        };
        const unsigned point =
            bits(0) >> 4U == 0xe ? (bits(0) & 15U) << 12U | (bits(1) & 63U) << 6U | (bits(2) & 63U)
                                 : 0;
        if (point >= 0xff01 && point <= 0xff5e) {
            narrow += static_cast<char>(point - 0xfee0);
            i += 2;
        } else if (point == 0x3000 || (point >= 0x2010 && point <= 0x2015)) {
            narrow += point == 0x3000 ? ' ' : '-';
            i += 2;
        } else if (bits(0) == 0xc2 && bits(1) == 0xa0) {
            narrow += ' ';
            ++i;
        } else {
            narrow += text[i];
        }
    }
    return narrow;
}

std::string plain_form(std::string_view cell) {
    std::string narrow = with_narrow_forms(cell);
    for (const auto rewrite : {without_group_marks, without_month_name}) {
        if (std::string plain = rewrite(narrow); !plain.empty()) {
            return plain;
        }
    }
    return narrow;
}

}  // namespace sanquan::inspect
