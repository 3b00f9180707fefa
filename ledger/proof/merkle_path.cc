#include "ledger/proof/merkle_path.h"

#include "ledger/proof/merkle.h"

namespace sanquan {

void add_path(HashAlgorithm algorithm, std::span<const Digest> leaves, std::size_t index,
              wire::MerklePath& path) {
    if (leaves.size() <= 1) {
        return;
    }
    std::size_t split = 1;
    while (split * 2 < leaves.size()) {
        split *= 2;
    }
    const auto left = leaves.first(split);
    const auto right = leaves.subspan(split);
    const bool in_left = index < split;
    add_path(algorithm, in_left ? left : right, in_left ? index : index - split, path);
    path.add_siblings(merkle_root(algorithm, in_left ? right : left).bytes());
    path.mutable_sides()->push_back(in_left ? '\0' : '\1');
}

Result<MerkleRoot> follow_path(HashAlgorithm algorithm, const Digest& leaf,
                               const wire::MerklePath& path) {
    if (path.siblings_size() > static_cast<int>(kMerkleProofHashesMax) ||
        path.sides().size() != static_cast<std::size_t>(path.siblings_size())) {
        return fail(Code::kProofInvalid, "the path has one side a sibling, at most 64");
    }
    Digest node = leaf;
    for (int i = 0; i < path.siblings_size(); ++i) {
        SANQUAN_TRY_ASSIGN(const Digest sibling, Digest::from_bytes(path.siblings(i)));
        const char side = path.sides()[static_cast<std::size_t>(i)];
        if (side != 0 && side != 1) {
            return fail(Code::kProofInvalid, "a side is 0 or 1");
        }
        node = side == 1 ? merkle_node_hash(algorithm, sibling, node)
                         : merkle_node_hash(algorithm, node, sibling);
    }
    return MerkleRoot::from(node);
}

}  // namespace sanquan
