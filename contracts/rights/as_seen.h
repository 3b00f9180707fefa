// Binds an office's decision to the asset that it looked at. Called by the contracts of certificates, reviews and listings. Pure.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// The digest of ledger/model/asset_as_seen.h for an asset that exists.
Digest present_as_seen(const ReadView& view, const Chain& chain, std::string_view code);

// Passes when `seen` is empty or is that digest: kCaseChanged.
Verdict require_as_seen(const ReadView& view, const Chain& chain, std::string_view code,
                        ByteView seen);

}  // namespace sanquan::contracts
