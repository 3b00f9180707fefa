// Whose file has a fingerprint: the answer behind /v1/contents/{digest}. On a list thread.
#pragma once

#include <string>

#include "node/gateway/access/viewer.h"
#include "node/index/subject_index.h"

namespace sanquan::node {

// kBadRequest unless the digest has 64 hexadecimal digits. Fails as HiddenWork does.
Result<Answer> content_matches(const LedgerService& ledger, SubjectIndex& index, const Call& call,
                               const MaybeViewer& viewer);

}  // namespace sanquan::node
