// Pays an order's payees from its deposit. escrow.h decides when, and how much. Pure.
//
// Each payment splits the total drawn so far, and deducts what each payee has already received.
// Many small claims therefore pay what one large claim would.
//
// Example: the owner's share is 25%, and two claims draw 10 fen each. The first pays the owner 3
// (2.5 rounded up) and the seller 7. The owner's part of 20 is 5, so the second pays them 2 and 8.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/market/deposits/tenures.h"
#include "ledger/base/amount.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Writes the record, closes it when nothing is left, and keeps the escrow in step.
void store_deposit(Overlay& overlay, const std::string& order, wire::DepositRecord& deposit,
                   TimeMs now);

// Draws `amount` from the deposit, and divides it as described above.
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

// Pays out `amount`, which a ruling would have returned if the buyer had not been refunded already.
// Those who paid that refund come first, so that a voluntary refund never leaves them worse off.
void repay_refunds(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                   wire::DepositRecord& deposit, Amount amount, std::vector<Fact>& facts);

}  // namespace sanquan::contracts
