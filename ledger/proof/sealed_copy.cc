#include "ledger/proof/sealed_copy.h"

#include "ledger/proof/big_endian.h"

namespace sanquan {

static_assert(kSealedChunkBytes % kSha256BlockBytes == 0 &&
              kSealedPieceBytes % kAesBlockBytes == 0);

Sha256State state_after(const SealedLayout& layout, std::uint64_t index, const Sha256State& before,
                        ByteView chunk) {
    SANQUAN_ASSERT(index < layout.chunks() && chunk.size() == layout.chunk_size(index));
    return layout.is_last(index) ? sha256_last_step(before, index * kSealedChunkBytes, chunk)
                                 : sha256_step(before, chunk);
}

void Sealer::seal(std::uint64_t index, ByteView chunk, const Sha256State& after, Bytes& copy) {
    SANQUAN_ASSERT(index < layout_.chunks() && chunk.size() == layout_.chunk_size(index));
    const std::uint64_t offset = index * kSealedPieceBytes;
    cipher_.append(offset, chunk, copy);
    if (!layout_.is_last(index)) {
        cipher_.append(offset + kSealedChunkBytes, after.view(), copy);
    }
}

Bytes sealed_leaf(const SealedLayout& layout, std::uint64_t index, ByteView piece) {
    SANQUAN_ASSERT(piece.size() == layout.piece_size(index));
    const std::size_t size = layout.chunk_size(index);
    return hash(HashAlgorithm::kSha256, {piece.substr(0, size)}).bytes().append(piece.substr(size));
}

Digest sealed_leaf_hash(std::uint64_t index, ByteView leaf) {
    Bytes numbered;
    append_u64(numbered, index);
    return merkle_leaf_hash(HashAlgorithm::kSha256, numbered.append(leaf));
}

void PieceCutter::add(ByteView bytes, const Take& take) {
    while (!is_complete()) {
        const std::size_t missing = layout_.piece_size(next_) - begun_.size();
        if (bytes.size() < missing) {
            begun_.append(bytes);
            return;
        }
        const ByteView end = bytes.substr(0, missing);
        take(next_, begun_.empty() ? end : ByteView(begun_.append(end)));
        begun_.clear();
        bytes.remove_prefix(missing);
        ++next_;
    }
}

// An empty copy is complete before any byte arrives, so each reader begins by adding nothing.
CopyHasher::CopyHasher(SealedLayout layout) : cutter_(layout) { add({}); }

void CopyHasher::add(ByteView copy) {
    cutter_.add(copy, [&](std::uint64_t index, ByteView piece) {
        tree_.append(sealed_leaf_hash(index, sealed_leaf(cutter_.layout(), index, piece)));
    });
}

std::optional<MerkleRoot> CopyHasher::root() const {
    return cutter_.is_complete() ? std::optional(tree_.root()) : std::nullopt;
}

Opener::Opener(const AesKey& key, SealedLayout layout, const Digest& content)
    : cipher_(key), cutter_(layout), content_(content) {
    Bytes nothing;
    add({}, nothing);
}

void Opener::add(ByteView copy, Bytes& plain) {
    cutter_.add(copy, [&](std::uint64_t index, ByteView piece) {
        if (const auto after =
                open_piece(cipher_, cutter_.layout(), index, piece, state_, content_, plain)) {
            state_ = *after;
        } else if (!bad_) {
            bad_ = index;
        }
    });
}

std::optional<Sha256State> open_piece(AesCtr& cipher, const SealedLayout& layout,
                                      std::uint64_t index, ByteView piece,
                                      const Sha256State& before, const Digest& content,
                                      Bytes& plain) {
    const std::size_t start = plain.size();
    const std::size_t size = layout.chunk_size(index);
    cipher.append(index * kSealedPieceBytes, piece, plain);
    const ByteView opened = ByteView(plain).substr(start);
    const Sha256State after = state_after(layout, index, before, opened.substr(0, size));
    const bool holds =
        after.view() == (layout.is_last(index) ? content.view() : opened.substr(size));
    plain.resize(start + size);
    return holds ? std::optional(after) : std::nullopt;
}

}  // namespace sanquan
