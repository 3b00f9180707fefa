#include "client/import/trades/earlier_units.h"

#include <algorithm>
#include <string_view>

#include "client/import/sheets/cell_values.h"
#include "client/import/trades/cell_words.h"
#include "client/import/trades/unit_words.h"

namespace sanquan::imports {
namespace {

constexpr std::string_view kLaterUnitWords = "十|拾|百|佰|仟|圆|美金|台币|000";

// Sets the words of a title apart, and turns every label that announces a unit into IN.
std::string separate_labels(std::string title) {
    const auto replace = [&](std::string_view old_text, std::string_view new_text) {
        std::string replaced;
        std::size_t from = 0;
        for (auto at = title.find(old_text); at != std::string::npos;
             at = title.find(old_text, from)) {
            replaced.append(title, from, at - from).append(new_text);
            from = at + old_text.size();
        }
        title = replaced.append(title, from);
    };
    if (title.find("为单位") != std::string::npos) {
        replace("以", ":");
    }
    for (const char* sign : {"为单位", "、", "。", "【", "】"}) {
        replace(sign, ":");
    }
    for (const char* label : {"单位均为", "单位为", "单位是", "单位", "币种为", "币种", "CURRENCY",
                              "UNITS:", "UNIT:"}) {
        replace(label, ":IN:");
    }
    return title;
}

}  // namespace

std::set<std::string> earlier_units(const SheetCell& cell, const PriceRules& rules) {
    const std::string title = separate_labels(upper_cell(cell.text));
    std::set<std::string> units;
    bool follows_number = false;
    bool follows_label = false;
    for (std::size_t at = 0, end = 0; at < title.size(); at = end + 1) {
        end = std::min(title.find_first_of(" :()[],.;/", at), title.size());
        const std::string word = title.substr(at, end - at);
        if (word.empty()) {
            continue;
        }
        const bool is_chinese = static_cast<unsigned char>(word.back()) >= 0x80;
        const bool is_unit =
            !follows_number && PriceUnit().add(word) &&
            !mentions(without_words(word, "百万"), kLaterUnitWords) &&
            (is_chinese || (follows_label && (word == "RMB" || rules.exponent_of(word))));
        if (is_unit) {
            units.insert(word);
        }
        follows_label = is_unit || word == "IN";
        follows_number = title[end] == ' ' && word.back() >= '0' && word.back() <= '9';
    }
    return units;
}

}  // namespace sanquan::imports
