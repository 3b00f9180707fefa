// Pays out and refunds a subscription's deposit, by the earnings that account.h computes. Only
// escrow.cc calls this, for an open or disputed deposit. Pure.
//
// Example: three months cost 120 fen. The first month's 40 have been released when the buyer
// complains, so 80 are in dispute. A ruling for 25% returns 20, and the subscription continues. The
// payees can now get at most 100 in all.
#pragma once

#include <cstdint>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/base/amount.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Returns what the payees have earned in completed months and have not yet been paid.
Amount releasable_months(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);

// Marks those months as released, so that no complaint covers them. Returns the part of the price
// that is neither released nor awarded to the buyer.
Amount fix_released_months(Overlay& overlay, const Context& context,
                           const wire::OrderRecord& order);

// The caller stores the deposit, here and below.
void pay_released_months(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                         wire::DepositRecord& deposit, std::vector<Fact>& facts);

// Refunds `basis_points` of that part, rounded down. The subscription continues unless all of it is
// refunded.
void award_from_account(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                        wire::DepositRecord& deposit, std::uint32_t basis_points,
                        std::vector<Fact>& facts);

// Pays what was earned until `lost`, and refunds the rest. `lost` is kUntilDecided if the licence
// ran its full term. Returns false if nothing was earned.
bool close_account(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                   wire::DepositRecord& deposit, TimeMs lost, std::vector<Fact>& facts);

// `due` is what a deposit for calls is about to return to the buyer. As far as the payees have
// already refunded that from their own balances, this pays them instead. Returns the sum that it
// paid.
Amount repay_prepaid(Overlay& overlay, const wire::OrderRecord& order, wire::DepositRecord& deposit,
                     Amount due, std::vector<Fact>& facts);

}  // namespace sanquan::contracts
