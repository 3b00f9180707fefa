// Which protections of docs/start/guarantees.md a network lacks, in words.
#pragma once

#include <string>
#include <string_view>

#include "client/cli/founding/strict_rules.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "ledger/model/rules_version.h"

namespace sanquan::cli {

// Whether the parameter is 1 for the next block.
Result<bool> is_switched_on(client::LedgerClient& ledger, std::string_view parameter);

// What a new network with these choices does not prevent; empty if it has every protection.
std::string missing_protections(const Context& context, RulesVersion rules, bool is_strict);

}  // namespace sanquan::cli
