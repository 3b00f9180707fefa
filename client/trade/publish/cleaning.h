// `sanquan serve clean`: which of the service's copies it must not hand out, and which nobody can claim. Main thread.
//
// A copy may be the only one that is left, so it stays whenever the ledger leaves a doubt.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/seller/storage/kept_editions.h"
#include "client/support/session.h"
#include "client/trade/publish/seller_ledger.h"
#include "client/trade/publish/uploading.h"

namespace sanquan::trade {

enum class SpareReason : std::uint8_t {
    kStopped,
    kConsentWithdrawn,
    kUnclaimed,  // it is off sale, and no licence or open order includes it
};

struct SpareCopy {
    std::string asset;
    seller::KeptCopy copy;
    std::uint64_t edition = 0;  // the latest with its content; 0 if the ledger names none
    SpareReason reason = SpareReason::kUnclaimed;
    std::string host = {};  // empty for a copy in the service's folder
};

struct CleaningScope {
    std::string asset;  // empty: all that have copies
    // Counts every edition as off sale if the seller has listed its asset, but no listing is open now.
    bool has_unlisted = false;
};

struct CleaningPlan {
    std::vector<SpareCopy> spare;
    std::uint64_t kept = 0;
    std::uint64_t kept_bytes = 0;
};

// Deletes nothing.
Result<CleaningPlan> plan_cleaning(const Session& session, const SellerLedger& seller,
                                   const CleaningScope& scope);

// The barred copies at the seller's host. It may have the only copy of the others, so those stay.
Result<std::vector<SpareCopy>> plan_host_cleaning(const SellerLedger& seller, HostLink& host,
                                                  const CleaningScope& scope);

}  // namespace sanquan::trade
