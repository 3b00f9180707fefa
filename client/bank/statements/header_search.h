// Finds the sheets that hold a statement, and the header below their titles.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "client/bank/statements/draft.h"
#include "client/bank/statements/layout.h"

namespace sanquan::bank::statements {

struct Header {
    Layout layout;
    std::size_t height = 1;  // 0 for a file without headings, whose columns the user numbered

    [[nodiscard]] bool is_complete() const { return layout.lacking().empty(); }
};

// Reads the first of `rows`, which must exist, as a header.
Header read_header(std::span<const imports::SheetRow> rows, const ColumnChoices& choices);

struct HeadedSheet {
    const imports::Sheet* sheet = nullptr;
    std::size_t row = 0;  // an index
    Header header;
};

// At least one sheet; `notes` names the others. kBadRequest says which column is missing.
Result<std::vector<HeadedSheet>> find_headed_sheets(const std::vector<imports::Sheet>& sheets,
                                                    const ColumnChoices& choices,
                                                    const Reading& reading,
                                                    std::vector<std::string>& notes);

}  // namespace sanquan::bank::statements
