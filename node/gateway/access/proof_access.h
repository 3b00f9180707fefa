// Who may receive a state proof, judged by what it shows of the past and of other records.
//
// A proof of absence is the entry before the gap: its key, the unsalted digest of its value, and the next key.
// A proof of presence names the next key. The gateway inspects the finished proof, so the check covers every
// height and cannot race with a block. docs/reference/visibility.md lists what remains visible.
#pragma once

#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// For a voucher of height `at`, or else of its first header, whose own key has passed may_read().
// kAuthenticationRequired, kForbidden, an error of decoding or of reading the past.
Status check_state_voucher(const LedgerService& ledger, ByteView voucher, std::optional<Height> at,
                           const MaybeViewer& viewer);

}  // namespace sanquan::node
