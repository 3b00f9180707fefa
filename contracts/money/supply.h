// How much money of a currency exists: what the settlement banks issued and redeemed.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/codec/bank.pb.h"
#include "ledger/state/overlay.h"

namespace sanquan::contracts {

struct Supply {
    Amount issued;    // ever
    Amount redeemed;  // ever
};

Supply supply_of(const ReadView& view, ByteView currency);
void set_supply(Overlay& overlay, ByteView currency, const Supply& supply);

// These change the supply and the member's balance together. A redemption needs require_funds first.
wire::CreditRecord issue_to(Overlay& overlay, ByteView member, const wire::Money& money,
                            TimeMs now);
void redeem_from(Overlay& overlay, ByteView member, const wire::Money& money);

// The balance that `leaving` leaves behind covers the member's debt (contracts/bank/debts.h): kDebtToBank.
Verdict require_debt_covered(const ReadView& view, const Context& context,
                             const std::string& member, const wire::Money& leaving);

}  // namespace sanquan::contracts
