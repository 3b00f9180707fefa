// The parts of the door for payments. payment_door.cc hands each of them the records that it guards. Pure.
#pragma once

#include "contracts/doors/passage.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::payment {

// A delivery gives the buyer its least time to complain, and a settlement waits for a hold: kAssetObjected, kPriceHeld.
Verdict guard_escrow(Passage& passage, const Written<wire::OrderRecord>& order);

// Keeps the asset's list of the objections that can hold a price. It never refuses.
Verdict note_objection(Passage& passage, const Written<wire::ObjectionRecord>& objection);

// Notes the value of a period that is about to be lowered. It never refuses.
Verdict note_parameter(Passage& passage, const Written<wire::ParameterRecord>& parameter);

// Enters the time at which a lower period came into force, since a proposal names only a height.
void date_former_periods(Passage& passage);

// Refuses a change of balances that the same operation could make again: kPaymentRepeatable.
Verdict require_paid_once(Passage& passage);

// A refund from a deposit waits for claims only while a meter is open.
void count_open_meter(Passage& passage, const Written<wire::MeterRecord>& meter);

// An agreement lists what each payee has received, so that it can return that much.
Verdict enter_draw_in_agreement(Passage& passage, const Written<wire::DepositRecord>& deposit);

// The owners of a least price sign for the open channel and for a sample: kBelowLeastPrice.
Verdict guard_open_channel(Passage& passage, const Written<wire::ChannelRecord>& channel);
Verdict guard_sample(Passage& passage, const Written<wire::StatementRecord>& statement);

}  // namespace sanquan::contracts::payment
