#include "contracts/money/supply.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/money/balances.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Supply supply_of(const ReadView& view, ByteView currency) {
    const auto record = peek<tables::Supply>(view, currency);
    if (!record) {
        return {};
    }
    const Result<Amount> issued = Amount::decode(record->issued());
    const Result<Amount> redeemed = Amount::decode(record->redeemed());
    SANQUAN_ASSERT(issued && redeemed);
    return {*issued, *redeemed};
}

void set_supply(Overlay& overlay, ByteView currency, const Supply& supply) {
    wire::SupplyRecord record;
    record.set_issued(supply.issued.encode());
    record.set_redeemed(supply.redeemed.encode());
    store(overlay, keys::supply(currency), record);
}

wire::CreditRecord issue_to(Overlay& overlay, ByteView member, const wire::Money& money,
                            TimeMs now) {
    Supply supply = supply_of(overlay, money.currency());
    const auto issued = supply.issued.plus(amount_of(money));
    SANQUAN_ASSERT(issued.has_value());  // it takes 2^39 of the largest issues
    supply.issued = *issued;
    set_supply(overlay, money.currency(), supply);
    credit(overlay, member, money.currency(), amount_of(money));
    wire::CreditRecord made;
    made.set_member(std::string(member));
    *made.mutable_money() = money;
    made.set_time_ms(now.value);
    return made;
}

void redeem_from(Overlay& overlay, ByteView member, const wire::Money& money) {
    Supply supply = supply_of(overlay, money.currency());
    const auto redeemed = supply.redeemed.plus(amount_of(money));
    SANQUAN_ASSERT(redeemed.has_value());  // never more than was issued
    supply.redeemed = *redeemed;
    set_supply(overlay, money.currency(), supply);
    debit(overlay, member, money);
}

Verdict require_debt_covered(const ReadView& view, const Context& context,
                             const std::string& member, const wire::Money& leaving) {
    const std::string& currency = leaving.currency();
    const auto debt = context.has(Change::kCorrectionsLeaveDebts)
                          ? peek<tables::BankDebt>(view, member, currency)
                          : nullptr;
    if (!debt) {
        return kPass;
    }
    const Result<Amount> spare = balance_of(view, member, currency).minus(amount_of(debt->owed()));
    return spare && amount_of(leaving) <= *spare
               ? kPass
               : refuse(Code::kDebtToBank,
                        {fact("member", member), fact("currency", currency),
                         fact("debt", amount_of(debt->owed()))},
                        {fact("amount_at_most", spare.value_or(Amount()))});
}

}  // namespace sanquan::contracts
