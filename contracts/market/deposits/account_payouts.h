// Moves a deposit as its account says (account.h). Only escrow.cc calls this, for a running deposit. Pure.
#pragma once

#include <cstdint>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/base/amount.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// What the payees lack of the full months that were earned.
Amount releasable_months(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);

// Puts those months beyond complaint, and returns the part of the price that is still undecided.
Amount fix_released_months(Overlay& overlay, const Context& context,
                           const wire::OrderRecord& order);

// The caller stores the deposit, here and below.
void pay_released_months(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                         wire::DepositRecord& deposit, std::vector<Fact>& facts);

// Carries out a ruling on the undecided part. Unless that is all of it, the subscription runs on.
void award_from_account(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                        wire::DepositRecord& deposit, std::uint32_t basis_points,
                        std::vector<Fact>& facts);

// Pays what was earned until the licence was `lost`, if it was, and returns the rest. False if nothing was earned.
bool close_account(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                   wire::DepositRecord& deposit, TimeMs lost, std::vector<Fact>& facts);

// For a deposit of calls: repays as much of `due` as the payees have refunded from their balances, and returns that sum.
Amount repay_prepaid(Overlay& overlay, const wire::OrderRecord& order, wire::DepositRecord& deposit,
                     Amount due, std::vector<Fact>& facts);

}  // namespace sanquan::contracts
