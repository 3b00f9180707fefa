// Takes a paid call from the buyer to the seller's service and back, and charges it exactly once.
#pragma once

#include <filesystem>
#include <memory>

#include "client/seller/calls/known_meters.h"
#include "client/seller/calls/meter_ledger.h"

namespace sanquan::seller {

struct CallSettings {
    std::filesystem::path folder;  // of the buyers' logs
    ChainId chain;
    Bytes tls_key;  // as the ledger names it; a pass is good for this key alone
    ClaimSchedule rhythm;
};

std::unique_ptr<AsyncHandler> make_call_handler(CallSettings settings, CallLinks links,
                                                NetworkThread& network);

}  // namespace sanquan::seller
