// What keeps one office from deciding alone and for ever: a suspension has a term, a cancellation can be
// appealed, and a silent office has stand-ins. Called by the asset contracts. Pure.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Freezes and suspensions of an asset share one deadline for ratification and one pause after it, since an
// office could otherwise alternate between them: kStopRenewed.
Verdict check_stop_renewal(const ReadView& view, const Context& context, std::string_view code);

// The deadline for ratifying a freeze or suspension of the asset that begins now.
TimeMs ratification_deadline(const ReadView& view, const Context& context, std::string_view code);

// Records the term of a suspension and returns its end.
TimeMs begin_suspension(Overlay& overlay, const Context& context,
                        const wire::ChangeAssetStatus& change);
void end_suspension(Overlay& overlay, const Context& context, std::string_view code);

// Whether the sender is an impartial member of the leading group, and that group has not ratified the suspension.
bool may_overrule_suspension(const ReadView& view, const Context& context, std::string_view code,
                             const wire::AssetRecord& asset);

// For an authority that cancels or refuses an asset: kMissingField, kAuthorityHeard.
Verdict check_ruling(const ReadView& view, const Context& context,
                     const wire::ChangeAssetStatus& change);

// Records that ruling as the authority's own upheld objection, which an owner can appeal before the returned time.
TimeMs record_ruling(Overlay& overlay, const Context& context,
                     const wire::ChangeAssetStatus& change);

// Whether the sender may decide a matter that has waited for the responsible office since `due`.
bool replaces_silent_office(const ReadView& view, const Context& context,
                            const wire::AssetRecord& asset, TimeMs due);

// Whether the sender loses a right with the asset: its own, or one in `product`, which may be empty.
bool loses_right_with(const ReadView& view, const Context& context, const std::string& code,
                      const std::string& product);

// Whether such a party, or a smaller owner, appealed against the asset's end and lost. A larger owner can still appeal.
bool leaves_owners_appeal(const ReadView& view, const Context& context,
                          const wire::AssetRecord& asset, const wire::ObjectionRecord& objection);

}  // namespace sanquan::contracts
