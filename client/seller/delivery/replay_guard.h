// Lets each signed request through once, with bounded memory and none on disk. Any thread.
//
// SECURITY: a request's time must not be ahead of this clock. So every request that an earlier process accepted is older
// than this one's start, and a restart opens no gap. A refused buyer learns the clock and signs again.
#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <set>
#include <utility>

#include "client/lib/download_request.h"

namespace sanquan::seller {

class ReplayGuard {
  public:
    static constexpr std::uint64_t kWindowMs = 60'000;
    // A request is admitted after its body has come, so the memory must reach back as far as a slow body takes.
    static constexpr std::uint64_t kMemoryMs = 3'600'000;
    static constexpr std::size_t kRememberedMax = 100'000;

    explicit ReplayGuard(TimeMs start, std::size_t remembered_max = kRememberedMax)
        : remembered_max_(remembered_max), oldest_ms_(start.value) {}

    // The window is that of the moment when the request's head arrived, `age_ms` ago. kRequestStale, kRequestReplayed.
    Status admit(const client::DownloadSigner& signer, TimeMs now, std::uint64_t age_ms = 0);

  private:
    std::mutex mutex_;
    std::size_t remembered_max_;
    std::uint64_t oldest_ms_;  // every request from this time on is remembered
    std::set<std::pair<std::uint64_t, Digest>> seen_;
};

}  // namespace sanquan::seller
