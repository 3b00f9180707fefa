// The operations by which an owner gives provided data to one party and takes it back, so that clients only sign.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::steps {

wire::Operation consent_operation(const std::string& code, const std::string& party,
                                  const std::string& purpose = {});
// It runs as long as the ledger allows, because the owner can withdraw it at any time.
wire::Operation free_licence(const ReadView& view, const contracts::Context& context,
                             const std::string& code, const std::string& party);
// Those that are in force.
std::vector<std::string> free_licences_of(const ReadView& view, const contracts::Context& context,
                                          const std::string& code, const std::string& party);

std::vector<wire::Operation> approval_operations(const ReadView& view,
                                                 const contracts::Context& context,
                                                 const wire::StatementRecord& application);
// Without a party, they withdraw the dataset. Empty if there is nothing to withdraw.
std::vector<wire::Operation> withdrawal_operations(const ReadView& view,
                                                   const contracts::Context& context,
                                                   const std::string& code,
                                                   const std::string& party);

}  // namespace sanquan::steps
