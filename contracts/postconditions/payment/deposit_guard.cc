// Keeps a deposit in step with the meters that draw on it, and with the agreement that paid it.
#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/money/deposit_records.h"
#include "contracts/postconditions/payment/guards.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/escrow_keys.h"

namespace sanquan::contracts::payment {

void count_open_meter(WriteSet& writes, const Written<wire::MeterRecord>& meter) {
    const bool is_open = meter.after->status() == wire::METER_OPEN;
    if ((meter.before && is_open) ||
        !is_running(deposit_status(writes.overlay, meter.after->order()))) {
        return;
    }
    wire::DepositRecord deposit = *find_deposit(writes.overlay, meter.after->order());
    deposit.set_open_meters(is_open ? deposit.open_meters() + 1 : deposit.open_meters() - 1);
    store(writes.overlay, keys::deposit(meter.after->order()), deposit);
}

Verdict enter_draw_in_agreement(WriteSet& writes, const Written<wire::DepositRecord>& deposit) {
    const auto link = peek<tables::OrderAgreement>(writes.overlay, deposit.id);
    if (!link || !deposit.before ||
        deposit.before->drawn().amount() == deposit.after->drawn().amount()) {
        return kPass;
    }
    wire::AgreementRecord agreement = find_agreement(writes.overlay, link->subject()).record;
    for (int i = 0; i < deposit.after->paid_size(); ++i) {
        const wire::SettlementPart& part = deposit.after->paid(i);
        const Amount earlier = i < deposit.before->paid_size()
                                   ? *Amount::decode(deposit.before->paid(i).amount())
                                   : Amount();
        auto& entry = entry_between(agreement, deposit.after->buyer(), part.organisation(),
                                    deposit.after->price().currency());
        SANQUAN_TRY_PASS(
            add_to_total(*entry.mutable_paid(), *Amount::decode(part.amount())->minus(earlier)));
    }
    store(writes.overlay, keys::agreement(agreement.id()), agreement);
    return kPass;
}

}  // namespace sanquan::contracts::payment
