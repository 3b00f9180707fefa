// The part of Executor that runs one block: the rules on the executor's strand, and the hashing of their result on workers.
#include <algorithm>
#include <optional>
#include <utility>

#include "contracts/apply_block.h"
#include "contracts/block_trace.h"
#include "contracts/governance/restart.h"
#include "ledger/proof/merkle.h"
#include "node/base/log.h"
#include "node/executor/admission_view.h"
#include "node/executor/executor.h"
#include "node/executor/processor_watch.h"
#include "node/executor/read_ahead.h"

namespace sanquan::node {
namespace {

// Sealing a smaller block takes less time than waking a worker.
constexpr std::size_t kOperationsWorthWorkers = 32;
constexpr std::size_t kSealParts = 2;

}  // namespace

void Executor::seal(std::size_t part, const contracts::BlockResult& result,
                    const ExecutedBlock& parent, ExecutedBlock& executed, Status& status) {
    const ProcessorWatch watch(counters_.execute_us);
    if (part == 1) {
        executed.receipts_root = merkle_root_of_leaves(parts_.chain.hash, result.receipts);
        std::ranges::sort(executed.ids);
    } else if (auto state = parts_.state.extend(parent.state, executed.height(), result.writes)) {
        executed.state = std::move(*state);
    } else {
        status = tl::unexpected(state.error());
    }
}

Result<SharedExecution> Executor::run(const Block& block,
                                      std::vector<SharedTransaction> transactions,
                                      const ExecutedBlock& parent) {
    ExecutedBlock executed;
    executed.digest = block.digest;
    executed.header = block.header;
    executed.raw = block.raw;
    std::vector<const Transaction*> pointers;
    std::shared_ptr<contracts::BlockTrace> trace;
    std::size_t operations = 0;
    for (const SharedTransaction& transaction : transactions) {
        if (trace == nullptr && contracts::is_worth_tracing(*transaction)) {
            trace = std::make_shared<contracts::BlockTrace>();
        }
        pointers.push_back(transaction.get());
        executed.ids.push_back(transaction->id);
        operations += static_cast<std::size_t>(transaction->body.operations_size());
        log_step(9, transaction->id, block.header.height, block.header.view);
    }
    counters_.operations += operations;
    Status sealed;
    contracts::BlockResult result = apply_and_seal(
        block.header, pointers, parent, trace.get(), operations >= kOperationsWorthWorkers,
        [&](std::size_t part, const contracts::BlockResult& known) {
            seal(part, known, parent, executed, sealed);
        });
    for (const std::string& alarm : result.alarms) {
        ++counters_.alarms;
        log(LogLevel::kError, "invariant_breach",
            {{"height", block.header.height}, {"what", alarm}});
    }
    if (!result.valid) {
        return fail(Code::kBlockInvalid, "an invariant breaks and no transaction is to blame");
    }
    SANQUAN_TRY(sealed);
    carried_.settle(executed.state->root());
    executed.epochs = EpochPlan::is_changed_by(result.writes)
                          ? EpochPlan::read(parts_.chain, *executed.state)
                          : parent.epochs;
    executed.signers = signers_after(parent, result.writes);
    executed.history = parent.history;
    executed.history.append(merkle_leaf_hash(parts_.chain.hash, block.digest.view()));
    ++counters_.executed;
    counters_.transactions += transactions.size();
    executed.transactions = std::move(transactions);
    executed.receipts = std::move(result.receipts);
    executed.writes = std::move(result.writes);
    executed.trace = std::move(trace);
    return std::make_shared<const ExecutedBlock>(std::move(executed));
}

contracts::BlockResult Executor::apply_and_seal(const BlockHeader& header,
                                                const std::vector<const Transaction*>& transactions,
                                                const ExecutedBlock& parent,
                                                contracts::BlockTrace* trace, bool is_large,
                                                const SealPart& seal_part) {
    const auto began = Strand::Clock::now();
    std::optional<ProcessorWatch> watch(std::in_place, counters_.execute_us);
    Strand::Clock::duration took{};
    Strand::Clock::duration computed{};
    // ORDER: before any wait for a worker, which would look like a scarce core.
    const auto stop_watch = [&] {
        took = Strand::Clock::now() - began;
        computed = watch->computed();
        watch.reset();
    };
    contracts::BlockAids aids{&carried_.lend(parent.state->root()), trace};
    if (is_large) {
        aids.meanwhile = [&](const contracts::BlockResult& known,
                             const std::function<void()>& conclude) {
            parts_.workers.beside(
                kSealParts, [&](std::size_t part) { seal_part(part, known); },
                [&] {
                    conclude();
                    stop_watch();
                });
        };
    }
    contracts::BlockResult result = contracts::apply_block(
        contracts::context_of(*parent.state, parts_.chain, header, transactions), transactions,
        ReadAheadView(*parent.state, transactions, *aids.records, parts_.workers), aids);
    if (!is_large) {
        stop_watch();
        for (std::size_t part = 0; part < kSealParts; ++part) {
            seal_part(part, result);
        }
    }
    const auto ended = Strand::Clock::now();
    gathering_.note_block(transactions.size(), ended - took, ended, computed);
    return result;
}

}  // namespace sanquan::node
