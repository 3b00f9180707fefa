// What a supervisor's screens add to their tables: the open alerts in `waiting`, and the ranking in `report alerts`.
#pragma once

#include <string>

#include "client/cli/reports/table_screen.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

// Counts the open alerts by rule. Empty if there are none, or if `as` supervises nothing.
std::string load_open_alerts_text(Context& context, client::LedgerClient& ledger,
                                  const std::string& as);

// An answer of /v1/reports/pairs, with a heading and the next command.
std::string ranking_text(const Context& context, const api::Tables& ranking,
                         const ScreenLayout& layout);

}  // namespace sanquan::cli
