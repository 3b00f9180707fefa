// Node's part in a restart of the ledger: where it ends here, and the operator's order.
#include "node/restart.h"

#include <algorithm>
#include <array>
#include <map>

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

struct FinalInLog {
    BlockDigest block;
    bool is_certified = false;  // otherwise this node only voted for it
};

// What the vote log calls final, by epoch and view: own votes, finalizations (SPEC 8.2) and floors (8.7).
std::map<std::pair<Epoch, View>, FinalInLog> finals_in(const std::vector<Bytes>& records) {
    std::map<std::pair<Epoch, View>, FinalInLog> finals;
    const auto add = [&](const consensus::Vote& vote, bool is_certified) {
        if (vote.kind == consensus::VoteKind::kFinalize) {
            FinalInLog& entry = finals[{vote.epoch, vote.view}];
            entry = {vote.digest, entry.is_certified || is_certified};
        }
    };
    for (const Bytes& bytes : records) {
        const auto record = consensus::decode_record(bytes);
        SANQUAN_ASSERT(record.has_value());  // the recorder has decoded it before
        if (const auto* vote = std::get_if<consensus::Vote>(&*record)) {
            add(*vote, false);
        } else if (const auto* certificate = std::get_if<consensus::Certificate>(&*record)) {
            add(certificate->subject, true);
        } else if (const auto* floor = std::get_if<consensus::FloorRecord>(&*record)) {
            add(floor->finalization.subject, true);
        }
    }
    return finals;
}

struct LastWord {
    Epoch epoch;
    View view;
    std::vector<SharedBlock> above_head;
    bool is_behind = false;  // the vote log proves that more is final
};

// The latest block that this node holds and knows to be final, or voted to make final.
Result<LastWord> last_word(const ExecutedBlock& head, const BlockStore& blocks,
                           const VoteRecorder* recorder) {
    LastWord last{head.header.epoch, View{}, {}};
    if (head.height().value > 0) {
        // Not the header's view: a block may be proposed again and become final in a later one (SPEC 1.5, 10.2).
        SANQUAN_TRY_ASSIGN(const auto certificate, load_certificate(blocks, head.height()));
        last.view = certificate.subject.view;
    }
    if (recorder == nullptr) {
        return last;
    }
    const Epoch epoch = head.epochs->at(head.height().next()).validators.epoch;
    // In the certificate's own view, too: it may be of a block above the head, which is only in the vote log.
    const std::pair lowest(epoch, epoch > last.epoch ? View{} : last.view);
    const auto finals = finals_in(recorder->records());
    Status whole;
    for (auto at = finals.rbegin(); at != finals.rend() && at->first >= lowest; ++at) {
        if (at->first.first > epoch) {
            last.is_behind = true;
            continue;
        }
        auto path = path_to(at->second.block, head, recorder->blocks());
        if (path && path->size() <= limits::kUnfinalizedDepthMax) {
            last = {epoch, at->first.second, std::move(*path), last.is_behind};
            break;
        }
        if (path || at->second.is_certified) {
            last.is_behind = true;
        } else {
            whole = tl::unexpected(path.error());
        }
    }
    // Only a store that fell behind explains a vote whose blocks are gone.
    if (!last.is_behind) {
        SANQUAN_TRY(whole);
    }
    return last;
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
    SANQUAN_TRY_ASSIGN(auto last, last_word(*executor_->head(), *blocks_, recorder_.get()));
    return std::move(last.above_head);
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
    // A restart's block is dated before the logs made for it, and no quorum is left to end an abstention.
    if (recorder_ != nullptr &&
        std::any_of(restart->validators().begin(), restart->validators().end(),
                    [this](const auto& validator) { return validator.node() == config_.name; })) {
        SANQUAN_TRY(recorder_->marks().clear_joined());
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
    const SharedExecution head = node.executor_->head();
    SANQUAN_TRY_ASSIGN(const auto said, last_word(*head, *node.blocks_, node.recorder_.get()));
    SANQUAN_TRY_ASSIGN(const auto executed, node.executor_->execute_above_head(said.above_head));
    const SharedExecution last = executed.empty() ? head : executed.back();
    SANQUAN_TRY_ASSIGN(const bool fetching, was_fetching(head->height(), *node.blocks_));
    RestartPoint point{
        said.epoch, said.view, last->height(), last->digest, fetching || said.is_behind, {}};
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
