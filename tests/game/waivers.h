// A waiver is a loss that the rules allow. A clean game says nothing about it, so the manual must.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "ledger/model/rules_version.h"

namespace sanquan::game {

enum class Waiver : std::uint8_t {
#define SANQUAN_WAIVER(enumerator, name, ground, sentence) enumerator,
#include "tests/game/waivers.def"
#undef SANQUAN_WAIVER
};

enum class Ground : std::uint8_t { kUnknowable, kAgreed, kUntilVersion3 };

struct WaiverText {
    std::string_view name;
    Ground ground;
    std::string_view sentence;
};

inline constexpr auto kWaivers = std::to_array<WaiverText>({
#define SANQUAN_WAIVER(enumerator, name, ground, sentence) {name, Ground::ground, sentence},
#include "tests/game/waivers.def"
#undef SANQUAN_WAIVER
});

constexpr std::string_view name_of(Waiver waiver) {
    return kWaivers.at(static_cast<std::size_t>(waiver)).name;
}

constexpr RulesVersion last_rules_of(Waiver waiver) {
    return kWaivers.at(static_cast<std::size_t>(waiver)).ground == Ground::kUntilVersion3
               ? 3
               : kNewestRules;
}

}  // namespace sanquan::game
