#include "node/repair/rebuild.h"

#include <utility>

#include "contracts/governance/epochs.h"
#include "ledger/base/limits.h"
#include "ledger/model/transaction.h"
#include "node/first_state.h"
#include "node/repair/certified_run.h"
#include "node/service/execute_again.h"

namespace sanquan::node {
namespace {

Result<std::unique_ptr<BlockStore>> open_rebuilt_blocks(const RebuildParts& parts) {
    SANQUAN_TRY_ASSIGN(auto kv, open_leveldb(parts.target / "blocks"));
    return BlockStore::open(std::move(kv), parts.genesis.chain.hash);
}

Status append_run(const Chain& chain, const CertifiedRun& run, StateStore& state,
                  BlockStore& blocks) {
    std::vector<FinalizedBlock> stored;
    for (const SharedBlock& block : run.blocks) {
        SANQUAN_TRY_ASSIGN(stored.emplace_back(), stored_block(chain, *block, run.certificate));
        SANQUAN_TRY_ASSIGN(stored.back().receipts, commit_again(chain, *block, state));
    }
    return blocks.append(stored);
}

tl::unexpected<Error> no_way_on(const Survey& survey, Height first, std::uint64_t broken) {
    std::string holders;
    for (const Holding& holding : survey.holdings()) {
        if (holding.blocks.contains(broken) || holding.blocks.contains(broken - 1)) {
            holders.append(holders.empty() ? "" : ", ").append(holding.name);
        }
    }
    return fail(Code::kCertificateInvalid,
                "no source has a certified block " + std::to_string(first.value) +
                    " that follows the blocks before it; add another copy with --from, or use "
                    "--without if one of these holds another history: " +
                    holders);
}

}  // namespace

FinalizedBlock stored_genesis(const Genesis& genesis) {
    return {Height{}, genesis_block_digest(genesis.chain), genesis.bytes, {}, {}, {}, {}};
}

Result<FinalizedBlock> stored_block(const Chain& chain, const Block& block,
                                    const Bytes& certificate) {
    FinalizedBlock stored{block.header.height, block.digest, block.raw, certificate, {}, {}, {}};
    for (const Bytes& raw : block.transactions) {
        SANQUAN_TRY_ASSIGN(const Transaction transaction, decode_transaction(raw, chain));
        stored.transactions.push_back(transaction.id);
    }
    return stored;
}

Status begin_at_genesis(const RebuildParts& parts) {
    SANQUAN_TRY(make_genesis_state(parts.target / "state", parts.genesis, parts.state));
    SANQUAN_TRY_ASSIGN(const auto blocks, open_rebuilt_blocks(parts));
    return blocks->append(stored_genesis(parts.genesis));
}

Result<HeightSet> rebuild_stores(const RebuildParts& parts) {
    SANQUAN_TRY_ASSIGN(const auto blocks, open_rebuilt_blocks(parts));
    SANQUAN_TRY_ASSIGN(const auto state,
                       StateStore::open(posix_env(), parts.target / "state", parts.state));
    const std::uint64_t last = parts.survey.reached();
    HeightSet far;
    for (Height done = *blocks->height(); done.value < last; done = *blocks->height()) {
        parts.progress("executing the blocks", done.value, last);
        SANQUAN_TRY_ASSIGN(const BlockDigest parent, blocks->digest(done));
        const CertifiedRun run = find_certified_run(
            parts.genesis.chain, parts.survey.sources,
            {done.next(), parent, contracts::epoch_at(*state->head(), done.next()).validators});
        const std::uint64_t end = done.value + run.blocks.size();
        const bool is_near = run.blocks.size() <= limits::kUnfinalizedDepthMax + 1;
        if (run.certificate.empty()) {
            // A node that stopped while it was catching up holds a few blocks without their proof.
            if (end >= last && is_near) {
                break;
            }
            return no_way_on(parts.survey, done.next(), end + 1);
        }
        far.add(done.value + 1, is_near ? 0 : end - limits::kUnfinalizedDepthMax - 1);
        SANQUAN_TRY(append_run(parts.genesis.chain, run, *state, *blocks));
    }
    SANQUAN_TRY(state->checkpoint());
    return far;
}

}  // namespace sanquan::node
