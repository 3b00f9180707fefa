// The proof that a sealed copy does not open to the ordered content: how a buyer makes it, and how the contracts judge it.
//
// It holds one piece and two paths, which is under 20 kB for any length.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "ledger/codec/sealed.pb.h"
#include "ledger/proof/sealed_copy.h"

namespace sanquan {

// Reads the whole copy once more, and keeps only what the proof for chunk `index` needs.
class BadChunkProver {
  public:
    // `index` is below layout.chunks().
    BadChunkProver(SealedLayout layout, std::uint64_t index);

    void add(ByteView copy);
    // Nothing until the whole copy was added. The caller sets the order.
    [[nodiscard]] std::optional<wire::ProveBadChunk> proof() const;

  private:
    void take(std::uint64_t index, ByteView piece);
    [[nodiscard]] MerkleProof path_of(std::uint64_t index) const;

    PieceCutter cutter_;
    MerkleFrontier tree_{HashAlgorithm::kSha256};
    std::map<MerkleNodePosition, Digest> nodes_;  // at most three of each level
    wire::ProveBadChunk proof_;
};

// What the ledger holds once the key is released.
struct ReleasedCopy {
    Digest content;
    MerkleRoot root;
    SealedLayout layout;
    AesKey key;
};

enum class ChunkVerdict : std::uint8_t {
    kBad,        // the buyer is right
    kRight,      // the chunk belongs to the copy, and leads from its state to the next
    kNotInCopy,  // a size, the index or a path does not fit the confirmed copy
};

// Trusts nothing in `proof`, and checks every size before it hashes.
ChunkVerdict judge_bad_chunk(const ReleasedCopy& copy, const wire::ProveBadChunk& proof);

}  // namespace sanquan
