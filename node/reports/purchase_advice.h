// The commands with which a customer buys or renews, chosen so that the rules would accept the order. Pure.
#pragma once

#include <optional>
#include <string>

#include "contracts/market/orders/holding.h"
#include "ledger/codec/state_market.pb.h"
#include "node/reports/agenda.h"

namespace sanquan::reports {

struct Renewal {
    wire::ListingRecord listing;
    std::string command;
};

// When the seller's right behind the listing ends, in milliseconds.
std::uint64_t selling_right_end_ms(const ReadView& state, const wire::ListingRecord& listing);

// Empty unless an order on this listing can continue the holding now. `agreed` takes the place of the listed price.
std::optional<Renewal> renewal_on(const Agenda& agenda, const std::string& holder,
                                  const contracts::Holding& holding, const std::string& listing,
                                  const wire::Money* agreed = nullptr);

// The same for the holding's own plan, or else for any other plan of the asset.
std::optional<Renewal> any_renewal(const Agenda& agenda, const std::string& asset,
                                   const std::string& holder, const contracts::Holding& holding);

// A concluded negotiation or a private offer that its buyer has not used.
void add_agreed_price(Agenda& agenda, const std::string& id,
                      const wire::NegotiationRecord& negotiation);

}  // namespace sanquan::reports
