#include "node/gateway/views/assets/copy_view.h"

#include <boost/json/array.hpp>

#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_claims.h"
#include "contracts/rights/grants/rights_query.h"

namespace sanquan::node {
namespace {

contracts::ContentClaim shown_claim(const ReadView& view, const contracts::Context& context,
                                    const std::string& code, const wire::AssetRecord& asset) {
    const bool may_be_certified =
        asset.certificate().empty() && !contracts::has_ended(asset.status());
    if (may_be_certified || contracts::twin_rests(view, code, asset)) {
        return contracts::claim_to(view, context, code, asset, asset.content());
    }
    const wire::ContentTiesRecord ties = contracts::load_ties(view, code);
    return {ties.copy_of(), ties.title()};
}

}  // namespace

void add_copies(const StateSnapshot& state, const Chain& chain, const std::string& code,
                const wire::AssetRecord& asset, const MaybeViewer& viewer,
                boost::json::object& shown) {
    const ReadView& view = *state.view;
    const contracts::Context context = contracts::question_context(
        contracts::block_on(view, chain, state.height.next(), state.time));
    if (!viewer || !context.has(contracts::Change::kRightsFollowContent)) {
        return;
    }
    const contracts::ContentClaim claim = shown_claim(view, context, code, asset);
    if (claim.lacks_title()) {
        const auto command = [&](std::string_view form) {
            return contracts::copy_command(form, code, asset.content());
        };
        shown["copy"] = {{"copy_of", claim.earlier},
                         {"copy_title", "COPY_NEEDS_CONSENT"},
                         {"owners_consent", command(contracts::kCopyConsentForm)},
                         {"authority_decides", command(contracts::kCopyDecisionForm)}};
    } else if (!claim.earlier.empty()) {
        shown["copy"] = {{"copy_of", claim.earlier},
                         {"copy_title", wire::CopyTitle_Name(claim.title)}};
    }
    const wire::TwinsRecord twins = contracts::twins_of(view, code).record;
    if (!twins.copies().empty()) {
        shown["consented_copies"] =
            boost::json::array(twins.copies().begin(), twins.copies().end());
    }
}

}  // namespace sanquan::node
