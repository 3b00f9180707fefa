// How money leaves a deposit for the order's payees. escrow.h says when. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/market/deposits/tenures.h"
#include "ledger/base/amount.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Writes the record, closes it when nothing is left, and keeps the escrow in step.
void store_deposit(Overlay& overlay, const std::string& order, wire::DepositRecord& deposit,
                   TimeMs now);

// Each payee gets what it lacks of its part of all that was drawn, so that many small claims pay what one large one would.
void pay_from_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                      wire::DepositRecord& deposit, Amount amount, std::vector<Fact>& facts);

// What the payee will still get if nothing more goes back to the buyer.
Amount outstanding_part(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order, const wire::DepositRecord& deposit,
                        const std::string& payee);

// Pays one payee at most that part, before the others get theirs.
void pay_ahead(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
               wire::DepositRecord& deposit, const std::string& payee, Amount amount,
               std::vector<Fact>& facts);

// Pays out what a ruling would have returned if the buyer had not been refunded already. Whoever bore that refund is paid
// first, because a seller would otherwise lose by having been generous.
void repay_refunds(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                   wire::DepositRecord& deposit, Amount amount, std::vector<Fact>& facts);

}  // namespace sanquan::contracts
