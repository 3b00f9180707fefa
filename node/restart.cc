// Node's part in a restart of the ledger: where it ends here, and the operator's order.
#include "node/restart.h"

#include <algorithm>
#include <array>

#include "contracts/governance/nodes.h"
#include "contracts/governance/restart.h"
#include "ledger/base/limits.h"
#include "node/base/log.h"
#include "node/node.h"

namespace sanquan::node {
namespace {

Result<consensus::Certificate> load_certificate(const BlockStore& blocks, Height height) {
    SANQUAN_TRY_ASSIGN(const Bytes bytes, blocks.certificate(height));
    return decode_certificate(bytes);
}

// The block that this node knows to be final, or voted to make final, in the latest view of the latest epoch.
Result<consensus::Vote> last_word(const ExecutedBlock& head, const BlockStore& blocks,
                                  const VoteRecorder* recorder) {
    consensus::Vote last{head.header.epoch, View{}, consensus::VoteKind::kFinalize, head.digest};
    if (head.height().value > 0) {
        // Not the header's view: a block may be proposed again and become final in a later one (SPEC 1.5, 10.2).
        SANQUAN_TRY_ASSIGN(const auto certificate, load_certificate(blocks, head.height()));
        last.view = certificate.subject.view;
    }
    if (recorder == nullptr) {
        return last;
    }
    const Epoch epoch = head.epochs->at(head.height().next()).validators.epoch;
    for (const Bytes& record : recorder->records()) {
        const auto decoded = consensus::decode_record(record);
        const auto* vote = decoded ? std::get_if<consensus::Vote>(&*decoded) : nullptr;
        // In the certificate's own view, too: it may be of a block above the head, which is only in the vote log.
        if (vote != nullptr && vote->kind == consensus::VoteKind::kFinalize &&
            vote->epoch == epoch && (epoch > last.epoch || vote->view >= last.view)) {
            last = *vote;
        }
    }
    return last;
}

// A crash between two parts of what was being fetched leaves blocks whose certificate is of one above them all.
Result<bool> was_fetching(Height head, const BlockStore& blocks) {
    if (head.value == 0) {
        return false;
    }
    SANQUAN_TRY_ASSIGN(const auto certificate, load_certificate(blocks, head));
    return !blocks.find_block(certificate.subject.digest);
}

// The blocks that lead from the head (which is not among them) to `last`, in height order.
Result<std::vector<SharedBlock>> path_to(const BlockDigest& last, const ExecutedBlock& head,
                                         const std::vector<SharedBlock>& known) {
    std::vector<SharedBlock> path;
    for (BlockDigest at = last; at != head.digest; at = path.back()->header.parent) {
        const auto block = std::find_if(known.begin(), known.end(), [&](const SharedBlock& one) {
            return one->digest == at && one->header.height > head.height();
        });
        if (block == known.end()) {
            return fail(Code::kCorrupt, "the vote log names block " + at.hex() +
                                            " as one to become final and does not hold it");
        }
        path.push_back(*block);
    }
    std::reverse(path.begin(), path.end());
    return path;
}

}  // namespace

Result<Bytes> load_restart_order(const std::filesystem::path& file) {
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(posix_env(), file.string(),
                                                         2 * limits::kTransactionBytesMax + 2));
    auto order = from_hex(ByteView(text).substr(0, text.find_last_not_of(" \r\n") + 1));
    return order ? std::move(order)
                 : fail(Code::kBadHex, file.string() + " is no file of `sanquan sign --out`");
}

Result<std::vector<SharedBlock>> Node::unfinalized() const {
    if (recorder_ == nullptr) {
        return std::vector<SharedBlock>();
    }
    const SharedExecution head = executor_->head();
    SANQUAN_TRY_ASSIGN(const auto last, last_word(*head, *blocks_, recorder_.get()));
    return path_to(last.digest, *head, recorder_->blocks());
}

Status Node::take_restart_order() {
    if (!restart_order_) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto above, unfinalized());
    const BlockDigest last = above.empty() ? executor_->head()->digest : above.back()->digest;
    SANQUAN_TRY_ASSIGN(const auto order, decode_transaction(*restart_order_, genesis_.chain));
    const auto* restart = contracts::restart_order(std::array{&order});
    if (restart == nullptr) {
        return fail(Code::kBadRequest, "the transaction is no order to restart the ledger");
    }
    if (restart->parent() != last.view()) {
        log(LogLevel::kInfo, "restart_order_kept",
            {{"why",
              "this node's ledger does not end where the order says: it is behind, or the "
              "restart is done"}});
        return {};
    }
    SANQUAN_TRY(
        executor_->restart(above, *restart_order_, [](const ExecutedBlock&) { return Status(); }));
    const SharedExecution head = executor_->head();
    log(LogLevel::kWarn, "ledger_restarted",
        {{"height", head->height()},
         {"block", head->digest.hex()},
         {"action", "compare the block with the other operators': one file for all"}});
    return {};
}

Result<RestartPoint> Node::restart_point(const NodeConfig& config, const FreshKeys& vote_keys,
                                         const FreshKeys& tls_keys) {
    for (const auto& [name, key] : tls_keys) {
        if (const auto verdict = contracts::check_tls_key(key); verdict.refused()) {
            return fail(verdict.refusal().code, "the fresh TLS key of " + name);
        }
    }
    Node node;
    node.config_ = config;
    SANQUAN_TRY_ASSIGN(node.genesis_, load_genesis(config));
    SANQUAN_TRY(node.open_stores(config));
    SANQUAN_TRY(node.make_parts(config));
    SANQUAN_TRY_ASSIGN(const auto above, node.unfinalized());
    SANQUAN_TRY_ASSIGN(const auto executed, node.executor_->execute_above_head(above));
    const SharedExecution head = node.executor_->head();
    SANQUAN_TRY_ASSIGN(const auto said, last_word(*head, *node.blocks_, node.recorder_.get()));
    const SharedExecution last = executed.empty() ? head : executed.back();
    SANQUAN_TRY_ASSIGN(const bool fetching, was_fetching(head->height(), *node.blocks_));
    RestartPoint point{said.epoch, said.view, last->height(), last->digest, fetching, {}};
    point.order.set_parent(last->digest.bytes());
    const Height height = last->height().next();
    std::size_t used = 0;
    for (const Validator& validator : last->epochs->at(height).validators.validators) {
        auto& entry = *point.order.add_validators();
        entry.set_node(validator.name);
        if (const auto key = vote_keys.find(validator.name); key != vote_keys.end()) {
            *entry.mutable_vote_key() = key->second;
            ++used;
        }
        if (const auto key = tls_keys.find(validator.name); key != tls_keys.end()) {
            *entry.mutable_tls_key() = key->second;
            ++used;
        }
    }
    if (used != vote_keys.size() + tls_keys.size()) {
        return fail(Code::kNodeUnknown, "a fresh key is for a validator of the last epoch");
    }
    const ValidatorSet next = contracts::restarted_validators(
        point.order, *last->state,
        contracts::block_on(*last->state, node.genesis_.chain, height,
                            TimeMs{last->time().value + 1}, /*is_restart=*/true));
    point.order.set_next_validator_set(
        validator_set_digest(node.genesis_.chain, encode_validator_set(next)).bytes());
    return point;
}

}  // namespace sanquan::node
