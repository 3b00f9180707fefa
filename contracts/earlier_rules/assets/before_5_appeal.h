// Under rules version 4, only an owner can appeal the stop of an edition, and only once. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/edition.pb.h"

namespace sanquan::contracts {

// Refuses with kNotOwner, kEditionStatus or kEditionsWaiting.
Verdict check_edition_appeal_before_5(const ReadView& view, const Context& context,
                                      const wire::EditionRecord& edition);

}  // namespace sanquan::contracts
