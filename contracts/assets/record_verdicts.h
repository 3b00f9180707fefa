// Files an authority's verdict under the asset's content, where contracts/rights/content/content_verdicts.h finds it.
// A contract calls these after its own writes. They do nothing before kVerdictsFollowContent. Pure.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Files the asset's present level, ethics review, suspension and freeze.
void record_verdicts(Overlay& overlay, const Context& context, const std::string& code);

// The same for the asset behind a freeze's subject, if there is one.
void record_verdicts_of_subject(Overlay& overlay, const Context& context, ByteView subject);

// A security authority's grading replaces every earlier grading of the content.
void record_security_grading(Overlay& overlay, const Context& context,
                             const wire::ReviewGrading& grading);

// A review by an office of the whole network replaces every earlier one of its kind.
void record_content_review(Overlay& overlay, const Context& context,
                           const wire::RecordReview& review);

// Adds the fact `same_content_as` when another live asset was certified with this content first.
// Otherwise a certified asset becomes that first one. The outcome's subject is the asset.
Outcome flag_same_content(Overlay& overlay, const Context& context, Outcome outcome);

}  // namespace sanquan::contracts
