// Whole sealed copies in memory, for tests that play a seller or a buyer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <random>

#include "ledger/proof/bad_chunk.h"

namespace sanquan::testing {

inline Bytes seeded_message(std::uint64_t seed, std::size_t length) {
    std::mt19937_64 engine(seed);
    Bytes message(length, '\0');
    for (std::size_t at = 0; at < length; at += sizeof(std::uint64_t)) {
        const std::uint64_t word = engine();
        for (std::size_t i = 0; i < sizeof word && at + i < length; ++i) {
            message[at + i] = static_cast<char>(word >> (8 * i));
        }
    }
    return message;
}

inline Digest content_of(ByteView message) { return hash(HashAlgorithm::kSha256, {message}); }

// The key that tables write as "#k" for 'k'.
inline AesKey repeated_key(char letter) { return *AesKey::from_bytes(Bytes(kDigestBytes, letter)); }

struct WholeCopy {
    SealedLayout layout;
    Bytes bytes;

    [[nodiscard]] MerkleRoot root() const {
        CopyHasher hasher(layout);
        hasher.add(bytes);
        return hasher.root().value_or(MerkleRoot());
    }
    [[nodiscard]] std::optional<std::uint64_t> first_bad_chunk(const AesKey& key,
                                                               const Digest& content) const {
        Opener opener(key, layout, content);
        Bytes plain;
        opener.add(bytes, plain);
        return opener.first_bad_chunk();
    }
    [[nodiscard]] wire::ProveBadChunk proof(std::uint64_t index) const {
        BadChunkProver prover(layout, index);
        prover.add(bytes);
        return prover.proof().value_or(wire::ProveBadChunk());
    }
};

inline WholeCopy seal_whole(const AesKey& key, ByteView message) {
    WholeCopy copy{{message.size()}, {}};
    Sealer sealer(key, copy.layout);
    Sha256State state = sha256_start();
    for (std::uint64_t index = 0; index < copy.layout.chunks(); ++index) {
        const ByteView chunk = message.substr(index * kSealedChunkBytes, kSealedChunkBytes);
        state = state_after(copy.layout, index, state, chunk);
        sealer.seal(index, chunk, state, copy.bytes);
    }
    return copy;
}

}  // namespace sanquan::testing
