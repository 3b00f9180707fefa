#include "contracts/earlier_rules/assets/before_5_appeal.h"

#include "contracts/assets/edition_log.h"
#include "contracts/assets/edition_stops.h"
#include "contracts/core/explain.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"

namespace sanquan::contracts {

Verdict check_edition_appeal_before_5(const ReadView& view, const Context& context,
                                      const wire::EditionRecord& edition) {
    if (share_of(*peek_asset(view, edition.asset()), context.sender) == 0) {
        return refuse(Code::kNotOwner,
                      {fact("organisation", context.sender), fact("asset", edition.asset())});
    }
    if (edition.status() != wire::EDITION_STOPPED || edition.stop().appealed_ms() != 0) {
        return refuse(Code::kEditionStatus, edition_facts(edition));
    }
    return series_of(view, edition.asset())->appealed_size() < kAppealedEditionsMax
               ? kPass
               : refuse(Code::kEditionsWaiting, {fact("asset", edition.asset())});
}

}  // namespace sanquan::contracts
