// The record beside a sealed order. Before rules version 3 there is none. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/sealed.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Null for an order that is not sealed.
Shared<wire::SealedOrderRecord> find_seal(const ReadView& view, const std::string& order);

// kOrderNotSealed.
Verdict require_sealed(const ReadView& view, const std::string& order);

// When the order is placed.
void seal_order(Overlay& overlay, const wire::OrderRecord& order, const Bytes& content);

// The last moment for the key, while a confirmed copy waits for it.
std::optional<TimeMs> release_deadline(const ReadView& view, const wire::OrderRecord& order);

// "ORDERED", "CONFIRMED", "RELEASED" or "PROVEN_BAD".
std::string_view step_of(const wire::SealedOrderRecord& seal);

// The shape of a copy's root and length: kBadLength, kTooLong.
Verdict check_copy(ByteView root, std::uint64_t length);

// Whether the seller has released the key. Nobody can take it back, so no ruling on the asset holds or returns the price.
// Always false before rules version 4.
bool is_key_out(const ReadView& view, const Context& context, const std::string& order);

}  // namespace sanquan::contracts
