// Several editions of an asset may have the same bytes. An order delivers only one of them, and gets that one's corrections.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Remembers the first edition with these bytes. Call it before `edition` becomes the latest one.
void note_repeated_content(Overlay& overlay, const Context& context,
                           const wire::EditionRecord& edition);

// The edition as which the order delivers `content`: the one that it names, or else the first with these bytes.
// Before rules version 6 it is the latest. 0 if no edition's record has them. BOUND: it reads at most seven records.
std::uint32_t delivered_edition(const ReadView& view, const Context& context,
                                const wire::OrderRecord& order, ByteView content);

}  // namespace sanquan::contracts
