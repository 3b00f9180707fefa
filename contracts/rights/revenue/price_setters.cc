#include "contracts/rights/revenue/price_setters.h"

#include <set>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/revenue/minority.h"
#include "contracts/rights/revenue/revenue_terms.h"

namespace sanquan::contracts {

Verdict require_price_setters(const ReadView& view, const Context& context,
                              const std::string& asset, const std::string& grant) {
    if (!context.has(Change::kMinimumPriceBindsPlans)) {
        return kPass;
    }
    Verdict verdict;
    std::set<std::string> named;
    for (const RoyaltySource& source : royalty_sources_of(view, asset, grant)) {
        if (!source.terms || !source.terms->has_price_min() ||
            (require_owner_signatures(view, context, *source.record).passed() &&
             require_pact_allows_gift(view, context, source.asset).passed())) {
            continue;
        }
        if (verdict.passed()) {
            verdict = refuse(Code::kBelowLeastPrice, {fact("asset", source.asset)});
        }
        for (const wire::OwnershipShare& owner : source.record->owners()) {
            if (require_signer(view, context, owner.organisation()).refused() &&
                named.insert(owner.organisation()).second) {
                verdict.refusal().would_pass.push_back(fact("signature_of", owner.organisation()));
            }
        }
    }
    return verdict;
}

Verdict require_early_end_signed(const ReadView& view, const Context& context,
                                 const wire::GrantRecord& licence) {
    return context.has(Change::kMinimumPriceBindsPlans) &&
                   is_running(deposit_status(view, licence.order()))
               ? require_price_setters(view, context, licence.asset(), licence.parent())
               : kPass;
}

}  // namespace sanquan::contracts
