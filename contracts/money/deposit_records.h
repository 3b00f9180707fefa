// Reads the record of a deposit (contracts/market/deposits/escrow.h). Its table is empty before rules version 4. Pure.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/base/amount.h"
#include "ledger/codec/escrow.pb.h"

namespace sanquan::contracts {

// Null unless the order's settlement left its price in escrow.
Shared<wire::DepositRecord> find_deposit(const ReadView& view, std::string_view order);

// DEPOSIT_STATUS_UNSPECIFIED for an order without a deposit.
wire::DepositStatus deposit_status(const ReadView& view, std::string_view order);

// Whether a part of the deposit is still in escrow.
inline bool is_running(wire::DepositStatus status) {
    return status == wire::DEPOSIT_OPEN || status == wire::DEPOSIT_DISPUTED;
}

// What is still in escrow.
Amount rest_of_deposit(const wire::DepositRecord& deposit);

// No call is made on money that may go back or has gone back: kCallsDisputed, kNoDeposit.
Verdict require_calls_covered(const ReadView& view, std::string_view order);

}  // namespace sanquan::contracts
