// What a party can do now about an order that went wrong. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::reports {

struct Remedy {
    std::string kind;
    std::string command;  // the reader fills in the capitals
};

// All three ask about the sender of `now`, and need rules version 4.
std::vector<Remedy> remedies_for(const ReadView& view, const contracts::Context& now,
                                 const wire::OrderRecord& order);
bool may_complain(const ReadView& view, const contracts::Context& now,
                  const wire::OrderRecord& order);
bool may_withdraw_complaint(const ReadView& view, const contracts::Context& now,
                            const wire::OrderRecord& order);

}  // namespace sanquan::reports
