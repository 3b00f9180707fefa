// Recognises the label of a row that adds up others, or comments on them.
#pragma once

#include <string>
#include <string_view>

namespace sanquan::imports {

// Whether the cell says only "total", 合计 or the like. Blanks, colons and a note in brackets do not matter.
bool says_total(std::string_view cell);

// Also "合计：3项", "共3条" and "教育局小计". This and the next take the output of simplified_cell.
bool labels_total(const std::string& text);

// Whether the text begins like "注：" or "Source:".
bool begins_note(const std::string& text);

}  // namespace sanquan::imports
