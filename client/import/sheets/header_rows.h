// A header may take up to three rows, in which a heading stands above a group of others.
#pragma once

#include <cstddef>
#include <span>

#include "client/import/sheets/sheet.h"

namespace sanquan::imports {

struct JoinedHeader {
    SheetRow row;  // a heading in a group is "开放属性/开放类型"; the number is that of the top row
    std::size_t height = 1;
};

// The header that begins in the first of `rows`, which must not be empty.
// Only the layout decides, so the caller must know from the headings that this is a header.
JoinedHeader join_header(std::span<const SheetRow> rows);

}  // namespace sanquan::imports
