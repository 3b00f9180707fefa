// The columns of a table of offers. Each field but `file` and `currency` is an option of `sanquan sell` or `provide`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/import/sheets/columns.h"

namespace sanquan::imports {

enum class OfferKind : std::uint8_t { kSale, kProvision };

// Refuses a column that it does not know, unless its heading begins with #. kBadRequest.
// A table of provisions is an office's inventory, so only an unknown column about secrecy or people refuses it.
Result<SheetTable> find_offer_table(std::vector<Sheet> sheets, const std::string& sheet_name,
                                    const Language& language, OfferKind kind = OfferKind::kSale);

}  // namespace sanquan::imports
