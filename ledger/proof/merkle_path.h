// Paths in an RFC 6962 tree as vouchers carry them: each sibling with its side, so that the tree's size is not needed.
#pragma once

#include <span>

#include "ledger/base/ids.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/crypto/digest.h"

namespace sanquan {

// Siblings and sides of leaf `index`, as RFC 6962 splits a list: at the largest power of two below its size.
void add_path(HashAlgorithm algorithm, std::span<const Digest> leaves, std::size_t index,
              wire::MerklePath& path);

// The root that the siblings lead to, from the leaf up; kProofInvalid, kBadLength.
Result<MerkleRoot> follow_path(HashAlgorithm algorithm, const Digest& leaf,
                               const wire::MerklePath& path);

}  // namespace sanquan
