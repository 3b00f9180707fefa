// What `sell` learns from the answer to its test request. Pure.
#pragma once

#include <string>
#include <string_view>

namespace sanquan::trade {

// JSON with stars for every text and number, and with one entry of each list. Empty if the body is not JSON.
// SECURITY: the result goes onto the ledger, which must not hold the data.
std::string hide_answer_values(std::string_view body);

// A member that usually means failure, such as "code=500"; otherwise empty.
std::string sign_of_failure(std::string_view body);

}  // namespace sanquan::trade
