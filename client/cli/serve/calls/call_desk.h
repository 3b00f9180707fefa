// Takes a paid call from the buyer to the seller's service and back, and charges it exactly once.
#pragma once

#include <filesystem>
#include <memory>

#include "client/cli/serve/calls/call_office.h"
#include "client/cli/serve/calls/meter_book.h"

namespace sanquan::cli {

struct CallSettings {
    std::filesystem::path folder;  // of the buyers' logs
    ChainId chain;
    Bytes tls_key;  // as the ledger names it; a pass is good for this key alone
    ClaimRhythm rhythm;
};

std::unique_ptr<CallHandler> make_call_desk(CallSettings settings,
                                            std::unique_ptr<CallOffice> office,
                                            NetworkThread& network);

}  // namespace sanquan::cli
