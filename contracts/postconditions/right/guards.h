// The postconditions for giving or using a right. They apply the same requirements whether the
// right was ordered or granted directly, and keep a paid right usable. Each guard checks one record
// that the operation wrote.
#pragma once

#include "contracts/postconditions/write_set.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts::right_postcondition {

// offers.cc: what is offered can be bought, and what is ordered can be used.
Verdict guard_listing(WriteSet& writes, const Written<wire::ListingRecord>& listing);
Verdict guard_ordered_right(WriteSet& writes, const Written<wire::OrderRecord>& order);

// direct_grants.cc: a right that is given without an order meets what an order would meet.
Verdict guard_new_grant(WriteSet& writes, const Written<wire::GrantRecord>& grant);

// uses.cc: a paid use is checked as a sale, and a use outside the mainland as an export.
Verdict guard_use(WriteSet& writes, const Written<wire::UsageRecord>& usage);
Verdict guard_meter(WriteSet& writes, const Written<wire::MeterRecord>& meter);

// bought_rights.cc: what was paid for is not narrowed afterwards.
Verdict guard_changed_grant(WriteSet& writes, const Written<wire::GrantRecord>& grant);
Verdict guard_channel(WriteSet& writes, const Written<wire::ChannelRecord>& channel);
Verdict note_narrowed_access(WriteSet& writes, const Written<wire::DatasetRecord>& dataset);

}  // namespace sanquan::contracts::right_postcondition
