// Whether a string of digits can be a person's number. Any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace sanquan::inspect {

inline constexpr std::size_t kIdNumberDigits = 18;
inline constexpr std::size_t kMobileDigits = 11;

// Other numbers pass a weak check so often that one alone means nothing.
enum class Likeness : std::uint8_t { kNone, kWeak, kStrong };

// GB 11643: 18 characters, of which the last may be x, or the former 15 digits.
Likeness check_id_number(std::string_view digits);
// The eleven digits of a mainland number.
Likeness check_mobile(std::string_view digits);
// ISO/IEC 7812: a bank's prefix and Luhn's check digit.
Likeness check_bank_card(std::string_view digits);

}  // namespace sanquan::inspect
