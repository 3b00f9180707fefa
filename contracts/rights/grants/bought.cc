#include "contracts/rights/grants/bought.h"

#include "contracts/core/explain.h"
#include "contracts/odrl/odrl_usable.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/grants/paid.h"

namespace sanquan::contracts {

bool pays_agreed_fee(const ReadView& view, const Context& context, const GrantLink& licence,
                     const wire::Money& each) {
    if (!context.has(Change::kRightsUsable) ||
        !is_paid(view, context, licence.id, *licence.record)) {
        return false;
    }
    const auto fee = least_payment(licence.record->constraints());
    return fee && fee->currency() == each.currency() && fee->amount() == each.amount();
}

Verdict usable_by_buyer(const ReadView& view, const Context& context, const std::string& code,
                        const std::string& purpose) {
    const wire::AssetRecord asset = load_asset(view, code);
    if (asset.level() >= wire::CORE) {
        return refuse(Code::kLevelCore,
                      {fact("asset", code), fact("level", name_of(asset.level()))},
                      {fact("level_at_most", name_of(wire::IMPORTANT))});
    }
    SANQUAN_TRY_PASS(no_negative_review(code, asset));
    SANQUAN_TRY_PASS(no_inherited_ban(view, context, code, asset));
    return ethics_reviewed(view, context, code, purpose);
}

}  // namespace sanquan::contracts
