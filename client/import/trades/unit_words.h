// Finds the scales and currencies that a text names, as in "单位:万元" or "Amounts in RMB'000". Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::imports {

// As simplified_cell, in upper case.
std::string unit_text(std::string_view cell);

// What all the words around a number say together.
struct PriceUnit {
    std::vector<std::string> currencies;  // for each word, those that it can mean
    std::optional<int> power;             // of ten

    // Takes the output of unit_text. False if a word is unknown or contradicts an earlier one.
    bool add(std::string text);
    bool add(const PriceUnit& other);

    // The currency that fits every word; empty if there is none.
    [[nodiscard]] std::string currency(std::string chosen) const;

    auto operator<=>(const PriceUnit&) const = default;
};

struct UnitMention {
    PriceUnit unit;           // one that is announced but not understood fits no price
    bool is_certain = false;  // its clause says nothing else

    auto operator<=>(const UnitMention&) const = default;
};

// An amount such as "35 万元" states no unit for other numbers, so it is left out.
std::vector<UnitMention> unit_mentions(std::string_view cell);

}  // namespace sanquan::imports
