// Rules versions: which one is in force at a height, and which differences it has (versions.def).
//
// The state keeps every version with its first height, so the present state also answers for the past. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/model/rules_version.h"
#include "ledger/state/overlay.h"

namespace sanquan::contracts {

enum class Change : std::uint8_t {
#define SANQUAN_CHANGE(name, since, sentence) name,
#include "contracts/versions.def"
#undef SANQUAN_CHANGE
};

inline constexpr auto kChangedSince = std::to_array<RulesVersion>({
#define SANQUAN_CHANGE(name, since, sentence) since,
#include "contracts/versions.def"
#undef SANQUAN_CHANGE
});

// Whether that version includes the change. In a large unit gcc would stop inlining this one comparison.
[[gnu::always_inline]] constexpr bool has(RulesVersion rules, Change change) {
    return rules >= kChangedSince[static_cast<std::size_t>(change)];
}

// The version of the block at `height`. `view` is the state of its parent, or any later state. One read.
RulesVersion rules_at(const ReadView& view, Height height);

struct Upgrade {
    RulesVersion rules = kFirstRules;
    Height first;  // block under these rules
};

// The enacted upgrade that begins above `height`, if there is one.
std::optional<Upgrade> upgrade_after(const ReadView& view, Height height);

// Records the upgrade in place of one that has not begun at `now`.
void schedule_upgrade(const Upgrade& upgrade, Height now, Overlay& overlay);

// kRulesUnknown, with what to install, when this program cannot execute the block at `height`.
Status check_rules_known(const ReadView& view, Height height);

}  // namespace sanquan::contracts
