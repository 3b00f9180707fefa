// Takes a sealed order from wherever the ledger says that it is to the checked file, or to the refund. Main thread only.
#pragma once

#include <cstdint>

#include "client/trade/buy/order.h"
#include "client/trade/buy/receive.h"

namespace sanquan::trade {

class SealedListener {
  public:
    virtual ~SealedListener() = default;

    virtual void on_copy_confirmed(const Order& order) = 0;
    // The proof against this chunk is about to be sent.
    virtual void on_bad_chunk(std::uint64_t index) = 0;
};

// Keeps `order` current. If it succeeds, the output has the ordered content, or the order is refunded or complained of.
// kCopyLost, kWrongContent (it is too late for a proof).
Status receive_sealed(Buyer& buyer, const ReceiveOptions& options, IncomingFile& file, Order& order,
                      SealedListener& listener);

// Deletes the copy of a refunded order, and says why the money came back: kCheatProven, kOrderRefunded.
Error end_refunded(const Session& session, const ReceiveOptions& options, const Order& order);

}  // namespace sanquan::trade
