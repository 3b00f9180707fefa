// Some banks export several columns whose headings all mean an amount or a balance. This lists the ways to choose among them.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "client/bank/statements/layout.h"

namespace sanquan::bank::statements {

// `layout` with each choice of money columns that `rows` fill, the likeliest first. Never empty.
std::vector<Layout> rival_layouts(const Layout& layout, std::span<const imports::SheetRow> rows);

}  // namespace sanquan::bank::statements
