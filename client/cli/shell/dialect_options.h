// The options that correct how a table is read.
#pragma once

#include "client/cli/shell/subcommand.h"
#include "client/inspect/layout.h"

namespace sanquan::cli {

inline void add_dialect_options(Subcommand& command, inspect::TypedDialect& typed) {
    command.add_options({
        {"--header-rows", &typed.header_rows,
         "The rows with the headings, such as 1 or 2-3, or none; it confirms them as public",
         "表头所在的行，如 1、2-3 或 none；指定即确认列名可以公开"},
        {"--delimiter", &typed.delimiter, "comma, semicolon, pipe or tab (default: guessed)",
         "分隔符：comma、semicolon、pipe 或 tab（默认自动识别）"},
        {"--quoting", &typed.quoting, "no, if quotation marks are part of the cells",
         "引号属于单元格内容时填 no"},
    });
}

}  // namespace sanquan::cli
