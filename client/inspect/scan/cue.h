// What a heading, or the words before a number, say that the number is. Any thread.
#pragma once

#include <cstdint>
#include <string_view>

namespace sanquan::inspect {

// The first three are in the order of Identifier. kOther names an amount or a serial number.
enum class Cue : std::uint8_t { kIdNumber, kMobile, kBankCard, kOther, kNone };

// The last known word decides, so 订单手机号 is a mobile number and 手机销售金额 is not.
Cue cue_of(std::string_view words);

}  // namespace sanquan::inspect
