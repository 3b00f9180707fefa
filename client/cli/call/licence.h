// The licence that calls rest on: its terms, its order, and the seller's delivery, which is only a record.
#pragma once

#include <string>
#include <vector>

#include "client/cli/buy/offer.h"
#include "client/cli/call/call_flags.h"
#include "ledger/codec/calls.pb.h"

namespace sanquan::cli::call {

struct CallListing {
    buy::Offer offer;
    wire::CallOffer calls;
};

// kCallsNotOffered.
Result<CallListing> load_call_listing(buy::Buyer& buyer, const CallFlags& flags);

// The terms, the routes, and what the buyer risks.
std::string listing_text(const Context& context, const CallListing& listing);

// The reference under which the buyer has ordered this listing, or will.
Result<std::string> choose_reference(buy::Buyer& buyer, const std::string& listing);

// Whether an order could be placed and delivered now. Ask before paying.
Status check_order(buy::Buyer& buyer, const CallFlags& flags, const CallListing& listing,
                   const std::string& reference);
// The order's id. A refusal of the ledger comes as an error whose group is not kOperating.
Result<std::string> place_order(buy::Buyer& buyer, const CallFlags& flags,
                                const CallListing& listing, const std::string& reference);

// The order, once it is delivered or further. It takes the price back if the delivery is overdue.
// kOrderRefunded, kOrderDisputed, kWrongContent, or what the seller's service says.
Result<buy::Order> obtain_delivery(buy::Buyer& buyer, const std::string& id);

// The operations that take a delivered order to its settlement.
std::vector<wire::Operation> settling_operations(const buy::Order& order);

}  // namespace sanquan::cli::call
