// The postconditions for payments. They ensure that a repeated operation pays only once, that a
// buyer has time to complain, and that an objection to the asset keeps the price in escrow. Pure.
//
// Example: order.acceptance_ms_min is 3 days. An order that allows only 1 hour for acceptance is
// delivered on Wednesday at 10:00. The buyer can still complain until Saturday at 10:00. From rules
// version 5 on, a production chain extends that to the end of Monday.
#pragma once

#include "contracts/postconditions/write_set.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::payment {

// On delivery, gives the buyer the minimum time to complain. On settlement, refuses while an
// objection keeps the price in escrow: kAssetObjected, kPriceHeld, kDecisionAwaited.
Verdict guard_escrow(WriteSet& writes, const Written<wire::OrderRecord>& order);

// Keeps the asset's list of the objections that can hold a price. It never refuses.
Verdict note_objection(WriteSet& writes, const Written<wire::ObjectionRecord>& objection);

// Notes the value of a period that is about to be lowered. It never refuses.
Verdict note_parameter(WriteSet& writes, const Written<wire::ParameterRecord>& parameter);

// Enters the time at which a lower period came into force, since a proposal names only a height.
void date_former_periods(WriteSet& writes);

// Refuses a change of balances that the same operation could make again: kPaymentRepeatable.
Verdict require_paid_once(WriteSet& writes);

// Counts the open meters of a deposit. A refund waits for the seller's claims only while one is
// open.
void count_open_meter(WriteSet& writes, const Written<wire::MeterRecord>& meter);

// Adds a payment from a deposit to its agreement's totals, which limit what each payee can return.
Verdict enter_draw_in_agreement(WriteSet& writes, const Written<wire::DepositRecord>& deposit);

// The open channel and a sample give data away, so owners who have set a minimum price must sign
// for them: kBelowLeastPrice.
Verdict guard_open_channel(WriteSet& writes, const Written<wire::ChannelRecord>& channel);
Verdict guard_sample(WriteSet& writes, const Written<wire::StatementRecord>& statement);

}  // namespace sanquan::contracts::payment
