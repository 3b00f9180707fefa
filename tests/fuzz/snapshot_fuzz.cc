// Goal: what a peer offers as a snapshot is refused unless it leads to its own roots, and never read beyond its end.
// Method: the first byte says how many entries the state has, and where the outline's twigs end; twigs that are taken are
// written down again; the rest is offered as a chunk of one entry, then of many.
#include "ledger/state/state_chunk.h"
#include "ledger/state/state_outline.h"
#include "tests/fuzz/fuzz.h"

int fuzz_snapshot(const std::uint8_t* data, std::size_t size) {
    if (size < 2) {
        return 0;
    }
    const auto bytes = sanquan::fuzz::input(data + 2, size - 2);
    const sanquan::StateHasher hasher(sanquan::HashAlgorithm::kSha256);
    sanquan::StateOutline outline;
    outline.entries = std::uint64_t{data[0]} * 100;
    const auto end = std::min<std::size_t>(bytes.size(), std::size_t{data[1]} * 33);
    if (!sanquan::append_twigs(bytes.substr(0, end), outline)) {
        return 0;
    }
    REQUIRE_THAT(sanquan::encode_twigs(outline, 0, size) == bytes.substr(0, end));
    if (outline.twigs.size() != sanquan::twig_count(outline.entries)) {
        return 0;  // who takes a snapshot asks for the rest first
    }
    static_cast<void>(sanquan::upper_of(hasher, outline));
    const auto rest = sanquan::Bytes(bytes.substr(end));
    sanquan::StateChunk chunk;
    chunk.first = rest.empty() ? 0 : static_cast<unsigned char>(rest.front());
    chunk.leaves = {rest};
    REQUIRE_THAT(!sanquan::check_chunk(hasher, outline, chunk));
    for (std::size_t at = 0; at < rest.size(); at += sanquan::kDigestBytes) {
        chunk.leaves.push_back(rest.substr(at, sanquan::kDigestBytes));
        if (const auto digest = sanquan::Digest::from_bytes(chunk.leaves.back())) {
            chunk.siblings.push_back(*digest);
        }
    }
    REQUIRE_THAT(!sanquan::check_chunk(hasher, outline, chunk));
    return 0;
}
