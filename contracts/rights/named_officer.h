// The responsible officer that a registration named, while it has not signed.
#pragma once

#include <string>
#include <string_view>

#include "ledger/codec/state_asset.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {

// The organisation that may still accept the office, or empty.
std::string waiting_officer(const ReadView& view, std::string_view code,
                            const wire::AssetRecord& asset);

}  // namespace sanquan::contracts
