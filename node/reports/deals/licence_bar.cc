#include "node/reports/deals/licence_bar.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/gate/licensee.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/meter_records.h"
#include "contracts/policy/provision.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"

namespace sanquan::reports {
namespace {

contracts::Verdict check_unbarred(const ReadView& view, const contracts::Context& now,
                                  const std::string& id) {
    SANQUAN_TRY_PASS(grant_live(view, now, id));
    const auto chain = contracts::grant_chain(view, id);
    const wire::GrantRecord& grant = *chain.front().record;
    if (grant.right() != wire::USAGE || !now.has(contracts::Change::kGateDecidesGiving)) {
        return contracts::kPass;
    }
    const std::string& code = grant.asset();
    SANQUAN_TRY_PASS(require_active(view, now, grant.holder()));
    contracts::Taking taking{.kind = contracts::Taking::Kind::kDownload};
    if (!grant.order().empty()) {
        const auto order = contracts::peek_order(view, grant.order()).record;
        taking.purpose = order->purpose();
        if (contracts::find_call_offer(view, order->listing())) {
            taking.kind = contracts::Taking::Kind::kCall;
        }
    }
    if (contracts::Verdict taken = may_take(view, now, chain, taking); taken.refused()) {
        // The gate meets a withdrawal of consent first as a missing answer, which would tell the holder nothing.
        SANQUAN_TRY_PASS(
            require_not_withdrawn(view, now, code, contracts::peek_asset(view, code)->content()));
        return taken;
    }
    if (!contracts::approved_way(view, code) || !contracts::is_owners_gift(view, id) ||
        is_open_data(view, now, code)) {
        return contracts::kPass;
    }
    return may_receive(view, now, code, grant.holder()).refused()
               ? contracts::refuse(Code::kProvisionEnded)
               : tradable(view, now, code, {});
}

}  // namespace

Code licence_bar(const ReadView& view, const contracts::Context& now, const std::string& grant) {
    const contracts::Verdict verdict = check_unbarred(view, now, grant);
    return verdict.refused() ? verdict.refusal().code : Code::kOk;
}

}  // namespace sanquan::reports
