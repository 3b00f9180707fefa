// Goal: a copy that does not open to the ordered content always has a proof, and a right one never has.
// Method: seeded messages at every boundary of a block and a chunk, cheating sellers, and buyers that forge.
#include <cstdlib>
#include <vector>

#include "ledger/proof/big_endian.h"
#include "tests/support/catch.h"
#include "tests/support/sealed_copies.h"

namespace sanquan::testing {
namespace {

constexpr std::size_t kChunk = kSealedChunkBytes;

// SHA-256 needs a further block for its padding from 56 bytes on.
std::vector<std::size_t> boundary_lengths() {
    std::vector<std::size_t> lengths;
    const std::size_t most = std::getenv("SANQUAN_LONG") == nullptr ? 5 : 33;
    for (std::size_t chunks = 0; chunks <= most; ++chunks) {
        for (const std::size_t rest :
             std::initializer_list<std::size_t>{0, 1, 31, 32, 33, 55, 56, 63, 64, 65, kChunk - 32,
                                                kChunk - 9, kChunk - 8, kChunk - 1}) {
            lengths.push_back((chunks * kChunk) + rest);
        }
    }
    return lengths;
}

void flip(Bytes& bytes, std::size_t at) { bytes.at(at) = static_cast<char>(bytes.at(at) ^ 1); }

void require_caught(const WholeCopy& copy, const AesKey& key, const Digest& content) {
    const auto bad = copy.first_bad_chunk(key, content);
    REQUIRE(bad.has_value());
    const wire::ProveBadChunk proof = copy.proof(bad.value_or(0));
    REQUIRE(judge_bad_chunk({content, copy.root(), copy.layout, key}, proof) == ChunkVerdict::kBad);
}

// Every field of the proof, bent in each way that could confuse a judge.
std::vector<wire::ProveBadChunk> forgeries_of(const wire::ProveBadChunk& honest) {
    std::vector<wire::ProveBadChunk> all;
    const auto next = [&]() -> wire::ProveBadChunk& { return all.emplace_back(honest); };
    for (const std::uint64_t index : {honest.index() + 1, honest.index() - 1, ~std::uint64_t{0}}) {
        next().set_index(index);
    }
    next().mutable_piece()->push_back('x');
    next().mutable_previous_leaf()->push_back('x');
    next().add_path(Bytes(kDigestBytes, 'x'));
    next().add_path("short");
    next().add_previous_path(Bytes(kDigestBytes, 'x'));
    if (!honest.piece().empty()) {
        flip(*next().mutable_piece(), 0);
        flip(*next().mutable_piece(), honest.piece().size() - 1);
        next().mutable_piece()->pop_back();
    }
    if (!honest.path().empty()) {
        flip(*next().mutable_path(0), 0);
        next().mutable_path()->RemoveLast();
    }
    if (honest.index() > 0) {
        flip(*next().mutable_previous_leaf(), 0);
        flip(*next().mutable_previous_leaf(), kDigestBytes);
        next().clear_previous_leaf();
        next().clear_previous_path();
    }
    return all;
}

}  // namespace

TEST_CASE("a sealed copy is the one stream and tree that its header describes", "[sealed]") {
    // Made with a separate SHA-256 and `openssl enc -aes-256-ctr`.
    CHECK(to_hex(seal_whole(repeated_key('k'), "test").bytes) == "aaa4331c");
    CHECK(seal_whole(repeated_key('k'), "").root().hex() ==
          "d17e2e4f0bc2cb27b26f0c49b9712c91d138ab28ee7441723ab1be7dd65810da");
    CHECK(seal_whole(repeated_key('k'), Bytes((2 * kChunk) + 1, 'm')).root().hex() ==
          "01c593823518a9f2d17608ee4d2e691b50888cc52cca2b7aeaafbdabe04c8049");
}

TEST_CASE("SHA-256 in steps counts a length beyond 32 bits", "[sealed]") {
    for (const std::uint64_t hashed :
         {std::uint64_t{1} << 29U, (std::uint64_t{1} << 40U) + 64, kSealedLengthMax - 64}) {
        Bytes padded = "abc\x80";
        padded.resize(kSha256BlockBytes - sizeof hashed);
        append_u64(padded, (hashed + 3) * 8);
        CHECK(sha256_last_step(sha256_start(), hashed, "abc") ==
              sha256_step(sha256_start(), padded));
    }
}

TEST_CASE("a right copy opens, however it is cut", "[sealed]") {
    for (const std::size_t length : boundary_lengths()) {
        CAPTURE(length);
        const Bytes message = seeded_message(length, length);
        const WholeCopy copy = seal_whole(repeated_key('k'), message);
        REQUIRE(copy.bytes.size() == copy.layout.copy_size());
        CopyHasher hasher(copy.layout);
        Opener opener(repeated_key('k'), copy.layout, content_of(message));
        Bytes plain;
        std::mt19937_64 cuts(length);
        for (ByteView rest = copy.bytes; !rest.empty();) {
            REQUIRE_FALSE((hasher.root() || opener.is_right()));
            const ByteView part = rest.substr(0, cuts() % (cuts() % 2 == 0 ? 40 : 3 * kChunk));
            hasher.add(part);
            opener.add(part, plain);
            rest.remove_prefix(part.size());
        }
        opener.add("beyond its end", plain);
        REQUIRE((hasher.root() == copy.root() && opener.is_right() && plain == message));
    }
}

TEST_CASE("no proof succeeds against a right copy", "[sealed]") {
    for (const std::size_t length : boundary_lengths()) {
        const Bytes message = seeded_message(length, length);
        const WholeCopy copy = seal_whole(repeated_key('k'), message);
        const ReleasedCopy released{content_of(message), copy.root(), copy.layout,
                                    repeated_key('k')};
        for (std::uint64_t index = 0; index < copy.layout.chunks(); ++index) {
            CAPTURE(length, index);
            const wire::ProveBadChunk honest = copy.proof(index);
            REQUIRE(judge_bad_chunk(released, honest) == ChunkVerdict::kRight);
            for (const wire::ProveBadChunk& forged : forgeries_of(honest)) {
                REQUIRE(judge_bad_chunk(released, forged) == ChunkVerdict::kNotInCopy);
            }
        }
    }
}

TEST_CASE("every cheating seller is caught", "[sealed]") {
    const AesKey key = repeated_key('k');
    for (const std::size_t length : boundary_lengths()) {
        CAPTURE(length);
        const Bytes message = seeded_message(length, length);
        const Digest content = content_of(message);
        require_caught(seal_whole(key, message + '\0'), key, content);
        require_caught(seal_whole(key, message + Bytes(kChunk, 'x')), key, content);
        // With its own padding, the message passes through the state that is its digest.
        Bytes padded = message + '\x80';
        padded.resize((((length + 8) / 64) * 64) + 56);
        append_u64(padded, length * 8);
        require_caught(seal_whole(key, padded), key, content);
        if (length == 0) {
            continue;  // every key opens the empty copy to the right bytes
        }
        require_caught(seal_whole(key, message.substr(0, length - 1)), key, content);
        require_caught(seal_whole(key, message.substr(0, (length - 1) / kChunk * kChunk)), key,
                       content);
        require_caught(seal_whole(key, seeded_message(~length, length)), key, content);
        const WholeCopy right = seal_whole(key, message);
        require_caught(right, repeated_key('j'), content);
        // A wrong byte among the right states, or a wrong state among the right bytes.
        for (std::uint64_t index = 0; index < right.layout.chunks(); ++index) {
            for (const std::size_t within : {std::size_t{0}, right.layout.piece_size(index) - 1}) {
                WholeCopy copy = right;
                flip(copy.bytes, (index * kSealedPieceBytes) + within);
                REQUIRE(copy.first_bad_chunk(key, content) == index);
                require_caught(copy, key, content);
            }
        }
    }
}

TEST_CASE("a prover keeps the paths of every leaf in trees of every shape", "[sealed]") {
    for (std::size_t chunks = 6; chunks <= 18; ++chunks) {
        const Bytes message(chunks * kChunk, 'm');
        const WholeCopy copy = seal_whole(repeated_key('k'), message);
        const ReleasedCopy released{content_of(message), copy.root(), copy.layout,
                                    repeated_key('k')};
        for (std::uint64_t index = 0; index < chunks; ++index) {
            REQUIRE(judge_bad_chunk(released, copy.proof(index)) == ChunkVerdict::kRight);
        }
    }
}

}  // namespace sanquan::testing
