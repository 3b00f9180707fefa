// What peers say about finalized blocks, once it is proven: links by digest, and a certificate at the end.
//
// Shared by catching up and by beginning with a snapshot. Functions of their arguments; the verifier is thread-safe.
#pragma once

#include <optional>

#include "consensus/certificate.h"
#include "node/base/shared.h"
#include "node/net/peer_message.h"
#include "node/verifier/verifier.h"

namespace sanquan::node {

struct CheckedRange {
    std::vector<SharedBlock> blocks;
    consensus::Certificate certificate;
    BlockHeader last;  // that the certificate finalizes
    // It ends with a restart, for which no validator vouches: whoever executes it decides (catch_up.cc). The certificate is
    // empty, or of the epoch that the restart begins, and not verified.
    bool is_restart = false;
};

// Whether the certificate is that of a restart, on which nobody voted: the block itself proves it (executor_restart.cc).
inline bool is_of_restart(const consensus::Certificate& certificate) {
    return certificate.signatures.empty();
}

// The blocks of a range that is not empty; kBlockInvalid, kCertificateInvalid, and what decoding refuses.
Result<CheckedRange> check_range(const Chain& chain, Verifier& verifier,
                                 const RangeMessage& message);

// The same for an answer that holds only a restart's block, above the height that was asked for; nothing for any other.
std::optional<CheckedRange> check_lone_restart(const Chain& chain, Verifier& verifier,
                                               RangeMessage message);

// The blocks of a message alone, which follow each other; nothing says yet that they are final. kBlockInvalid, and what
// decoding refuses.
Result<std::vector<SharedBlock>> check_blocks(const Chain& chain, const RangeMessage& message);

// The headers after block `previous`, whose last one `certificate` finalizes in its own epoch; errors as above.
Result<std::vector<BlockHeader>> check_headers(const Chain& chain, Verifier& verifier,
                                               const std::vector<Bytes>& headers,
                                               BlockDigest previous,
                                               const consensus::Certificate& certificate);

}  // namespace sanquan::node
