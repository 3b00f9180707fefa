// The sentences that a trace and a proof of a right share with the console.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// A sentence of ledger/display/words/right_proof.tsv; empty if it has none of that name.
std::string right_words(const Context& context, std::string_view name,
                        const std::vector<std::string>& values = {});

}  // namespace sanquan::cli
