// What an operation did to the company of an employee's key, read from the records that it wrote. Pure.
#pragma once

#include <map>
#include <string>

#include "contracts/doors/passage.h"
#include "contracts/parties/team_keys.h"

namespace sanquan::contracts {

// kKeyLacksPower unless the key has one of the powers.
Verdict require_power(const KeyWithPowers& key, Powers any_of);

// New content for buyers needs the power to publish. Whatever gives title away needs an administrator: a share of an asset or
// of a new product, a copy, an exclusive right, and a right that its holder can sell or pass on.
Verdict check_effect_powers(Passage& passage, const KeyWithPowers& key);

// By currency: every debit since `start`, whatever was credited beside it, and each escrow to which the key gave up a claim.
// Under rules version 4, only the fall of the balance.
std::map<std::string, Amount> costs_of_key(Passage& passage, Overlay::Position start,
                                           const std::string& party, const Bytes& key_id);

}  // namespace sanquan::contracts
