// Answers other nodes' questions for finalized blocks, from the block store, within bounds.
//
// Runs on the worker pool; thread-safe. Every key has a token bucket, which a new connection does not fill; followers
// that the ledger does not list, whose keys cost nothing, share another one, so that a crowd of them slows nobody else.
#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <optional>

#include "ledger/store/block_store.h"
#include "node/net/peer_message.h"

namespace sanquan::node {

class RangeServer {
  public:
    RangeServer(const Chain& chain, const BlockStore& blocks) : chain_(chain), blocks_(blocks) {}

    // Blocks from `request.first` on that fit a frame, with a finalization of the last one; no blocks when there are
    // none or when the store fails.
    [[nodiscard]] RangeMessage answer(const FetchRangeMessage& request) const;
    // The same, but when the blocks that a restart makes final exceed a frame, the restart's block alone: the peer then
    // fetches the others by digest (catch_up_restart.cc). The first release refuses such an answer.
    [[nodiscard]] RangeMessage answer_in_parts(const FetchRangeMessage& request) const;
    // Blocks up to `request.last` that fit a frame, with a finalization if there is one; none when one is not here.
    [[nodiscard]] PastMessage answer(const FetchPastMessage& request) const;
    // The block, or empty bytes.
    [[nodiscard]] BlockMessage answer(const FetchBlockMessage& request) const;

    // The headers from `last` (exclusive) to the block that `certificate` finalizes.
    [[nodiscard]] Result<std::vector<Bytes>> headers_to(
        Height last, const consensus::Certificate& certificate) const;

    using Clock = std::chrono::steady_clock;
    // Whether this peer may ask now.
    bool take_token(const PeerInfo& peer, Clock::time_point now = Clock::now());

  private:
    struct Bucket {
        double tokens = 0;
        Clock::time_point filled;
    };
    // The certificate that is stored with a block, or the error.
    [[nodiscard]] Result<consensus::Certificate> certificate_of(Height height) const;
    // Adds a certificate that proves the last block, and the headers that lead to it. The epoch whose blocks may go with it,
    // for a restart that of the first one; nothing when there is no certificate.
    std::optional<Epoch> seal(RangeMessage& range) const;

    const Chain chain_;
    const BlockStore& blocks_;
    std::mutex mutex_;
    std::map<SpkiHash, Bucket> buckets_;
    Bucket followers_;
};

}  // namespace sanquan::node
