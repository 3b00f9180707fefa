// A waiver is a loss that the rules allow. A clean game says nothing about it, so the manual must.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace sanquan::game {

enum class Waiver : std::uint8_t {
#define SANQUAN_WAIVER(enumerator, name, sentence) enumerator,
#include "tests/game/waivers.def"
#undef SANQUAN_WAIVER
};

struct WaiverText {
    std::string_view name;
    std::string_view sentence;
};

inline constexpr auto kWaivers = std::to_array<WaiverText>({
#define SANQUAN_WAIVER(enumerator, name, sentence) {name, sentence},
#include "tests/game/waivers.def"
#undef SANQUAN_WAIVER
});

constexpr std::string_view name_of(Waiver waiver) {
    return kWaivers.at(static_cast<std::size_t>(waiver)).name;
}

}  // namespace sanquan::game
