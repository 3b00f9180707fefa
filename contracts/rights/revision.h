// When an asset's content, or what rests on it, last changed. A sale asks this so that the buyer gets what it signed for.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Call this before an operation changes the asset's content or burdens the asset.
void note_revision(Overlay& overlay, const Context& context, const std::string& code);

// The same for a grant. What owners grant themselves is not a burden, because a sale ends it.
void note_grant(Overlay& overlay, const Context& context, const wire::GrantRight& terms);

// The time of the last change that `party` may not know of; 0 if there is none.
TimeMs last_unseen_change(const ReadView& view, const Context& context, const std::string& code,
                          const wire::AssetRecord& asset, const std::string& party);

}  // namespace sanquan::contracts
