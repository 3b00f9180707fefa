// The API's table answers as people read them: names, local times and decimal money.
#pragma once

#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

struct ScreenLayout {
    std::vector<std::string> columns;  // to show, in this order; empty: all
    std::vector<std::string>
        spare;                    // of those, the ones that a narrow terminal drops, in this order
    std::string as;               // the reader, who completes the commands of `waiting`
    std::string only_table = {};  // empty: all
};

// The tables of one page. Rows that have a sentence become paragraphs, and empty columns are left out.
std::string tables_screen(const Context& context, const api::Tables& answer,
                          const ScreenLayout& layout);

// One line that names the blocks and the time zone of an answer.
std::string period_line(const Context& context, const api::Tables& answer);

}  // namespace sanquan::cli
