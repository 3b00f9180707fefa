// Money as people read and write it. `exponent` is the currency's number of decimals (Directory::exponent).
#pragma once

#include <string>
#include <string_view>

#include "ledger/base/amount.h"
#include "ledger/base/result.h"

namespace sanquan::inline support {

// "5,000.00" for the minor units "500000", which may have a sign. Nothing is rounded, but a currency with more than
// four decimals drops trailing zeros. A text that is not a number is returned unchanged.
std::string decimal_text(std::string_view minor_units, unsigned exponent);

// The minor units of "12,500.00", "125.5" or "125", all read as whole units; kBadAmount, kAmountOverflow.
Result<Amount> parse_decimal(std::string_view text, unsigned exponent);

// The amount as on a cheque: "five thousand yuan", "人民币伍仟元整".
std::string amount_in_words(Amount amount, std::string_view currency, unsigned exponent,
                            bool chinese);

}  // namespace sanquan::inline support
