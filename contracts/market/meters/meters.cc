#include "contracts/market/meters/meters.h"

#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/money/balances.h"
#include "contracts/odrl/odrl.h"
#include "ledger/model/meter_keys.h"

namespace sanquan::contracts {

Found<wire::MeterRecord> find_open_meter(const ReadView& view, const Context& context,
                                         const std::string& id, MeterParty party) {
    const bool is_buyer = party == MeterParty::kBuyer;
    auto meter = load<wire::MeterRecord>(view, keys::meter(id));
    // SECURITY: somebody else's meter looks like one that does not exist.
    if (!meter || context.sender != (is_buyer ? meter->buyer() : meter->seller())) {
        return {{},
                refuse(Code::kMeterUnknown, {fact("meter", id)},
                       {fact("sender", is_buyer ? "the meter's buyer" : "the meter's seller")})};
    }
    if (meter->status() != wire::METER_OPEN) {
        return {{}, refuse(Code::kMeterClosed, {fact("meter", id)})};
    }
    return {std::move(*meter), kPass};
}

Amount rest_of_deposit(const wire::MeterRecord& meter) {
    return *amount_of(meter.deposit()).minus(amount_of(meter.paid()));
}

void end_meter_by(wire::MeterRecord& meter, TimeMs end) {
    if (end.value < meter.until_ms()) {
        meter.set_claim_until_ms(end.value + (meter.claim_until_ms() - meter.until_ms()));
        meter.set_until_ms(end.value);
    }
}

void store_meter(Overlay& overlay, const wire::MeterRecord& meter) {
    store(overlay, keys::meter(meter.id()), meter);
    const bool is_open = meter.status() == wire::METER_OPEN;
    if (meter.has_deposit() && is_open) {
        wire::EscrowRecord escrow;
        *escrow.mutable_money() = make_money(meter.deposit().currency(), rest_of_deposit(meter));
        store(overlay, keys::escrow(meter.id()), escrow);
    } else if (meter.has_deposit()) {
        overlay.erase(keys::escrow(meter.id()));
    }
    wire::ReferenceRecord entry;
    entry.set_subject(meter.id());
    for (const std::string& party : {meter.buyer(), meter.seller()}) {
        const Bytes key = keys::meter_of(party, meter.id());
        if (!is_open) {
            overlay.erase(key);
        } else if (!exists(overlay, key)) {
            store(overlay, key, entry);
        }
    }
}

bool reserves_uses(const ReadView& view, const wire::MeterRecord& meter) {
    return has_operand(peek_existing<tables::Grant>(view, meter.grant())->constraints(), "count");
}

void release_meter(Overlay& overlay, wire::MeterRecord meter, TimeMs time) {
    if (const Amount rest = rest_of_deposit(meter); !rest.is_zero()) {
        credit(overlay, meter.buyer(), meter.deposit().currency(), rest);
    }
    if (reserves_uses(overlay, meter)) {
        auto usage = load_existing<wire::UsageRecord>(overlay, keys::use(meter.grant()));
        usage.set_count(usage.count() - (meter.calls() - meter.claimed()));
        store(overlay, keys::use(meter.grant()), usage);
    }
    meter.set_status(wire::METER_CLOSED);
    meter.set_closed_ms(time.value);
    meter.clear_rounding();
    store_meter(overlay, meter);
}

}  // namespace sanquan::contracts
