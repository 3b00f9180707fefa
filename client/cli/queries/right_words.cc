#include "client/cli/queries/right_words.h"

#include <fmt/args.h>

#include <algorithm>

#include "ledger/display/word_tables.h"

namespace sanquan::cli {

std::string right_words(const Context& context, std::string_view name,
                        const std::vector<std::string>& values) {
    static const std::vector<WordRow> rows = word_rows("right_proof");
    const auto row = std::ranges::find_if(rows, [&](const WordRow& one) { return one[0] == name; });
    fmt::dynamic_format_arg_store<fmt::format_context> arguments;
    for (const std::string& value : values) {
        arguments.push_back(value);
    }
    return row == rows.end() ? "" : fmt::vformat((*row)[context.chinese ? 2 : 1], arguments);
}

}  // namespace sanquan::cli
