#include "contracts/earlier_rules/market/before_4_meter.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/revenue/use_payment.h"

namespace sanquan::contracts {
namespace {

Payout payout_of_meter(const ReadView& view, const wire::MeterRecord& meter, Amount price) {
    return payout_of(make_money(meter.deposit().currency(), price),
                     grant_chain(view, meter.grant()), view);
}

}  // namespace

Verdict check_claim_before_4(const ReadView& view, const Context& context,
                             const wire::MeterRecord& meter) {
    // The owners may have changed since the opening, and their dues must still fit into a price.
    return meter.has_deposit() ? check_payout(payout_of_meter(view, meter, Amount()), context, view)
                               : kPass;
}

PayoutParts meter_parts_before_4(const ReadView& view, const Context& context,
                                 const wire::MeterRecord& meter, Amount sum) {
    return payout_parts(payout_of_meter(view, meter, sum), context, view);
}

}  // namespace sanquan::contracts
