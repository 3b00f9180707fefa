// Days, sums, names and account numbers, in the forms that the bank's work compares and shows.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "client/support/session.h"
#include "ledger/codec/common.pb.h"

namespace sanquan::bank {

// The ledger counts days in China from 1970. A text that is no date gives 0.
std::uint32_t day_from_text(std::string_view date);
std::uint32_t day_at(TimeMs time);
std::string text_of_day(std::uint32_t day);

// 0 for a sum beyond 63 bits, which no line or payout has.
std::int64_t minor_units(const wire::Money& money);

// "CNY 5,000.00"
std::string sum_text(const Session& session, std::int64_t sum, const std::string& currency);

// Ignores case, width, blanks and punctuation, which banks do not preserve.
std::string name_key(std::string_view name);
bool is_named(const wire::Text& names, std::string_view name);

// Digits and capital letters.
std::string plain_account(std::string_view number);

}  // namespace sanquan::bank
