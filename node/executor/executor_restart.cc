// Executor, third part: the block with which the leading group starts a halted ledger again (contracts/governance/restart.h).
#include <array>

#include "consensus/leader_schedule.h"
#include "contracts/apply_block.h"
#include "contracts/governance/restart.h"
#include "contracts/governance/restart_ledger.h"
#include "ledger/base/limits.h"
#include "node/executor/executor.h"
#include "node/executor/restart_signers.h"
#include "node/net/peer_message.h"

namespace sanquan::node {
namespace {

// The certificate that stands beside a restart, and beside the blocks that it makes final: nobody voted.
Bytes certificate_of(const ExecutedBlock& restart) {
    const BlockHeader& header = restart.header;
    return encode_certificate(
        {{header.epoch, header.view, consensus::VoteKind::kFinalize, restart.digest}, {}});
}

}  // namespace

Status check_restart_signers(const Transaction& order, const Chain& chain,
                             const ExecutedBlock& head,
                             const contracts::SignatureCheck& signature_check) {
    const auto context = contracts::block_on(*head.state, chain, head.height().next(),
                                             TimeMs{head.time().value + 1}, /*is_restart=*/true);
    SANQUAN_TRY(contracts::check_admission(order, context, *head.state, signature_check));
    const auto verdict = contracts::check_members(signers_of(order.body), *head.state, context);
    return verdict.refused() ? fail(verdict.refusal().code,
                                    "members_signed " + verdict.refusal().facts.front().value)
                             : Status();
}

// All but the transaction follows from the parent, so that everybody makes the same block of it.
Result<SharedExecution> Executor::make_restart(const SharedTransaction& order,
                                               const ExecutedBlock& parent) {
    SANQUAN_TRY(contracts::check_rules_known(*parent.state, parent.height().next()));
    const std::array<const Transaction*, 1> only{order.get()};
    const contracts::SignatureCheck& signature_check = parts_.signature_check;
    Block block;
    block.transactions = {order->raw};
    BlockHeader& header = block.header;
    header = child_header(parts_.chain, parent, View{1});
    if (header.epoch == parent.header.epoch) {
        header.view = parent.header.view.next();
    }
    const auto validators =
        static_cast<std::uint16_t>(parent.epochs->at(header.height).validators.validators.size());
    header.proposer = consensus::leader_of(header.epoch, header.view, validators);
    header.time = TimeMs{parent.time().value + 1};
    header.transactions_root = transactions_root(parts_.chain.hash, block.transactions);
    SANQUAN_TRY(contracts::check_admission(
        *order, contracts::context_of(*parent.state, parts_.chain, header, only), *parent.state,
        signature_check));
    // The header names the next validators, whom the order names: executed once to learn them.
    SANQUAN_TRY_ASSIGN(const auto trial, run(block, {order}, parent));
    SANQUAN_TRY(contracts::check_accepted(trial->receipts.front()));
    header.next_validators = trial->epochs->at(header.height.next()).digest;
    block.header_bytes = encode_header(header);
    block.digest = block_digest(parts_.chain, block.header_bytes);
    block.raw = encode_block(block.header_bytes, block.transactions);
    return run(block, {order}, parent);
}

Status Executor::restart(const std::vector<SharedBlock>& below, const Bytes& order,
                         const AcceptRestart& accept) {
    if (!finish_commit()) {
        return fail(Code::kStopping, "storage failed");
    }
    SANQUAN_TRY_ASSIGN(auto decoded, decode_transaction(order, parts_.chain));
    const auto transaction = std::make_shared<const Transaction>(std::move(decoded));
    const auto* restart = contracts::restart_order(std::array{transaction.get()});
    const bool on_head = below.empty() || below.back()->header.height <= final_->height();
    const BlockDigest& last = on_head ? final_->digest : below.back()->digest;
    if (restart == nullptr || restart->parent() != last.view()) {
        return fail(Code::kBlockInvalid,
                    "no order to restart the ledger above block " + last.hex());
    }
    // SECURITY: blocks that nobody certified are executed because the leading group names them: its signatures come first.
    // The rest of the order speaks of the state that those blocks lead to, with other validators perhaps.
    SANQUAN_TRY(check_restart_signers(*transaction, parts_.chain, *final_, parts_.signature_check));
    SANQUAN_TRY_ASSIGN(auto blocks, execute_above_head(below));
    SANQUAN_TRY_ASSIGN(auto made,
                       make_restart(transaction, blocks.empty() ? *final_ : *blocks.back()));
    SANQUAN_TRY(accept(*made));
    blocks.push_back(std::move(made));
    return commit_together(blocks, certificate_of(*blocks.back()))
               ? Status()
               : fail(Code::kStopping, "storage failed");
}

Result<std::vector<SharedExecution>> Executor::execute_above_head(
    const std::vector<SharedBlock>& blocks) {
    std::vector<SharedExecution> executed;
    for (const SharedBlock& block : blocks) {
        if (block->header.height <= final_->height()) {
            continue;
        }
        if (executed.size() == limits::kUnfinalizedDepthMax) {
            return fail(Code::kBlockInvalid, "too many blocks above the last final one");
        }
        SANQUAN_TRY_ASSIGN(
            auto next, execute_certified(*block, executed.empty() ? *final_ : *executed.back()));
        executed.push_back(std::move(next));
    }
    return executed;
}

void Executor::append_restart(std::vector<SharedBlock> below, Bytes order, AcceptRestart accept,
                              std::function<void(Status)> done) {
    strand_.post([this, below = std::move(below), order = std::move(order),
                  accept = std::move(accept),
                  done = std::move(done)] { done(restart(below, order, accept)); });
}

}  // namespace sanquan::node
