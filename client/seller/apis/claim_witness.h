// Notices on the ledger that another process claims the seller's calls. It finds a copy that the network hides. Any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "client/seller/calls/meter_ledger.h"

namespace sanquan::seller {

struct ForeignClaim {
    std::string meter;
    std::uint64_t calls = 0;
    // Whether there were more on this meter than a process that has stopped can leave behind.
    bool is_lasting = false;
};

// Passes everything on to `ledger`, and tells `on_foreign` when a meter shows more calls than were claimed through it.
std::unique_ptr<MeterLedger> make_claim_witness(
    std::unique_ptr<MeterLedger> ledger, std::function<void(const ForeignClaim&)> on_foreign);

}  // namespace sanquan::seller
