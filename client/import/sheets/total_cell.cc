#include "client/import/sheets/total_cell.h"

#include <algorithm>
#include <string>

#include "client/import/sheets/heading_parts.h"

namespace sanquan::imports {

bool says_total(std::string_view cell) {
    static const auto kWords =
        listed_words("合计 总计 小计 共计 本页合计 本月合计 total totals sum subtotal grandtotal");
    std::string word = simplified_cell(cell);
    std::erase_if(word, [](char c) { return c == ' ' || c == ':'; });
    return std::ranges::count(kWords, word.substr(0, word.find('('))) > 0;
}

}  // namespace sanquan::imports
