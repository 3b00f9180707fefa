#include "ledger/proof/bad_chunk.h"

#include <cstddef>

namespace sanquan {
namespace {

using WirePath = google::protobuf::RepeatedPtrField<Bytes>;

bool is_beside_path(const MerkleNodePosition& node, std::uint64_t leaf) {
    return (node.index ^ 1U) == leaf >> node.level;
}

// Where the tree's right edge is ragged, a sibling is joined from the last complete subtrees.
bool is_last_of_level(const MerkleNodePosition& node, std::uint64_t leaves) {
    return node.index + 1 == leaves >> node.level;
}

void set_path(WirePath& path, const MerkleProof& digests) {
    for (const Digest& digest : digests) {
        path.Add(digest.bytes());
    }
}

bool is_leaf_of(const ReleasedCopy& copy, std::uint64_t index, ByteView leaf,
                const WirePath& path) {
    if (static_cast<std::size_t>(path.size()) > kMerkleProofHashesMax) {
        return false;
    }
    MerkleProof digests;
    for (const Bytes& bytes : path) {
        const auto digest = Digest::from_bytes(bytes);
        if (!digest) {
            return false;
        }
        digests.push_back(*digest);
    }
    return verify_inclusion(HashAlgorithm::kSha256, sealed_leaf_hash(index, leaf), index,
                            copy.layout.chunks(), digests, copy.root)
        .has_value();
}

// The state from which the shown chunk must go on, or nothing if the proof does not establish it.
std::optional<Sha256State> state_before(const ReleasedCopy& copy, const wire::ProveBadChunk& proof,
                                        AesCtr& cipher) {
    const ByteView leaf = proof.previous_leaf();
    if (proof.index() == 0) {
        return leaf.empty() && proof.previous_path().empty() ? std::optional(sha256_start())
                                                             : std::nullopt;
    }
    if (leaf.size() != 2 * kDigestBytes ||
        !is_leaf_of(copy, proof.index() - 1, leaf, proof.previous_path())) {
        return std::nullopt;
    }
    Bytes state;
    cipher.append((proof.index() * kSealedPieceBytes) - kDigestBytes, leaf.substr(kDigestBytes),
                  state);
    return *Sha256State::from_bytes(state);
}

}  // namespace

BadChunkProver::BadChunkProver(SealedLayout layout, std::uint64_t index) : cutter_(layout) {
    SANQUAN_ASSERT(index < layout.chunks());
    proof_.set_index(index);
    add({});
}

void BadChunkProver::add(ByteView copy) {
    cutter_.add(copy, [this](std::uint64_t index, ByteView piece) { take(index, piece); });
}

void BadChunkProver::take(std::uint64_t index, ByteView piece) {
    const std::uint64_t shown = proof_.index();
    const Bytes leaf = sealed_leaf(cutter_.layout(), index, piece);
    if (index == shown) {
        proof_.set_piece(Bytes(piece));
    } else if (index + 1 == shown) {
        proof_.set_previous_leaf(leaf);
    }
    for (const MerkleNode& node : tree_.append(sealed_leaf_hash(index, leaf))) {
        if (is_beside_path(node.position, shown) ||
            (shown > 0 && is_beside_path(node.position, shown - 1)) ||
            is_last_of_level(node.position, cutter_.layout().chunks())) {
            nodes_.emplace(node.position, node.digest);
        }
    }
}

MerkleProof BadChunkProver::path_of(std::uint64_t index) const {
    const auto read = [this](const MerkleNodePosition& position) -> Result<Digest> {
        const auto found = nodes_.find(position);
        SANQUAN_ASSERT(found != nodes_.end());
        return found->second;
    };
    return *log_inclusion_proof(HashAlgorithm::kSha256, read, index, tree_.size());
}

std::optional<wire::ProveBadChunk> BadChunkProver::proof() const {
    if (!cutter_.is_complete()) {
        return std::nullopt;
    }
    wire::ProveBadChunk proof = proof_;
    set_path(*proof.mutable_path(), path_of(proof.index()));
    if (proof.index() > 0) {
        set_path(*proof.mutable_previous_path(), path_of(proof.index() - 1));
    }
    return proof;
}

ChunkVerdict judge_bad_chunk(const ReleasedCopy& copy, const wire::ProveBadChunk& proof) {
    const SealedLayout& layout = copy.layout;
    const std::uint64_t index = proof.index();
    if (index >= layout.chunks() || proof.piece().size() != layout.piece_size(index) ||
        !is_leaf_of(copy, index, sealed_leaf(layout, index, proof.piece()), proof.path())) {
        return ChunkVerdict::kNotInCopy;
    }
    AesCtr cipher(copy.key);
    const auto before = state_before(copy, proof, cipher);
    if (!before) {
        return ChunkVerdict::kNotInCopy;
    }
    Bytes chunk;
    return open_piece(cipher, layout, index, proof.piece(), *before, copy.content, chunk)
               ? ChunkVerdict::kRight
               : ChunkVerdict::kBad;
}

}  // namespace sanquan
