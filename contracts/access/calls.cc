// May a buyer make a call?
#include "contracts/access/questions.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/gate/licensee.h"
#include "contracts/market/meters/meter_split.h"
#include "contracts/market/meters/meters.h"
#include "contracts/money/balances.h"
#include "contracts/money/meter_records.h"
#include "contracts/rights/asset_records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts::questions {
namespace {

// A call is allowed while the buyer could close its meter and open one for that call.
Verdict try_call(const wire::MeterRecord& meter, const wire::CallOffer& offer, const Context& now,
                 Overlay& scratch) {
    if (meter.status() != wire::METER_OPEN) {
        return refuse(Code::kMeterClosed);
    }
    if (has_ended(with_owners_change(scratch, meter), now.time)) {
        return refuse(Code::kMeterEnded);
    }
    release_meter(scratch, meter, now.time);
    wire::Operation operation;
    wire::OpenMeter& opening = *operation.mutable_open_meter();
    opening.set_reference("trial");
    scratch.erase(keys::reference(meter.buyer(), kMeterReference, opening.reference()));
    opening.set_order(meter.order());
    opening.set_calls(1);
    *opening.mutable_key() = meter.key();
    opening.set_until_ms(now.time.value + 1);
    opening.set_purpose(meter.purpose());
    opening.set_recipient(meter.recipient());
    opening.set_spatial(meter.spatial());
    if (offer.has_price()) {
        *opening.mutable_deposit() = price_of_one_call(offer);
        // An earlier claim may have paid for this call by its rounding.
        if (require_funds(scratch, meter.buyer(), opening.deposit()).refused()) {
            credit(scratch, meter.buyer(), offer.price().currency(), amount_of(opening.deposit()));
        }
    }
    return try_out(operation, meter.buyer(), now, scratch);
}

}  // namespace

Verdict check_calls(const ReadView& view, const Context& now, const AccessTerms& terms) {
    if (!terms.calls) {
        return refuse(Code::kCallsNotOffered);
    }
    SANQUAN_TRY_PASS(require_active(view, now, terms.seller));
    if (terms.fingerprint.empty()) {
        return refuse(Code::kAccessNoContent);
    }
    Overlay scratch(view);
    if (terms.meter) {
        return try_call(*terms.meter, *terms.calls, now, scratch);
    }
    Taking taking{Taking::Kind::kCall};
    if (terms.calls->has_price()) {
        taking.price = price_of_one_call(*terms.calls);
    }
    return terms.basis == AccessBasis::kOrder ? try_order(terms, taking, now, scratch)
                                              : try_use(terms.grant, taking, now, scratch);
}

}  // namespace sanquan::contracts::questions
