// The guards of the door "A right is given or used". Each sees one record that an operation wrote.
#pragma once

#include "contracts/doors/passage.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts::right_door {

// offers.cc: what is offered can be bought, and what is ordered can be used.
Verdict guard_listing(Passage& passage, const Written<wire::ListingRecord>& listing);
Verdict guard_ordered_right(Passage& passage, const Written<wire::OrderRecord>& order);

// direct_grants.cc: a right that is given without an order meets what an order would meet.
Verdict guard_new_grant(Passage& passage, const Written<wire::GrantRecord>& grant);

// uses.cc: a payment for a use is a sale, and a use outside the mainland is an export.
Verdict guard_use(Passage& passage, const Written<wire::UsageRecord>& usage);
Verdict guard_meter(Passage& passage, const Written<wire::MeterRecord>& meter);

// bought_rights.cc: what was paid for is not narrowed afterwards.
Verdict guard_changed_grant(Passage& passage, const Written<wire::GrantRecord>& grant);
Verdict guard_channel(Passage& passage, const Written<wire::ChannelRecord>& channel);
Verdict note_narrowed_access(Passage& passage, const Written<wire::DatasetRecord>& dataset);

}  // namespace sanquan::contracts::right_door
