// The currency or scale that is a word of a price's heading, as in eth_price, priceUSD and price_wan. Pure.
#pragma once

#include <string>
#include <string_view>

#include "client/import/trades/unit_words.h"

namespace sanquan::imports {

struct JoinedUnit {
    PriceUnit unit;
    bool is_clear = true;  // otherwise a word is plainly a unit, but has no certain value
    std::string words;     // those that name the unit
    std::string rest;      // the others
    std::string strange;   // the first of the others that could be a unit too
};

// What follows a bracket or a slash is left to the caller.
JoinedUnit joined_unit(std::string_view heading);

}  // namespace sanquan::imports
