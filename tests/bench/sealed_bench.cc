// sanquan_measure sealed: sealing, fingerprinting and opening in memory, beside SHA-256 alone; size and judging of a proof for the
// longest message that the rules allow.
#include <ctime>

#include "ledger/codec/canonical.h"
#include "tests/bench/bench_report.h"
#include "tests/bench/options.h"
#include "tests/support/sealed_copies.h"

namespace sanquan::bench {
namespace {

using testing::repeated_key;

template <typename Work>
double seconds_each(std::uint64_t rounds, const Work& work) {
    const std::clock_t start = std::clock();
    for (std::uint64_t round = 0; round < rounds; ++round) {
        work();
    }
    return static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC / static_cast<double>(rounds);
}

void bench_streams(std::uint64_t megabytes, bool json) {
    constexpr std::size_t kLength = 1'000'000;
    const Bytes message = testing::seeded_message(1, kLength);
    Digest content;
    testing::WholeCopy copy;
    const double sha256 =
        1 / seconds_each(megabytes, [&] { content = testing::content_of(message); });
    const auto report = [&](const char* name, const auto& work) {
        print_figure({name, 1 / seconds_each(megabytes, work), "MB/s", sha256, "SHA-256 alone"},
                     json);
    };
    report("sealing, with the states",
           [&] { copy = testing::seal_whole(repeated_key('k'), message); });
    report("the root of a copy", [&] { SANQUAN_ASSERT(!copy.root().is_zero()); });
    report("opening and checking",
           [&] { SANQUAN_ASSERT(!copy.first_bad_chunk(repeated_key('k'), content)); });
}

// Nobody can hold such a copy, so all of its tree but the first two leaves is made up.
void bench_proof(bool json) {
    const testing::WholeCopy start =
        testing::seal_whole(repeated_key('k'), testing::seeded_message(2, 3 * kSealedChunkBytes));
    ReleasedCopy released{{}, {}, {kSealedLengthMax}, repeated_key('j')};
    wire::ProveBadChunk proof = start.proof(1);
    proof.set_order("O-0123456789abcdef01234567");
    proof.mutable_path()->RemoveLast();
    proof.mutable_previous_path()->RemoveLast();
    Digest node = merkle_node_hash(HashAlgorithm::kSha256, *Digest::from_bytes(proof.path(0)),
                                   *Digest::from_bytes(proof.previous_path(0)));
    for (std::uint64_t leaves = 2; leaves < released.layout.chunks(); leaves *= 2) {
        proof.add_path(node.bytes());
        proof.add_previous_path(node.bytes());
        node = merkle_node_hash(HashAlgorithm::kSha256, node, node);
    }
    released.root = MerkleRoot::from(node);
    print_figure({"a proof for a file of 2^60 bytes", static_cast<double>(encode(proof).size()),
                  "bytes", 32'000, "goal"},
                 json);
    const double seconds = seconds_each(
        2'000, [&] { SANQUAN_ASSERT(judge_bad_chunk(released, proof) == ChunkVerdict::kBad); });
    print_figure({"judging it", seconds * 1e6, "us", 1'000, "goal"}, json);
}

}  // namespace
}  // namespace sanquan::bench

int measure_sealed(int argc, char** argv) {
    bool json = false;
    std::uint64_t megabytes = 1'000;
    sanquan::bench::parse_options(argc, argv, "Sealed copies and proofs of a bad chunk",
                                  {{"--json", &json, "One object per line"},
                                   {"--megabytes", &megabytes, "How much each stream handles"}});
    sanquan::bench::bench_streams(megabytes, json);
    sanquan::bench::bench_proof(json);
    return 0;
}
