#include "contracts/market/orders/refunds.h"

#include <string_view>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/balances.h"
#include "contracts/money/deposit_records.h"
#include "ledger/codec/holding.pb.h"

namespace sanquan::contracts {

Amount refunded_by_seller(const ReadView& view, std::string_view order) {
    const auto record = peek<tables::Refund>(view, order);
    return record ? amount_of(record->refunded()) : Amount();
}

// A ruling before the settlement has already lowered the order's price.
Amount refundable(const ReadView& view, const wire::OrderRecord& order) {
    const auto deposit = find_deposit(view, order.id());
    const Amount returned = deposit ? amount_of(deposit->refunded()) : Amount();
    return *amount_of(order.price()).minus(returned)->minus(refunded_by_seller(view, order.id()));
}

void return_from_deposit(Overlay& overlay, const wire::OrderRecord& order,
                         wire::DepositRecord& deposit, Amount amount, std::vector<Fact>& facts) {
    if (!amount.is_zero()) {
        const std::string& currency = order.price().currency();
        credit(overlay, order.buyer(), currency, amount);
        deposit.mutable_refunded()->set_amount(
            amount_of(deposit.refunded()).plus(amount)->encode());
        facts.push_back(fact("refund", price_text(make_money(currency, amount))));
    }
}

}  // namespace sanquan::contracts
