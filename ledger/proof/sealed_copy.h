// The sealed copy of a message, which is a file after its salt: how it is made, fingerprinted and opened.
//
//   piece i = chunk i || SHA-256's state after chunk i      the last piece has no state
//   copy    = AES-256-CTR(key, piece 0 || piece 1 || …)     one stream, so no counter is used twice
//   leaf i  = u64(i) || SHA-256(sealed chunk i) || sealed state i
//   root    = the RFC 6962 tree over the leaves
//
// D17 has the argument. Memory does not depend on the length. Each object belongs to one thread at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>

#include "ledger/crypto/aes_ctr.h"
#include "ledger/crypto/sha256_steps.h"
#include "ledger/proof/merkle_log.h"

namespace sanquan {

inline constexpr std::size_t kSealedChunkBytes = 16U << 10U;
inline constexpr std::size_t kSealedPieceBytes = kSealedChunkBytes + kDigestBytes;
// BOUND: SHA-256 counts bits in 64, so a longer message could share its padding with a short one.
inline constexpr std::uint64_t kSealedLengthMax = std::uint64_t{1} << 60U;

// All sizes follow from the message's length, which is at most kSealedLengthMax.
struct SealedLayout {
    std::uint64_t length = 0;

    // An empty message has one empty chunk.
    [[nodiscard]] std::uint64_t chunks() const {
        return length == 0 ? 1 : ((length - 1) / kSealedChunkBytes) + 1;
    }
    [[nodiscard]] bool is_last(std::uint64_t index) const { return index + 1 == chunks(); }
    [[nodiscard]] std::size_t chunk_size(std::uint64_t index) const {
        return is_last(index) ? length - (index * kSealedChunkBytes) : kSealedChunkBytes;
    }
    [[nodiscard]] std::size_t piece_size(std::uint64_t index) const {
        return is_last(index) ? chunk_size(index) : kSealedPieceBytes;
    }
    [[nodiscard]] std::uint64_t copy_size() const {
        return length + ((chunks() - 1) * kDigestBytes);
    }
};

// The state after a plain chunk, from sha256_start() at index 0. After the last chunk it is the message's digest.
Sha256State state_after(const SealedLayout& layout, std::uint64_t index, const Sha256State& before,
                        ByteView chunk);

// Seals chunks in any order. Piece i begins at i * kSealedPieceBytes of the copy.
// SECURITY: one key seals one message for one order.
class Sealer {
  public:
    Sealer(const AesKey& key, SealedLayout layout) : cipher_(key), layout_(layout) {}

    // Appends the sealed piece to `copy`. `after` is state_after() of this chunk.
    void seal(std::uint64_t index, ByteView chunk, const Sha256State& after, Bytes& copy);

  private:
    AesCtr cipher_;
    SealedLayout layout_;
};

// A sealed piece with the chunk replaced by its digest: the leaf without its index.
Bytes sealed_leaf(const SealedLayout& layout, std::uint64_t index, ByteView piece);
// What a MerkleFrontier over SHA-256 takes for that leaf.
Digest sealed_leaf_hash(std::uint64_t index, ByteView leaf);

// Takes a copy from its start, cut anywhere, and hands on whole pieces. It ignores bytes beyond the copy's size.
class PieceCutter {
  public:
    using Take = std::function<void(std::uint64_t index, ByteView piece)>;

    explicit PieceCutter(SealedLayout layout) : layout_(layout) {}

    void add(ByteView bytes, const Take& take);
    [[nodiscard]] bool is_complete() const { return next_ == layout_.chunks(); }
    [[nodiscard]] const SealedLayout& layout() const { return layout_; }

  private:
    SealedLayout layout_;
    std::uint64_t next_ = 0;
    Bytes begun_;
};

// Computes the root that the buyer confirms and the seller compares.
class CopyHasher {
  public:
    explicit CopyHasher(SealedLayout layout);

    void add(ByteView copy);
    // Nothing until the whole copy was added.
    [[nodiscard]] std::optional<MerkleRoot> root() const;

  private:
    PieceCutter cutter_;
    MerkleFrontier tree_{HashAlgorithm::kSha256};
};

// Decrypts a copy and checks each of its states, and at last the digest.
class Opener {
  public:
    Opener(const AesKey& key, SealedLayout layout, const Digest& content);

    // Appends the message's next bytes to `plain`. They are unproven until is_right().
    void add(ByteView copy, Bytes& plain);
    // The chunk for a proof (bad_chunk.h). Opening can stop there.
    [[nodiscard]] std::optional<std::uint64_t> first_bad_chunk() const { return bad_; }
    // The whole copy was added, and the message has the digest `content`.
    [[nodiscard]] bool is_right() const { return cutter_.is_complete() && !bad_; }

  private:
    AesCtr cipher_;
    PieceCutter cutter_;
    Digest content_;
    Sha256State state_ = sha256_start();
    std::optional<std::uint64_t> bad_;
};

// Appends the plain chunk of a piece to `plain`. Returns the state after it, if that is the state which the piece states or,
// for the last piece, `content`.
std::optional<Sha256State> open_piece(AesCtr& cipher, const SealedLayout& layout,
                                      std::uint64_t index, ByteView piece,
                                      const Sha256State& before, const Digest& content,
                                      Bytes& plain);

}  // namespace sanquan
