// Works out from an operation's writes which powers an employee's key needs for it, and how much
// counts against the key's daily spending limit. Pure.
//
// Example: one operation debits the company 1,000 yuan, and credits it 300 as one of the payees.
// The key is charged 1,000 yuan. Under rules version 4, it is charged the difference of 700.
#pragma once

#include <map>
#include <string>

#include "contracts/parties/team_keys.h"
#include "contracts/postconditions/write_set.h"

namespace sanquan::contracts {

// kKeyLacksPower unless the key has one of the powers.
Verdict require_power(const KeyWithPowers& key, Powers any_of);

// New content for buyers needs the power to publish. Whatever gives title away needs an administrator: a share of an asset or
// of a new product, a copy, an exclusive right, and a right that its holder can sell or pass on.
Verdict check_effect_powers(WriteSet& writes, const KeyWithPowers& key);

// Returns what the key is charged in each currency: all debits since `start`, without deducting
// credits, plus each escrow to which it gave up the company's claim. Under rules version 4, only
// the net decrease of the balance counts.
std::map<std::string, Amount> costs_of_key(WriteSet& writes, Overlay::Position start,
                                           const std::string& party, const Bytes& key_id);

}  // namespace sanquan::contracts
