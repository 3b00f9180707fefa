// Asks a node for tables and prints them page by page, so that memory does not grow with the answer.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "client/cli/reports/table_screen.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

struct TableQuery {
    std::string path;
    std::map<std::string, std::string> typed;  // the route's parameters, as the user wrote them
    ScreenLayout layout;
    std::string nothing;    // the sentence for an answer without rows
    std::size_t limit = 0;  // rows in all; 0 for a route without pages
    bool csv = false;
    bool has_details = false;  // of a statement
};

// A date, party, asset or sector as the route takes it; kBadRequest, kNotFound.
Result<std::string> parameter_value(Context& context, client::LedgerClient& ledger,
                                    const std::string& name, const std::string& text);

// Prints a screen, the node's CSV, or one JSON object with the rows of all pages.
// Waits while the node catches up or limits the rate.
Status print_tables(Context& context, const TableQuery& query);

// All pages of what the screen would show. kUnsupported if the node is too old for a part of it.
Result<std::vector<api::Tables>> load_table_pages(Context& context, client::LedgerClient& ledger,
                                                  const TableQuery& query);

}  // namespace sanquan::cli
