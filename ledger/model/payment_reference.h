// The numbers that people type into the memo of a transfer: two letters, digits, and two check digits (ISO 7064 MOD 97-10).
// The check catches every wrong digit and every swap of two. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sanquan {

// "SQ" and 14 digits. Of 10,000 members, two share one with a chance of 1 in 20,000, so a payer's name must agree too.
std::string payment_reference(std::string_view member);

// "TX" (提现) and 16 digits.
std::string payout_id(std::string_view seed);

// Those in a memo whose check digits hold, each once. Case, spaces and dashes do not matter. Fold full-width letters first.
std::vector<std::string> payment_references_in(std::string_view text);
std::vector<std::string> payout_ids_in(std::string_view text);

}  // namespace sanquan
