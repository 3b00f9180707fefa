// Orders that buy a whole asset. They use the same escrow, delivery and complaints as other orders.
// They have no listing, and their settlement transfers the ownership instead of granting a licence.
// The postconditions on ownership keep the asset reserved while the order is open. Pure.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

inline bool sells_ownership(const wire::OrderRecord& order) { return order.listing().empty(); }

// Twins share this key, so an order reserves them all.
Bytes reserve_key(const wire::AssetRecord& asset);

// The open order for the asset or for a twin of it, or null.
Shared<wire::OrderRecord> reserving_order(const ReadView& view, const wire::AssetRecord& asset);

// Returns a value that changes if the sale's signers pledge the asset to a product, or take away a
// source that they were to pledge (rights/grants/pledges.h).
Bytes state_of_pledges(const ReadView& view, const Context& context, const std::string& code,
                       const std::set<std::string>& signers);

// Whether the buyer can get what it signed for: kSaleChanged and the codes of the gate.
// The delivery and the settlement both ask.
Verdict may_pass_ownership(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order);

// Makes the buyer the owner, and returns the facts for the receipt. It moves no money.
std::vector<Fact> pass_ownership(Overlay& overlay, const Context& context,
                                 const wire::OrderRecord& order);

// Whether the sender is a party to a sale whose settlement is overdue, or whose sellers have
// changed its state_of_pledges. It may then cancel the order, provided that the postconditions find
// that the asset cannot be transferred.
bool is_overdue_sale(const ReadView& view, const Context& context, const wire::OrderRecord& order);

}  // namespace sanquan::contracts
