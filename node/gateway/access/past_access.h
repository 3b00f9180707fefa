// Who may read what a record held at an earlier height.
//
// A record that is readable today may have held other text while it was closed, or before it named the reader. So the
// old value must pass the same rules as the present one. The reader's roles and assets count as they are today.
#pragma once

#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// Whether the viewer may read the key's record both now and as it was after block `at`. Fails as LedgerService::state_at does.
Result<bool> may_read_past(const LedgerService& ledger, const StateSnapshot& now, const Bytes& key,
                           Height at, const MaybeViewer& viewer);

}  // namespace sanquan::node
