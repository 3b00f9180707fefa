// A sample and the open channel give data away for free. If a source of the data has a minimum
// price, its owners must waive that price by signing. Their majority is enough, unless a pact
// requires all (minority.h). Pure.
//
// In both functions, an empty `sample` stands for the open channel.
#pragma once

#include <string>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// Records the minimum prices of the asset's sources that the operation's signers give up.
void note_waivers(Overlay& overlay, const Context& context, const std::string& code,
                  ByteView sample);

// Refuses with kBelowLeastPrice if a waiver is missing. Each download checks this too, because a
// source's grant can be renewed with a minimum price.
Verdict require_minimum_prices_waived(const ReadView& view, const Context& context,
                                      const std::string& code, ByteView sample);

}  // namespace sanquan::contracts
