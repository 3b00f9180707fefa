// The last header of each epoch, with its certificate. Their chain shows, from genesis on, who certifies blocks today.
//
// A node reads them from its blocks. One that began with a snapshot lacks those blocks, so it keeps the ends that came with
// the snapshot (D13). Consensus, vouchers and the next snapshot all need them. Thread-safe.
#pragma once

#include <utility>
#include <vector>

#include "ledger/proof/trust.h"
#include "ledger/state/read_view.h"
#include "ledger/store/block_store.h"

namespace sanquan::node {

// The end of the epoch before that of `next`, whose first block is `first`. kNotFound, kCorrupt, kIo.
Result<SetChange> load_epoch_end(const Chain& chain, const BlockStore& blocks,
                                 const ValidatorSet& next, Height first);

// The trust file from genesis up to `epoch`, which has begun in `state`; errors as above.
Result<Bytes> load_trust_file(const Genesis& genesis, const BlockStore& blocks,
                              const ReadView& state, Epoch epoch);

// The entries under which a block store keeps the ends of a verified trust file. kCertificateInvalid.
Result<std::vector<std::pair<Bytes, Bytes>>> make_epoch_end_entries(ByteView trust_file);

// Verifies the ends that came with a snapshot again, for verify-data; errors as verify_trust().
Status verify_kept_epoch_ends(const Genesis& genesis, const BlockStore& blocks,
                              const ReadView& state);

}  // namespace sanquan::node
