// References for paid uses. The ledger refuses a second use with the same reference, so a repeat cannot pay twice.
// Ledgers before rules version 3 do not know the field.
#pragma once

#include "ledger/codec/transaction.pb.h"
#include "ledger/model/rules_version.h"

namespace sanquan::client {

constexpr RulesVersion kUseReferenceRules = 3;

// Whether the operation is a paid use, or a use that names a reference. Only these depend on the rules version.
bool concerns_use_reference(const wire::Operation& operation);

// Gives a paid use a random reference, if it has none and a ledger under `rules` knows references.
void add_use_reference(wire::Operation& operation, RulesVersion rules);

}  // namespace sanquan::client
