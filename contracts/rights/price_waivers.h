// A sample and the open channel give data away, so they need the signature of all owners whose least price they pass.
// In both functions, an empty `sample` stands for the open channel. Pure.
#pragma once

#include <string>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// Records the least prices of the asset's sources that the operation's signers give up.
void note_waivers(Overlay& overlay, const Context& context, const std::string& code,
                  ByteView sample);

// Each download asks too, because a source's grant can be renewed with a least price: kBelowLeastPrice.
Verdict require_least_prices_waived(const ReadView& view, const Context& context,
                                    const std::string& code, ByteView sample);

}  // namespace sanquan::contracts
