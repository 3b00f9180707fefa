// Who proposes what, and why, in one or two sentences. Every screen that asks for a vote shows them. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_party.pb.h"
#include "node/reports/journal/table.h"

namespace sanquan::reports {

// In English and Chinese. Beside the proposal, it reads only records that everybody may read.
journal::Cell proposal_words(const ReadView& state, const contracts::Context& now,
                             const wire::ProposalRecord& record);

}  // namespace sanquan::reports
