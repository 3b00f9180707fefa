// ClaimMeter 结算调用: the seller shows a total that the meter's key has signed, and is paid for the calls that it answered.
//
// The calls were judged when the meter was opened. The ledger cannot tell when one was answered, so no later revocation,
// freeze or expiry refuses a claim. The deposit bounds what a claim can move.
#include <algorithm>
#include <limits>
#include <optional>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/earlier_rules/market/before_4_meter.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/meters/meter_split.h"
#include "contracts/market/meters/meters.h"
#include "contracts/money/meter_records.h"
#include "contracts/rights/revenue/use_payment.h"
#include "ledger/model/meter_messages.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::contracts {
namespace {

// The buyer can raise both sums by other uses. They stop at their greatest value, because that must not block a claim.
void note_claimed_calls(Overlay& overlay, const wire::MeterRecord& meter, std::uint64_t calls,
                        Amount paid, TimeMs time) {
    const Bytes key = keys::use(meter.grant());
    auto usage = load<wire::UsageRecord>(overlay, key).value_or(wire::UsageRecord());
    if (!reserves_uses(overlay, meter)) {
        const std::uint64_t room = std::numeric_limits<std::uint64_t>::max() - usage.count();
        usage.set_count(usage.count() + std::min(calls, room));
    }
    if (usage.first_use_ms() == 0) {
        usage.set_first_use_ms(time.value);
    }
    usage.set_last_use_ms(time.value);
    if (!paid.is_zero()) {
        note_paid(usage, make_money(meter.deposit().currency(), paid));
    }
    store(overlay, key, usage);
}

// Otherwise the former owners, or the friend of a removed employee, could go on earning for as long as the buyer leaves the meter open.
Verdict require_timely_claim(const ReadView& view, const wire::MeterRecord& meter, TimeMs time) {
    const TimeMs last{with_owners_change(view, meter).claim_until_ms()};
    return last.value == meter.claim_until_ms() || time <= last
               ? kPass
               : refuse(Code::kMeterEnded, {fact("block_time", time), fact("claim_until", last)});
}

}  // namespace

Verdict ClaimMeterContract::preflight(const Operation& /*operation*/, const Context& /*context*/) {
    return kPass;
}

Verdict ClaimMeterContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Operation& claim = stage.operation;
    const Context& context = stage.context;
    const auto [meter, verdict] =
        find_open_meter(view, context, claim.meter(), MeterParty::kSeller);
    SANQUAN_TRY_PASS(verdict);
    if (claim.calls() <= meter.claimed()) {
        return refuse(Code::kMeterClaimed,
                      {fact("calls", claim.calls()), fact("calls_claimed", meter.claimed())});
    }
    if (claim.calls() > claim.total() || claim.total() > meter.calls()) {
        return refuse(Code::kMeterTotal,
                      {fact("calls", claim.calls()), fact("signed_total", claim.total())},
                      {fact("at_most", std::min(claim.total(), meter.calls()))});
    }
    const Result<PublicKey> key = from_wire(meter.key());
    if (!key || !verify(*key, total_message(context.chain.id, meter.id(), claim.total()),
                        claim.signature())) {
        return refuse(Code::kMeterSignature, {fact("signed_total", claim.total())});
    }
    if (!context.has(Change::kMetersKeepTheirSplit)) {
        return check_claim_before_4(view, context, meter);
    }
    return require_timely_claim(view, meter, context.time);
}

Outcome ClaimMeterContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Context& context = stage.context;
    wire::MeterRecord meter =
        find_open_meter(overlay, context, stage.operation.meter(), MeterParty::kSeller).record;
    const std::uint64_t calls = stage.operation.calls() - meter.claimed();
    meter.set_claimed(stage.operation.calls());
    const Amount before = amount_of(meter.paid());
    // This is no more than the deposit, which was computed without overflow.
    const Amount after =
        *cost_of_calls(*find_call_offer(overlay, meter.listing()), meter.claimed());
    const Amount paid = *after.minus(before);
    Outcome outcome{meter.id(),
                    {fact("asset", meter.asset()), fact("calls", calls),
                     fact("calls_claimed", meter.claimed())}};
    if (!paid.is_zero()) {
        const std::string& currency = meter.deposit().currency();
        outcome.facts.push_back(fact("paid", price_text(make_money(currency, paid))));
        const auto split = context.has(Change::kMetersKeepTheirSplit)
                               ? std::optional(split_of_meter(overlay, context, meter))
                               : std::nullopt;
        const auto parts_of = [&](Amount sum) {
            return split ? by_payee(divide(sum, *split))
                         : meter_parts_before_4(overlay, context, meter, sum);
        };
        const std::vector<Fact> payees =
            pay_parts(overlay, currency,
                      split_growth(*meter.mutable_rounding(), meter.seller(), currency,
                                   parts_of(before), parts_of(after)));
        outcome.facts.insert(outcome.facts.end(), payees.begin(), payees.end());
        meter.mutable_paid()->set_amount(after.encode());
    }
    note_claimed_calls(overlay, meter, calls, paid, context.time);
    store_meter(overlay, meter);
    draw_deposit(overlay, context, meter, calls, outcome.facts);
    return outcome;
}

}  // namespace sanquan::contracts
