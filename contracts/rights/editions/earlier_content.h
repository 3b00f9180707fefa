// Content that an asset had before it was processed. Pure.
#pragma once

#include <cstdint>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The edition that was newest when an order of a series was placed; 0 for any other order.
std::uint32_t ordered_edition(const ReadView& view, const wire::OrderRecord& order);

// That edition's content, or else the asset's when the order was placed. It is empty if too many processings have followed.
Bytes ordered_content(const ReadView& view, const wire::OrderRecord& order,
                      const wire::AssetRecord& asset);

// All operations of a block have the same time, so times cannot tell whether an order or a processing came first.
// The postconditions on content call these for each new one. Otherwise a seller could swap the content in the order's own block.
void track_processing(Overlay& overlay, std::string_view code, const wire::AssetRecord& asset);
void track_order(Overlay& overlay, const wire::OrderRecord& order, const wire::AssetRecord& asset);

// Whether the asset has had `digest` and has other content now.
bool is_earlier_content(const ReadView& view, std::string_view code, const wire::AssetRecord& asset,
                        ByteView digest);

}  // namespace sanquan::contracts
