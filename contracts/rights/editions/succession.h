// Subscribers follow a series that is sold. Pure.
//
//  1. When control of a series passes, the postconditions on ownership record a handover. Orders and licences stay as they are.
//  2. If a subscription's seller gave up its rights in the handover, the largest new owner serves in its place.
//  3. What is delivered after a handover pays the new owners (contracts/market/deposits/tenures.h).
//
// The table is empty before rules version 5.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

struct OrderHandover {
    wire::SeriesHandover record;
    bool has_seller_left = false;  // in this handover or an earlier one
};

// Those since the order was placed, oldest first. Only a subscription has any.
std::vector<OrderHandover> handovers_of(const ReadView& view, const wire::OrderRecord& order);

struct Heir {
    std::string organisation;
    std::uint64_t since_ms = 0;
    std::uint32_t editions = 0;  // that were recorded before it took over
};

// Those who have served in the seller's place, oldest first.
std::vector<Heir> heirs_of(const ReadView& view, const wire::OrderRecord& order);

// Who owes the order's data now: the last heir, or else the seller.
std::string server_of(const ReadView& view, const wire::OrderRecord& order);

}  // namespace sanquan::contracts
