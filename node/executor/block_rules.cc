#include "node/executor/block_rules.h"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>
#include <atomic>
#include <mutex>
#include <optional>
#include <vector>

#include "consensus/leader_schedule.h"
#include "contracts/core/weights.h"
#include "ledger/base/limits.h"
#include "ledger/model/header_rules.h"
#include "ledger/proof/merkle.h"
#include "node/executor/admission_view.h"
#include "node/executor/read_ahead.h"

namespace sanquan::node {
namespace {

Status invalid(const std::string& what) { return fail(Code::kBlockInvalid, what); }

// The pool's decoded copy of exactly these bytes, or nothing. A well-formed transaction begins with its body.
Pooled find_pooled(const TransactionRules& rules, ByteView raw) {
    google::protobuf::io::CodedInputStream in(as_octets(raw), static_cast<int>(raw.size()));
    std::uint32_t length = 0;
    if (in.ReadTag() == 0 || !in.ReadVarint32(&length)) {
        return {};
    }
    const ByteView body = raw.substr(static_cast<std::size_t>(in.CurrentPosition()), length);
    Pooled pooled = rules.pool.find(transaction_id(rules.chain, body));
    return pooled.transaction != nullptr && pooled.transaction->raw == raw ? std::move(pooled)
                                                                           : Pooled();
}

Status check_ids_and_weight(const std::vector<SharedTransaction>& transactions,
                            RulesVersion rules) {
    std::vector<TransactionId> ids;
    ids.reserve(transactions.size());
    std::size_t weight = 0;
    for (const SharedTransaction& transaction : transactions) {
        weight += contracts::weight_under(rules, *transaction);
        ids.push_back(transaction->id);
    }
    std::sort(ids.begin(), ids.end());
    if (std::adjacent_find(ids.begin(), ids.end()) != ids.end()) {
        return invalid("a transaction stands twice in the block");
    }
    return weight > limits::kWeightPerBlockMax ? invalid("weight " + std::to_string(weight))
                                               : Status();
}

// `earlier` is null unless the transaction comes from the pool.
Status admit_on(const ExecutedBlock& parent, const TransactionRules& rules,
                const contracts::BlockContext& context, const Transaction& transaction,
                const Admission* earlier) {
    const AdmissionView state(parent);
    return earlier != nullptr
               ? state.admit_again(transaction, context, *earlier)
               : contracts::check_admission(transaction, context, state, rules.signature_check);
}

}  // namespace

BlockHeader child_header(const Chain& chain, const ExecutedBlock& parent, View view) {
    BlockHeader header;
    header.chain = chain.id;
    header.height = parent.height().next();
    const EpochPlan::Span& epoch = parent.epochs->at(header.height);
    header.epoch = epoch.validators.epoch;
    header.validators = epoch.digest;
    header.next_validators = parent.epochs->at(header.height.next()).digest;
    header.view = view;
    header.parent = parent.digest;
    header.history_size = parent.history.size();
    header.history_root = parent.history.root();
    header.state_root = parent.state->root();
    header.receipts_root = parent.receipts_root;
    return header;
}

Status check_header(const Chain& chain, const BlockHeader& header, const ExecutedBlock& parent) {
    SANQUAN_TRY(sanquan::check_header(header, parent.header, parent.digest));
    const BlockHeader expected = child_header(chain, parent, header.view);
    if (header.next_validators != expected.next_validators) {
        return invalid("next_validator_set");
    }
    if (header.history_size != expected.history_size ||
        header.history_root != expected.history_root) {
        return invalid("history_size or history_root");
    }
    const auto validators =
        static_cast<std::uint16_t>(parent.epochs->at(header.height).validators.validators.size());
    if (header.proposer != consensus::leader_of(header.epoch, header.view, validators)) {
        return invalid("proposer: not the leader of the view");
    }
    const std::string height = std::to_string(parent.height().value);
    if (header.receipts_root != expected.receipts_root) {
        return fail(Code::kDiverged, "receipts_root of block " + height + ": certified " +
                                         header.receipts_root.hex() + ", executed here " +
                                         expected.receipts_root.hex());
    }
    if (header.state_root != expected.state_root) {
        return fail(Code::kDiverged, "state_root of block " + height + ": certified " +
                                         header.state_root.hex() + ", executed here " +
                                         expected.state_root.hex());
    }
    return {};
}

Result<Block> decode_whole_block(Bytes raw, const Chain& chain) {
    SANQUAN_TRY_ASSIGN(Block block, decode_block(std::move(raw), chain));
    if (transactions_root(chain.hash, block.transactions) != block.header.transactions_root) {
        return fail(Code::kBlockInvalid, "its transactions are not those that its header names");
    }
    return block;
}

MerkleRoot transactions_root(HashAlgorithm hash, const std::vector<Bytes>& transactions) {
    return merkle_root_of_leaves(hash, transactions);
}

Result<std::vector<SharedTransaction>> check_transactions(
    const TransactionRules& rules, const Block& block, const ExecutedBlock& parent,
    const std::function<bool(const TransactionId&)>& in_ancestors) {
    if (block.header.transactions_root != transactions_root(rules.chain.hash, block.transactions)) {
        return fail(Code::kBlockInvalid, "transactions_root");
    }
    const auto context =
        contracts::block_on(*parent.state, rules.chain, block.header.height, block.header.time);
    std::vector<SharedTransaction> decoded(block.transactions.size());
    std::mutex mutex;
    std::optional<Error> refusal;
    std::optional<Error> failure;
    std::atomic<bool> refused{false};
    const auto admit = [&](std::size_t i, const Admission* earlier) {
        if (refused) {
            return;  // one is enough: a bad block must not buy more checks
        }
        const auto check = [&]() -> Status {
            if (earlier == nullptr) {
                SANQUAN_TRY_ASSIGN(auto fresh,
                                   decode_transaction(block.transactions[i], rules.chain));
                decoded[i] = std::make_shared<const Transaction>(std::move(fresh));
            }
            if (in_ancestors(decoded[i]->id)) {
                return fail(Code::kDuplicate, "in an unfinalized ancestor");
            }
            const auto is_final = rules.is_final(decoded[i]->id);
            if (!is_final) {
                const std::lock_guard lock(mutex);
                failure = is_final.error();
                refused = true;
                return {};
            }
            if (*is_final) {
                return fail(Code::kDuplicate, "final already");
            }
            return admit_on(parent, rules, context, *decoded[i], earlier);
        };
        if (const Status status = check(); !status) {
            const std::lock_guard lock(mutex);
            if (!refused.exchange(true)) {
                refusal = Error{Code::kBlockInvalid, "transaction " + std::to_string(i) + ": " +
                                                         to_string(status.error())};
            }
        }
    };
    std::vector<std::size_t> unseen;  // each costs signature checks, and is worth waking a worker
    rules.workers.parallel_in_runs(decoded.size(), [&](std::size_t i) {
        if (Pooled pooled = find_pooled(rules, block.transactions[i]); pooled.transaction) {
            decoded[i] = std::move(pooled.transaction);
            admit(i, &pooled.admission);
        } else {
            const std::lock_guard lock(mutex);
            unseen.push_back(i);
        }
    });
    rules.workers.parallel(unseen.size(), [&](std::size_t i) {
        if (admit(unseen[i], nullptr); !refused) {
            ask_disk_ahead(*decoded[unseen[i]], *parent.state);
        }
    });
    if (refused) {
        return tl::unexpected(failure ? *failure : *refusal);
    }
    SANQUAN_TRY(check_ids_and_weight(decoded, context.rules));
    return decoded;
}

}  // namespace sanquan::node
