// A power is a key's permission to sign one class of operations, such as spending or selling. The
// column `power` of ledger/model/operations.def lists the powers that allow each operation. Pure.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/base/ids.h"
#include "ledger/codec/team.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {

using Powers = std::uint32_t;  // a set of the bits below

namespace power {

constexpr Powers of(int value) { return 1U << static_cast<std::uint32_t>(value); }

constexpr Powers kRead = of(wire::POWER_READ);
constexpr Powers kSpend = of(wire::POWER_SPEND);
constexpr Powers kSell = of(wire::POWER_SELL);
constexpr Powers kPublish = of(wire::POWER_PUBLISH);
constexpr Powers kPayout = of(wire::POWER_PAYOUT);
constexpr Powers kDecide = of(wire::POWER_DECIDE);
constexpr Powers kAdminister = of(wire::POWER_ADMINISTER);
constexpr Powers kAll = kRead | kSpend | kSell | kPublish | kPayout | kDecide | kAdminister;
// For statements and drafts, where the power needed depends on the form or the drafted operations.
constexpr Powers kByContent = kSpend | kSell | kPublish | kPayout | kDecide;

// SECURITY: the only power of a delivery key, and so of a broken-into server. A further operation with it must neither spend
// the organisation's money nor give its rights away. Only an unreleased one may join, or old blocks would be judged anew.
constexpr Powers kDeliver = 1U;

}  // namespace power

// Returns the key's powers, including implied ones: every team key may read, and an administrator's
// key has all powers.
Powers powers_of(const wire::TeamKeyRecord& key);

// For a receipt, as in "sell or publish".
std::string power_words(Powers powers, const std::string& separator);

// A key needs one of these for the operation, as far as one can tell without the state.
Powers listed_powers(const wire::Operation& operation);

// The same for signing a statement on this form.
Powers powers_for_form(const std::string& form, const ReadView& view, Height height);

}  // namespace sanquan::contracts
