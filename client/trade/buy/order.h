// An order on the ledger, and the steps that it takes whatever it buys. Each step can be repeated after a kill.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/trade/buy/buyer.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/sealed.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::trade {

struct Order {
    wire::OrderRecord record;
    Bytes content;  // the fingerprint that was registered when it was placed
    TimeMs complaint_deadline;
    wire::SealedOrderRecord seal;  // empty unless the order is sealed
    TimeMs time;                   // of the block that all this was read from
    api::OrderAnswer shown;

    [[nodiscard]] const std::string& id() const { return record.id(); }
    [[nodiscard]] wire::OrderStatus status() const { return record.status(); }
    [[nodiscard]] api::DepositStatus deposit() const { return shown.deposit().status(); }
    // Of a series: the one that it delivers.
    [[nodiscard]] std::uint32_t edition() const {
        return static_cast<std::uint32_t>(shown.holding().edition());
    }
    // A network that is not strict lets the seller record any digest as delivered.
    [[nodiscard]] bool is_misdelivered() const {
        return status() == wire::DELIVERED && record.delivered() != content;
    }
    [[nodiscard]] bool buys_ownership() const { return record.listing().empty(); }
    [[nodiscard]] bool is_disputed() const {
        return status() == wire::COMPLAINED || deposit() == api::DepositStatus::kDisputed;
    }
    [[nodiscard]] bool is_sealed() const { return !seal.content().empty(); }
    [[nodiscard]] bool is_confirmed() const { return !seal.root().empty(); }
};

// The id of the order with this reference; empty if there is none.
Result<std::string> find_order(Buyer& buyer, const std::string& reference);
tl::unexpected<Error> no_such_order(const Session& session, const std::string& reference);
Result<Order> load_order(Buyer& buyer, const std::string& id);
Status reload_order(Buyer& buyer, Order& order);

struct PlacedOrder {
    std::string id;
    bool is_new = false;  // otherwise another run has placed it under the same reference
};

// An error of the group kOperating leaves open whether the order was placed.
Result<PlacedOrder> place_order(Buyer& buyer, const wire::PlaceOrder& order);

// Sends one step and reloads the order. A refusal does not count if somebody else has taken the order to `goal`.
Status advance_order(Buyer& buyer, Order& order, const std::vector<wire::Operation>& operations,
                     wire::OrderStatus goal);

// Takes the money back if the seller is late with the delivery or the key. Otherwise the order goes on.
Status refund_if_overdue(Buyer& buyer, Order& order);

// Complains about the delivery or the rest of the deposit, unless a complaint is open already.
Status file_complaint(Buyer& buyer, Order& order, const std::string& reason, const Bytes& evidence);

wire::Operation cancellation(const Order& order);
// The operations that take a delivered order to its settlement.
std::vector<wire::Operation> settling_operations(const Order& order);

// The request for its file: under the order until that is settled, and then under its licence.
client::Download download_of(const Order& order);

}  // namespace sanquan::trade
