#include "contracts/money/meter_records.h"

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::contracts {

Shared<wire::CallOffer> find_call_offer(const ReadView& view, std::string_view listing) {
    return peek<tables::CallOffer>(view, listing);
}

wire::Money price_of_one_call(const wire::CallOffer& offer) {
    // The listing was refused if this overflows.
    return make_money(offer.price().currency(), cost_of_calls(offer, 1).value_or(Amount()));
}

wire::RecordUse use_of(const ReadView& view, const wire::MeterRecord& meter) {
    wire::RecordUse use;
    use.set_grant(meter.grant());
    use.set_action(wire::USE);
    use.set_purpose(meter.purpose());
    use.set_recipient(meter.recipient());
    use.set_spatial(meter.spatial());
    use.set_count(meter.calls());
    if (const auto offer = find_call_offer(view, meter.listing()); offer && offer->has_price()) {
        *use.mutable_paid() = price_of_one_call(*offer);
    }
    return use;
}

bool has_ended(const wire::MeterRecord& meter, TimeMs time) {
    return time.value >= meter.until_ms() || meter.claimed() == meter.calls();
}

}  // namespace sanquan::contracts
