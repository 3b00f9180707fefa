// A product's plans are its listings. A plan's record says what the listing's terms cannot, because older programs decode
// those strictly. Pure.
#pragma once

#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// An empty record if the listing has neither a plan nor a successor.
Shared<wire::PlanRecord> plan_of(const ReadView& view, std::string_view listing);

// The listing that has taken this one's place, through all changes; the listing itself if none has.
std::string latest_successor(const ReadView& view, std::string listing);

// Whether the buyer has used its trial of the asset. An order that was cancelled before its delivery does not count.
bool has_had_trial(const ReadView& view, std::string_view asset, std::string_view buyer);

// For CreateListing: kPlanTerms, and then the codes of require_approved_series, kBelowLeastPrice and kListingUnknown.
Verdict preflight_plan(const wire::CreateListing& listing);
Verdict check_plan(const ReadView& view, const Context& context,
                   const wire::CreateListing& listing);

// Moves the plan out of the listing's terms into a record of its own.
void store_plan(Overlay& overlay, wire::ListingRecord& listing);

// At the approval of a listing: takes the one that it replaces off sale, and adds the receipt's fact.
void retire_predecessor(Overlay& overlay, const wire::ListingRecord& listing, Outcome& outcome);

}  // namespace sanquan::contracts
