// Limits the power of a single authority over an asset. A suspension expires unless the leading
// group ratifies it, a cancellation can be appealed, and another office may decide when the
// responsible one is overdue. Called by the asset contracts. Pure.
//
// Example: freeze.ratification_periods is 5 working days, and an office suspends an asset on Monday
// 1 March. Without ratification, the suspension expires at 00:00 on 9 March. If the office also
// freezes the asset on 4 March, that freeze must be ratified by the same moment. The office must
// then wait for the 5 working days after 9 March, and can stop the asset again on 17 March.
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

// Whether the end of the asset `code` costs the sender a right in that asset or, if `product` is
// not empty, in that product made from it.
bool loses_right_with(const ReadView& view, const Context& context, const std::string& code,
                      const std::string& product);

// Whether the objection was upheld on an appeal by somebody who is neither a largest owner nor in
// the leading group. Such a lost appeal does not use up the appeal of a larger owner.
bool leaves_owners_appeal(const ReadView& view, const Context& context,
                          const wire::AssetRecord& asset, const wire::ObjectionRecord& objection);

}  // namespace sanquan::contracts
