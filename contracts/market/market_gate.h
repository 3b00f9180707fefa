// The market's questions to the gate (contracts/gate/gate.h). Under earlier rules, each gives the answer of that version. Pure.
#pragma once

#include <cstddef>
#include <string>

#include "contracts/core/contract.h"
#include "contracts/rights/sources.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The sender is the seller.
Verdict may_list(const ReadView& view, const Context& context, const wire::CreateListing& terms);

// The sender is the buyer. The listing's split must also still name every owner.
Verdict may_order(const ReadView& view, const Context& context, const wire::ListingRecord& listing,
                  const wire::PlaceOrder& order, ByteView content = {});

// A delivery, or the confirmation of a sealed copy. `content` is empty for the asset's present one.
Verdict may_hand_over(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                      const wire::CreateListing& terms, ByteView content);

// A sale of shares, or of the whole asset if `seller` is empty. `asset` is the record of `code`.
Verdict may_sell(const ReadView& view, const Context& context, const std::string& code,
                 const wire::AssetRecord& asset, const std::string& seller,
                 const std::string& buyer, std::size_t source_grants_max = kSourceGrantsMax);

}  // namespace sanquan::contracts
