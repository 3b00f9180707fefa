// The headings that banks give their columns. To support another bank, add its words to headings.cc.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "client/bank/statements/layout.h"

namespace sanquan::bank::statements {

struct HeadingMatch {
    Field field;
    std::size_t rank;  // the smaller one wins
};

std::optional<HeadingMatch> match_heading(std::string_view heading);

}  // namespace sanquan::bank::statements
