// One run of `sanquan import trades`: reads a spreadsheet, checks its sales, sends them and writes a result file.
#pragma once

#include <string>
#include <vector>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

struct TradeFlags {
    std::string file;
    std::string as;
    std::vector<std::string> also;
    std::vector<std::string> columns;
    std::vector<std::string> where;
    std::vector<std::string> allow;
    std::string sheet;
    std::string encoding;
    std::string currency;
    std::string decimal;
    std::string date_order;
    std::string out;
    bool dry_run = false;
    bool strict = false;
    bool out_of_order = false;
    bool yes = false;
};

Status import_trades(Context& context, const TradeFlags& flags);

}  // namespace sanquan::cli
