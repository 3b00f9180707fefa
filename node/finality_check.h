// Works out, for verify-data, how far the certificates in a data directory prove its blocks final.
//
// A certificate stored beside a block may be that of a descendant, so it proves nothing until the walk reaches the block that
// it names. A snapshot names its own validators, so they count only once they follow from genesis. Single-threaded.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "ledger/model/block.h"
#include "ledger/store/block_store.h"

namespace sanquan::node {

struct Finality {
    Height proven;                // this block and all below it are final
    bool is_start_proven = true;  // the first state is genesis, or a certified header has its root
    std::uint64_t signatures = 0;
};

class FinalityCheck {
  public:
    using LoadTrustFile = std::function<Result<Bytes>(Epoch)>;

    // `began_at` is the height of the snapshot, or zero.
    FinalityCheck(const Chain& chain, const BlockStore& blocks, Height began_at,
                  LoadTrustFile load_trust)
        : chain_(chain),
          blocks_(blocks),
          began_at_(began_at),
          load_trust_(std::move(load_trust)),
          found_{Height{}, began_at == Height{}, 0} {}

    // Takes the certificate stored beside the next block; the state names `validators` for that block. kCertificateInvalid.
    Status add_certificate(const Block& block, const Bytes& bytes, const ValidatorSet& validators);
    // Takes the next block, which the caller has linked to its parent. `is_restart` says that execution accepted a restart
    // order in it. kCertificateInvalid, and what verify_trust() refuses.
    Status add_block(const Block& block, bool is_restart);
    // kCertificateInvalid if more is unproven than a crash explains.
    [[nodiscard]] Result<Finality> finish() const;

  private:
    [[nodiscard]] Status prove_validators(const BlockHeader& header) const;

    const Chain& chain_;
    const BlockStore& blocks_;
    Height began_at_;
    LoadTrustFile load_trust_;
    Finality found_;
    Height last_;
    bool is_after_unproven_boundary_ = false;
    Bytes verified_;  // the latest certificate, which the following blocks may share
    // Who signed for each block that is still ahead. Nobody signs for a restart.
    std::multimap<BlockDigest, std::optional<ValidatorSetDigest>> awaited_;
};

}  // namespace sanquan::node
