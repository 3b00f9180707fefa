#include "client/import/trades/cell_words.h"

#include <algorithm>

namespace sanquan::imports {
namespace {

bool is_english_letter(char c) { return c >= 'a' && c <= 'z'; }

std::string_view take_entry(std::string_view& list) {
    const std::string_view entry = list.substr(0, list.find('|'));
    list.remove_prefix(std::min(list.size(), entry.size() + 1));
    return entry;
}

std::size_t find_entry(std::string_view text, std::string_view entry, std::size_t from) {
    for (auto at = text.find(entry, from); at != std::string_view::npos;
         at = text.find(entry, at + 1)) {
        const std::size_t end = at + entry.size();
        const bool is_inside_word = (at > 0 && is_english_letter(text[at - 1])) ||
                                    (end < text.size() && is_english_letter(text[end]));
        if (!is_english_letter(entry.front()) || !is_inside_word) {
            return at;
        }
    }
    return std::string_view::npos;
}

}  // namespace

bool mentions(std::string_view text, std::string_view list) {
    while (!list.empty()) {
        if (find_entry(text, take_entry(list), 0) != std::string_view::npos) {
            return true;
        }
    }
    return false;
}

bool is_one_of(std::string_view text, std::string_view list) {
    while (!list.empty()) {
        if (take_entry(list) == text) {
            return true;
        }
    }
    return false;
}

std::string without_words(std::string text, std::string_view list) {
    while (!list.empty()) {
        const std::string_view entry = take_entry(list);
        for (auto at = find_entry(text, entry, 0); at != std::string::npos;
             at = find_entry(text, entry, at)) {
            text.replace(at, entry.size(), " ");
        }
    }
    return text;
}

bool has_letters(std::string_view text) {
    return std::ranges::any_of(
        text, [](char c) { return is_english_letter(c) || static_cast<unsigned char>(c) >= 0x80; });
}

bool is_remark_heading(std::string_view heading) {
    return mentions(heading,
                    "备注|附注|附言|留言|摘要|原因|note|notes|remark|remarks|comment|comments|memo|"
                    "reason") ||
           is_one_of(heading, "注|说明|情况说明|交易说明");
}

bool names_unit_price(std::string_view heading) {
    return mentions(
        heading,
        "单价|单位价格|unit price|unit_price|unit-price|unitprice|unit cost|price per|price each");
}

bool says_nothing(std::string_view text) {
    return text.find_first_not_of("0.,-/ ") == std::string_view::npos ||
           is_one_of(text, "no|n|false|none|null|n/a|na|否|无|不是|没有|—|——|×");
}

}  // namespace sanquan::imports
