// Goal: the block store reads back what it wrote, or reports damage. Method: any bytes as a list of receipts and as the
// record of heights; what is accepted is written again, and the history log is found again by its nodes.
#include <algorithm>
#include <map>

#include "ledger/store/block_records.h"
#include "tests/fuzz/fuzz.h"

namespace {

using namespace sanquan;

Bytes written(const std::vector<Bytes>& receipts) {
    FinalizedBlock block;
    block.receipts = receipts;
    KvBatch batch;
    put_block(batch, block);
    const auto item =
        std::find_if(batch.items().begin(), batch.items().end(),
                     [](const KvBatch::Item& one) { return one.key == number_key('r', 0); });
    REQUIRE_THAT(item != batch.items().end());
    return item->value;
}

void judge_receipts(ByteView bytes) {
    const auto receipts = decode_receipts(bytes);
    const auto root = decode_receipts_root(bytes, HashAlgorithm::kSha256);
    if (receipts) {
        REQUIRE_THAT(written(*receipts) == bytes);
        REQUIRE_THAT(root.has_value());
        REQUIRE_THAT(*root == merkle_root_of_leaves(HashAlgorithm::kSha256, *receipts));
    } else if (receipts.error().code == Code::kHistoryPruned) {
        REQUIRE_THAT(root.has_value());
        REQUIRE_THAT(encode_receipts_root(*root) == bytes);
    } else {
        REQUIRE_THAT(receipts.error().code == Code::kCorrupt);
        REQUIRE_THAT(!root.has_value());
    }
}

void judge_heights(ByteView bytes) {
    const auto heights = decode_heights(bytes);
    if (!heights) {
        return;
    }
    REQUIRE_THAT(heights->first <= heights->last);
    REQUIRE_THAT(encode_heights(*heights) == bytes);
    const MerkleFrontier& frontier = heights->frontier;
    std::map<MerkleNodePosition, Digest> nodes;
    for (const MerkleNode& node : nodes_of(frontier)) {
        REQUIRE_THAT(nodes.emplace(node.position, node.digest).second);
    }
    const auto read = [&](const MerkleNodePosition& position) -> Result<Digest> {
        const auto found = nodes.find(position);
        return found == nodes.end() ? Result<Digest>(fail(Code::kNotFound))
                                    : Result<Digest>(found->second);
    };
    const auto hash = static_cast<HashAlgorithm>(frontier.encode().front());
    const auto again = load_frontier(hash, read, frontier.size());
    REQUIRE_THAT(again.has_value());
    REQUIRE_THAT(again->encode() == frontier.encode());
}

}  // namespace

int fuzz_block_records(const std::uint8_t* data, std::size_t size) {
    const auto bytes = fuzz::input(data, size);
    judge_receipts(bytes);
    judge_heights(bytes);
    return 0;
}
