// What a frozen party may still do: the column `frozen` of ledger/model/operations.def. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

bool may_send_while_frozen(const wire::Operation& operation, const Context& context);

}  // namespace sanquan::contracts
