// Recognises the label of a row that adds up others.
#pragma once

#include <string_view>

namespace sanquan::imports {

// Whether the cell says only "total", 合计 or the like. Blanks, colons and a note in brackets do not matter.
bool says_total(std::string_view cell);

}  // namespace sanquan::imports
