// The files that a row of an inventory lists in its cells for formats and download addresses. Pure.
#pragma once

#include <string>

#include "client/import/catalogues/terms.h"

namespace sanquan::imports::forms {

// DCAT distributions for cells such as "xlsx,csv", ".csv, and .xls" or 电子表格-xlsx. Null if both cells are empty.
json::value listed_distributions(const std::string& format, const std::string& download);

}  // namespace sanquan::imports::forms
