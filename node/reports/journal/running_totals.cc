#include "node/reports/journal/running_totals.h"

#include <cstdint>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/trade_log.h"
#include "ledger/model/escrow_keys.h"
#include "ledger/model/meter_keys.h"

namespace sanquan::journal {
namespace {

// The order whose deposit the operation may settle. Empty if there is none.
const std::string& order_settled_by(const wire::Operation& operation) {
    if (operation.has_resolve_complaint()) {
        return operation.resolve_complaint().order();
    }
    return operation.has_withdraw_complaint() ? operation.withdraw_complaint().order()
                                              : operation.settle_deposit().order();
}

Amount growth_of(const wire::Money& before, const wire::Money& after) {
    return *contracts::amount_of(after).minus(contracts::amount_of(before));
}

void count_claim(const wire::MeterRecord& before, const ReadView& state, Row& row) {
    const auto after = contracts::load_existing<wire::MeterRecord>(state, keys::meter(before.id()));
    row.detail = std::to_string(after.claimed() - before.claimed()) + " calls";
    row.currency = contracts::claim_currency(state, after);
    for (const Movement& part : row.movements) {
        row.amount = *row.amount.value_or(Amount()).plus(part.amount);
    }
    if (!row.amount) {
        row.kind = Kind::kUse;
    }
}

void count_deposit(const wire::DepositRecord& before, const ReadView& state, Row& row) {
    const auto after =
        contracts::load_existing<wire::DepositRecord>(state, keys::deposit(row.subject));
    const Amount paid = growth_of(before.drawn(), after.drawn());
    const Amount returned = growth_of(before.refunded(), after.refunded());
    row.detail = wire::DepositStatus_Name(after.status());
    if (!paid.is_zero()) {
        row.kind = Kind::kPaidUse;
        row.amount = paid;
    } else if (!returned.is_zero()) {
        row.kind = Kind::kRefund;
        row.amount = returned;
    } else {
        row.kind = before.status() == wire::DEPOSIT_DISPUTED ? Kind::kComplaint : Kind::kUse;
        row.amount.reset();
    }
}

void count_edition(std::uint32_t before, const ReadView& state, Row& row) {
    const std::uint32_t number = contracts::series_of(state, row.asset)->editions();
    if (number == before) {
        return;
    }
    row.detail = "EDITION " + std::to_string(number);
    if (const std::uint32_t replaces =
            contracts::find_edition(state, row.asset, number)->replaces();
        replaces != 0) {
        row.detail += " REPLACES " + std::to_string(replaces);
    }
}

}  // namespace

RunningTotals::RunningTotals(const wire::Operation& operation, const ReadView& before) {
    if (operation.has_claim_meter()) {
        meter_ = contracts::load<wire::MeterRecord>(before,
                                                    keys::meter(operation.claim_meter().meter()));
    } else if (operation.has_record_collection() || operation.process_asset().has_edition()) {
        const std::string& asset = operation.has_record_collection()
                                       ? operation.record_collection().asset()
                                       : operation.process_asset().asset();
        editions_ = contracts::series_of(before, asset)->editions();
    } else if (const std::string& order = order_settled_by(operation); !order.empty()) {
        deposit_ = contracts::load<wire::DepositRecord>(before, keys::deposit(order));
    }
}

void RunningTotals::count(const ReadView& after, Row& row) const {
    if (meter_) {
        count_claim(*meter_, after, row);
    } else if (deposit_) {
        count_deposit(*deposit_, after, row);
    } else if (editions_) {
        count_edition(*editions_, after, row);
    }
}

}  // namespace sanquan::journal
