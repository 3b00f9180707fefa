// The price of a call, as sellers and buyers read it.
#pragma once

#include <string>

#include "client/cli/shell/command.h"
#include "ledger/codec/calls.pb.h"

namespace sanquan::cli {

// "CNY 0.002 a call", or "CNY 0.01 per 3 calls" if decimals cannot say it exactly. The offer must have a price.
std::string per_call_words(const Context& context, const wire::CallOffer& offer);

}  // namespace sanquan::cli
