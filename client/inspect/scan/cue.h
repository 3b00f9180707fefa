// What a heading, or the words before a number, say that the number is. Any thread.
#pragma once

#include <bitset>
#include <cstddef>
#include <string_view>

namespace sanquan::inspect {

// The first three bits are in the order of Identifier. The last stands for an amount or a serial number.
using Cues = std::bitset<4>;
inline constexpr std::size_t kIdNumberCue = 0;
inline constexpr std::size_t kMobileCue = 1;
inline constexpr std::size_t kOtherCue = 3;

// Of all the words, so that none cancels another.
Cues cues_in(std::string_view words);
// Whether the very last word names an amount or a serial number, as in "合计:", but not in "价格面议".
bool ends_with_other_cue(std::string_view words);

}  // namespace sanquan::inspect
