// What the JSON and the CSV writer of tables share. Only table_answer.cc calls them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "node/gateway/views/tables/table_answer.h"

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

// The first page of a file has the headings. The stamp, which names heights and root, opens a file for programs and
// closes one for people.
struct CsvParts {
    bool is_first_page = true;
    bool stamp_is_last = false;
};
std::string sheet_csv(const Sheet& sheet, const Legend& legend, Language language, CsvParts parts);

// The same rows with names and titles first, and identifiers last.
Sheet sheet_in_words(const Sheet& sheet, const ReadView& state);

}  // namespace sanquan::node
