// CloseMeter 关闭计量账户: the rest of the deposit and of the uses goes back to the buyer.
//
// The seller closes at once, and so gives up what it has not claimed. The buyer first ends the calls, and closes when
// the seller has had its time to claim. Neither party's silence locks the money.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/meters/meter_split.h"
#include "contracts/market/meters/meters.h"
#include "ledger/codec/split.pb.h"

namespace sanquan::contracts {
namespace {

Found<wire::MeterRecord> meter_to_close(const wire::CloseMeter& operation, const Context& context,
                                        const ReadView& view) {
    return find_open_meter(view, context, operation.meter(),
                           operation.all_claimed() ? MeterParty::kSeller : MeterParty::kBuyer);
}

// BOUND: this light operation looks at no source. If a source's owners change, the buyer ends the meter as usual.
bool is_past_owners_change(const ReadView& view, const wire::MeterRecord& meter, TimeMs time) {
    const auto change = peek<tables::GrantOwners>(view, meter.asset());
    return meter.has_deposit() && change && change->changed_ms() > meter.opened_ms() &&
           time.value > change->changed_ms() + (meter.claim_until_ms() - meter.until_ms());
}

bool may_close_now(const ReadView& view, const wire::CloseMeter& operation,
                   const wire::MeterRecord& meter, TimeMs time) {
    return operation.all_claimed() || meter.claimed() == meter.calls() ||
           time.value > with_openers_end(view, meter).claim_until_ms() ||
           is_past_owners_change(view, meter, time);
}

}  // namespace

Verdict CloseMeterContract::preflight(const Operation& /*operation*/, const Context& /*context*/) {
    return kPass;
}

Verdict CloseMeterContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const TimeMs time = stage.context.time;
    const auto [meter, verdict] = meter_to_close(stage.operation, stage.context, view);
    SANQUAN_TRY_PASS(verdict);
    return time.value < meter.until_ms() || may_close_now(view, stage.operation, meter, time)
               ? kPass
               : refuse(Code::kMeterTooEarly, {fact("block_time", time)},
                        {fact("block_time after", TimeMs{meter.claim_until_ms()})});
}

Outcome CloseMeterContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const TimeMs time = stage.context.time;
    wire::MeterRecord meter = meter_to_close(stage.operation, stage.context, overlay).record;
    if (!may_close_now(overlay, stage.operation, meter, time)) {
        meter = with_openers_end(overlay, meter);
        end_meter_by(meter, time);
        store_meter(overlay, meter);
        return {meter.id(),
                {fact("status", "ENDED"), fact("claim_until", TimeMs{meter.claim_until_ms()})}};
    }
    Outcome outcome{meter.id(), {fact("status", "CLOSED"), fact("calls_claimed", meter.claimed())}};
    if (meter.has_deposit()) {
        outcome.facts.push_back(fact(
            "refund", price_text(make_money(meter.deposit().currency(), rest_of_deposit(meter)))));
    }
    release_meter(overlay, meter, time);
    return outcome;
}

}  // namespace sanquan::contracts
