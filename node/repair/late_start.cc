#include "node/repair/late_start.h"

#include <algorithm>
#include <utility>

#include "contracts/governance/epochs.h"
#include "ledger/store/block_import.h"
#include "node/catchup/checked_range.h"
#include "node/catchup/epoch_ends.h"
#include "node/first_state.h"
#include "node/repair/certified_run.h"
#include "node/repair/opened_folder.h"

namespace sanquan::node {
namespace {

// At the first certified block from `height` on.
Result<LateStart> plan_start(const RebuildParts& parts, const OpenedFolder& folder, Height height) {
    const auto state = folder.state.head();
    const ValidatorSet validators = contracts::epoch_at(*state, height).validators;
    const SharedBlock first = parts.survey.block(height);
    if (first == nullptr) {
        return fail(Code::kNotFound);
    }
    const CertifiedRun run = find_shortest_run(parts.genesis.chain, parts.survey.sources,
                                               {height, first->header.parent, validators});
    const auto certificate = decode_certificate(run.certificate);
    if (!certificate || is_of_restart(*certificate)) {
        return fail(Code::kNotFound);
    }
    SANQUAN_TRY_ASSIGN(auto block,
                       stored_block(parts.genesis.chain, *run.blocks.back(), run.certificate));
    const SharedBlock next = parts.survey.block(block.height.next());
    if (next == nullptr || block.height > folder.state.height()) {
        return fail(Code::kNotFound);
    }
    block.receipts = folder.blocks->receipts(block.height).value_or(std::vector<Bytes>());
    SANQUAN_TRY_ASSIGN(auto history, folder.blocks->history_frontier(block.height.value));
    return LateStart{{}, std::move(block), next->header, std::move(history), {}};
}

Result<LateStart> find_start_in(const RebuildParts& parts, const OpenedFolder& folder,
                                Height lowest) {
    for (Height height = std::max(lowest, folder.state.history_from());
         folder.blocks != nullptr && height <= folder.state.height(); height = height.next()) {
        if (auto start = plan_start(parts, folder, height)) {
            const auto state = folder.state.head();
            const Epoch epoch = contracts::epoch_at(*state, height).validators.epoch;
            SANQUAN_TRY_ASSIGN(const Bytes trust,
                               load_trust_file(parts.genesis, *folder.blocks, *state, epoch));
            SANQUAN_TRY_ASSIGN(start->epoch_ends, make_epoch_end_entries(trust));
            return start;
        }
    }
    return fail(Code::kNotFound);
}

}  // namespace

std::optional<LateStart> find_late_start(const RebuildParts& parts, Height lowest,
                                         const std::filesystem::path& scratch) {
    parts.progress("looking for a state from after the missing blocks", 0, 0);
    std::optional<LateStart> best;
    for (const Holding& holding : parts.survey.holdings()) {
        const auto consider = [&](const OpenedFolder& folder) -> Status {
            SANQUAN_TRY_ASSIGN(LateStart start, find_start_in(parts, folder, lowest));
            start.folder = holding.name;
            if (!best || start.block.height < best->block.height) {
                best = std::move(start);
            }
            return {};
        };
        if (holding.kind != SourceKind::kPeer && holding.reached >= lowest.value &&
            with_opened_folder(parts.genesis, holding.name, scratch, consider) &&
            best->block.height == lowest) {
            break;
        }
    }
    return best;
}

Status begin_late(const RebuildParts& parts, const LateStart& start,
                  const std::filesystem::path& scratch) {
    parts.progress("copying the state from " + start.folder.string(), 0, 0);
    const auto copy = [&](const OpenedFolder& folder) -> Status {
        SANQUAN_TRY_ASSIGN(const auto state, copy_state_at(parts.target / "state", folder.state,
                                                           start.block.height, parts.state));
        return state->root() == start.next.state_root
                   ? Status()
                   : fail(Code::kStateMismatch,
                          "the state in " + start.folder.string() +
                              " is not the ledger's; leave it out with --without");
    };
    SANQUAN_TRY(with_opened_folder(parts.genesis, start.folder, scratch, copy));
    SANQUAN_TRY_ASSIGN(auto kv, open_leveldb(parts.target / "blocks"));
    SANQUAN_TRY_ASSIGN(const auto import,
                       BlockImport::open(std::move(kv), parts.genesis.chain.hash));
    const bool has_receipts = start.block.receipts.size() == start.block.transactions.size();
    SANQUAN_TRY(
        import->add({{start.block, start.next.receipts_root, has_receipts}}, start.history));
    FinalizedBlock genesis = stored_genesis(parts.genesis);
    genesis.extra = start.epoch_ends;
    return import->finish(genesis, {start.next.history_size, start.next.history_root});
}

}  // namespace sanquan::node
