// Takes a sealed order from wherever the ledger says that it is to the checked file, or to the refund. Main thread only.
#pragma once

#include <string>

#include "client/cli/buy/receive.h"

namespace sanquan::cli::buy {

// What the buyer must know before it signs a sealed order.
std::string sealed_notice(const Context& context);

// Keeps `order` current. If it succeeds, the output has the ordered content, or the order is refunded or complained of.
// `is_present` says that the output has it already. kCopyLost, kWrongContent (it is too late for a proof).
Status receive_sealed(Buyer& buyer, const ReceiveFlags& flags, IncomingFile& file, bool is_present,
                      Order& order);

// Deletes the copy of a refunded order, and says why the money came back: kCheatProven, kOrderRefunded.
Error end_refunded(const Context& context, const ReceiveFlags& flags, const Order& order);

}  // namespace sanquan::cli::buy
