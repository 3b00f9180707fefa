// What lets a person repeat a paid use after a time-out without paying twice.
#pragma once

#include <string>

#include "client/cli/shell/command.h"
#include "client/lib/transaction_builder.h"

namespace sanquan::cli {

// The ledger's rules version for TransactionBuilder::rules(). It asks a node at the first paid use, and only once.
client::RulesOf rules_of_ledger(Context& context);

// The command that sends the transaction's paid uses again and pays at most once. Empty if it has no paid use.
std::string repeat_command(const Context& context, const client::SignedTransaction& transaction);

// That command in a sentence.
std::string repeat_advice(const Context& context, const std::string& command);

}  // namespace sanquan::cli
