// The steps of a dispute are statements about the order: dispute-evidence, dispute-panel, dispute-opinion and
// dispute-appeal. They move money, so this file decides who may take each step and when, whatever the forms say. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// The registry calls this when a statement is made or ended. It enters such a statement in the dispute's record, and refuses
// to end one: kOrderStatus, kDisputeStatus, kPanelInvalid, kNotOnPanel, kStatementSigner, kStatementIrrevocable.
Verdict take_dispute_step(const wire::Operation& operation, const Outcome& outcome,
                          const Context& context, Overlay& overlay);

// Whether the sender may convene a panel now, or replace a silent one.
Verdict may_convene(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                    const wire::DisputeRecord& dispute);

// The present instance has not ruled, and still may: kDisputeStatus, kOrderDeadline.
Verdict require_undecided(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order, const wire::DisputeRecord& dispute);

}  // namespace sanquan::contracts
