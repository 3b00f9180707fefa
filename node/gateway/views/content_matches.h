// Whose file has a fingerprint: the answer behind /v1/contents/{digest}. On a list thread.
#pragma once

#include <string>

#include "node/gateway/views/viewer.h"

namespace sanquan::node {

// kBadRequest unless `hex` has 64 hexadecimal digits.
Result<Answer> content_matches(const LedgerService& ledger, const std::string& hex,
                               const MaybeViewer& viewer);

}  // namespace sanquan::node
