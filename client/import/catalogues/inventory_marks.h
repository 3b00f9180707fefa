// What authors write into an inventory for its human readers: totals, notes and ditto marks.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "client/import/sheets/columns.h"
#include "client/support/language.h"

namespace sanquan::imports::forms {

bool is_ditto(std::string_view cell);

// Removes the rows that are totals, notes or the header again, and gives each ditto mark in a used column the value above it.
// A mark with nothing above it stays. Returns the warnings that say so.
std::vector<std::string> settle_marks(SheetTable& table, const Language& language);

}  // namespace sanquan::imports::forms
