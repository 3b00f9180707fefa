// The report `money`.
#include "node/reports/money.h"

#include <map>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/meters/meters.h"
#include "contracts/money/deposit_records.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/state_keys.h"
#include "node/reports/figures.h"
#include "node/reports/reports.h"

namespace sanquan::reports {

Status locate_money(const Source& source, std::map<std::string, MoneyPlaces>& places) {
    if (places.empty()) {
        return {};
    }
    const auto add_balances = [&](const std::string& id, const wire::OrganisationRecord&) {
        for (auto& [currency, found] : places) {
            if (const auto balance = contracts::load<wire::BalanceRecord>(
                    source.state, keys::balance(id, currency))) {
                found.balances.add(*Amount::decode(balance->amount()));
            }
        }
    };
    const auto bind = [&](Total MoneyPlaces::* part, const std::string& currency, Amount amount) {
        if (const auto found = places.find(currency); found != places.end()) {
            (found->second.*part).add(amount);
            found->second.escrow.add(amount);
        }
    };
    SANQUAN_TRY(source.each<wire::OrganisationRecord>("organisation/", add_balances));
    SANQUAN_TRY(
        source.each<wire::DepositRecord>("deposit/", [&](const std::string&, const auto& deposit) {
            bind(&MoneyPlaces::deposits, deposit.price().currency(),
                 contracts::rest_of_deposit(deposit));
        }));
    SANQUAN_TRY(
        source.each<wire::MeterRecord>("meter/", [&](const std::string&, const auto& meter) {
            if (meter.has_deposit() && meter.status() == wire::METER_OPEN) {
                bind(&MoneyPlaces::meters, meter.deposit().currency(),
                     contracts::rest_of_deposit(meter));
            }
        }));
    return source.each<wire::OrderRecord>("order/", [&](const std::string&, const auto& order) {
        if (order.has_price() && order.status() != wire::SETTLED &&
            order.status() != wire::REFUNDED) {
            bind(&MoneyPlaces::orders, order.price().currency(),
                 contracts::amount_of(order.price()));
        }
    });
}

Result<Tables> money(const Source& source, const Options& /*options*/) {
    struct Supply {
        Amount issued;
        Amount redeemed;
    };
    std::map<std::string, Supply> supplies;
    std::map<std::string, MoneyPlaces> places;
    SANQUAN_TRY(source.each<wire::SupplyRecord>("supply/", [&](const std::string& currency,
                                                               const auto& record) {
        supplies[currency] = {*Amount::decode(record.issued()), *Amount::decode(record.redeemed())};
        places.try_emplace(currency);
    }));
    if (source.reader.sees_balances) {
        SANQUAN_TRY(locate_money(source, places));
    }
    Table table{"money",
                "资金",
                {{"currency", "币种"},
                 {"issued", "累计入金", kMoney},
                 {"redeemed", "累计出金", kMoney},
                 {"outstanding", "资金存量", kMoney},
                 {"held", "账户余额", kMoney},
                 {"escrow", "托管中", kMoney},
                 {"holders", "持有机构", kNumber}}};
    for (const auto& [currency, supply] : supplies) {
        SANQUAN_TRY_ASSIGN(const Amount outstanding, supply.issued.minus(supply.redeemed));
        std::vector<Cell> row{currency, supply.issued, supply.redeemed, outstanding};
        if (source.reader.sees_balances) {
            const MoneyPlaces& found = places[currency];
            row.insert(row.end(), {found.balances.value.to_string(), found.escrow.to_string(),
                                   found.balances.count});
        }
        row.resize(table.columns.size(), Cell::hidden());
        table.rows.push_back(std::move(row));
    }
    return Tables{table};
}

}  // namespace sanquan::reports
