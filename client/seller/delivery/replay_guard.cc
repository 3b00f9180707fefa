#include "client/seller/delivery/replay_guard.h"

#include <algorithm>

#include "ledger/crypto/digest.h"

namespace sanquan::seller {

Status ReplayGuard::admit(const client::DownloadSigner& signer, TimeMs now, std::uint64_t age_ms) {
    const Digest name = hash(HashAlgorithm::kSha256, {signer.key.view(), signer.nonce});
    const std::scoped_lock lock(mutex_);
    // When the memory is full, the window shrinks. Nothing that is forgotten can be accepted again.
    while (!seen_.empty() &&
           (seen_.size() >= remembered_max_ || seen_.begin()->first + kMemoryMs < now.value)) {
        oldest_ms_ = std::max(oldest_ms_, seen_.begin()->first + 1);
        seen_.erase(seen_.begin());
    }
    const std::uint64_t time = signer.time.value;
    if (time > now.value || time < oldest_ms_ || time + kWindowMs + age_ms < now.value) {
        return fail(Code::kRequestStale);
    }
    return seen_.emplace(time, name).second ? Status() : fail(Code::kRequestReplayed);
}

}  // namespace sanquan::seller
