// Content that an asset had before it was processed. Pure.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// The asset's content at `time`. It is empty if too many processings have followed.
Bytes content_at(const ReadView& view, std::string_view code, const wire::AssetRecord& asset,
                 TimeMs time);

// Whether the asset has had `digest` and has other content now.
bool is_earlier_content(const ReadView& view, std::string_view code, const wire::AssetRecord& asset,
                        ByteView digest);

}  // namespace sanquan::contracts
