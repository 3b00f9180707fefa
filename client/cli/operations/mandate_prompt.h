// A mandate without limits lets one key of the broker empty its client. People are asked for them; scripts are warned.
#pragma once

#include <string>
#include <vector>

#include "client/cli/operations/operation_fields.h"
#include "client/cli/shell/command.h"
#include "ledger/codec/operations_party.pb.h"

namespace sanquan::cli {

// Asks for the limits that the flags of `org grant-mandate` left out. It asks only on a terminal, and never with --json.
void ask_mandate_limits(Context& context, TypedFields& typed);

// One sentence for each missing limit.
std::vector<std::string> mandate_warnings(const Context& context, const wire::GrantMandate& terms);

}  // namespace sanquan::cli
