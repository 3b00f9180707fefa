// Lists and renews a customer's licences. All its licences and packages for one asset are its
// "holding". Pure.
//
// An order can renew the holding's latest licence if it buys the same rights. The renewal is usable
// at once, and ends one term after that licence. A stop therefore extends both. An exclusive
// renewal begins only when the running licence ends. A renewal is refused if the seller's own right
// would end before it. If the old licence has already ended, the order is an ordinary one.
//
// Example: a licence runs until day 30, and the customer renews it on day 20 for 30 days. The new
// licence runs from day 20 to day 60, or from day 30 to day 60 if it is exclusive.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

struct HeldLicence {
    std::string grant;
    std::string order;  // empty, like the listing, for a licence that the owners gave directly
    std::string listing;
    std::uint64_t from_ms = 0;
    // The licence's end, including its extension by stops. A revocation cuts it short.
    std::uint64_t until_ms = 0;
    std::optional<std::uint64_t> uses_left;  // of a package or a counted licence
};

struct Holding {
    std::vector<HeldLicence> licences;       // oldest first, those that have ended too
    std::uint64_t until_ms = 0;              // when the last of them ends
    std::uint64_t editions_until_ms = 0;     // when the span of `renews` ends; 0 if it has none
    std::optional<std::uint64_t> uses_left;  // of those that run, if all of them count uses
    std::string renews;   // the order that a renewal would continue; empty if there is none
    std::string listing;  // that order's listing, or its successor
};

Holding holding_of(const ReadView& view, const Context& context, std::string_view asset,
                   std::string_view holder);

// An empty record for an ordinary order of a one-off file.
Shared<wire::HoldingRecord> holding_record(const ReadView& view, std::string_view order);

// The order that has renewed this one and was not refunded; empty if there is none.
std::string renewal_of(const ReadView& view, std::string_view order);

// What PlaceOrder will record beside the order; the record is empty if there is nothing.
wire::HoldingRecord place_in_holding(const ReadView& view, const Context& context,
                                     const wire::ListingRecord& listing,
                                     const wire::PlaceOrder& order);

// kTrialUsed, kNoEditionOnSale, kNotRenewable, kDecisionAwaited, and the codes of require_approved_series.
Verdict check_holding(const ReadView& view, const Context& context,
                      const wire::ListingRecord& listing, const wire::PlaceOrder& order);

void join_holding(Overlay& overlay, const wire::OrderRecord& order, wire::HoldingRecord place);

// Moves the term of a renewal behind the licence that it continues. Any other licence stays as it is.
void follow_on(wire::GrantRight& licence, const wire::HoldingRecord& place);

}  // namespace sanquan::contracts
