// What the JSON and the CSV writer of tables share. Only table_answer.cc calls them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "node/gateway/views/table_answer.h"

namespace sanquan::node {

// The organisations and currencies that a sheet mentions, as far as the ledger knew them at its height.
struct Legend {
    struct Name {
        std::string zh;
        std::string en;
    };
    std::map<std::string, Name, std::less<>> names;
    std::map<std::string, std::uint32_t, std::less<>> exponents;
};

// The items of a cell of type kList or kMovements.
std::vector<std::string_view> items_in(std::string_view cell);

std::string sheet_json(const Sheet& sheet, const Legend& legend, Language language);
std::string sheet_csv(const Sheet& sheet, const Legend& legend, Language language,
                      bool with_headings);

}  // namespace sanquan::node
