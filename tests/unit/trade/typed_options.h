// Tests name the options of `sell` as users type them, which also pins the names in stored notes.
#pragma once

#include <map>
#include <string>

#include "client/trade/sell/sale_options.h"
#include "tests/support/catch.h"

namespace sanquan::trade {

using SaleChoices = std::map<std::string, std::string>;

inline SaleOptions typed_options(const SaleChoices& choices) {
    SaleOptions options;
    for (const auto& [name, typed] : choices) {
        SaleOption* option = options.find(name);
        REQUIRE(option != nullptr);
        option->set(typed);
    }
    return options;
}

}  // namespace sanquan::trade
