#include "node/verify_data.h"

#include <optional>

#include "contracts/admission.h"
#include "contracts/apply_block.h"
#include "contracts/governance/epochs.h"
#include "contracts/governance/restart.h"
#include "contracts/invariants/whole_state.h"
#include "ledger/base/limits.h"
#include "ledger/crypto/self_test.h"
#include "ledger/model/genesis.h"
#include "ledger/model/header_rules.h"
#include "ledger/proof/merkle.h"
#include "ledger/store/block_store.h"
#include "ledger/store/data_directory.h"
#include "ledger/store/file_check.h"
#include "ledger/store/state_store.h"
#include "ledger/store/tombstone_store.h"
#include "ledger/store/verify_data.h"
#include "node/base/shadow_directory.h"
#include "node/catchup/epoch_ends.h"
#include "node/executor/epoch_plan.h"
#include "node/finality_check.h"
#include "node/first_state.h"
#include "node/snapshot_guard.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kScanKeys = 1'000;

Error at_block(Height height, const Error& error) {
    return {error.code, "block " + std::to_string(height.value) + ": " + error.context};
}

// Removes the scratch directory when the check is over, whatever its end.
class Scratch {
  public:
    explicit Scratch(std::filesystem::path path) : path_(std::move(path)) {
        std::error_code seen_by_the_first_user;
        std::filesystem::create_directories(path_, seen_by_the_first_user);
    }
    ~Scratch() {
        std::error_code ignored;
        std::filesystem::remove_all(path_, ignored);
    }
    Scratch(const Scratch&) = delete;
    Scratch& operator=(const Scratch&) = delete;
    [[nodiscard]] std::string state() const { return (path_ / "state").string(); }
    [[nodiscard]] std::filesystem::path shadow() const { return path_ / "shadow"; }

  private:
    std::filesystem::path path_;
};

// The state that the node began with, made again in `directory`: genesis, or the oldest state in its own log.
Result<std::unique_ptr<StateStore>> first_state(const std::string& directory,
                                                const Genesis& genesis, const StateStore& stored,
                                                const StateOptions& options) {
    return stored.history_from().value == 0
               ? make_genesis_state(directory, genesis, options)
               : copy_state_at(directory, stored, stored.history_from(), options);
}

// Walks the chain from the first block that is here, executing again from the state that `again` holds.
class Checker {
  public:
    Checker(const Genesis& genesis, const BlockStore& blocks, StateStore& again)
        : genesis_(genesis),
          blocks_(blocks),
          again_(again),
          began_at_(again.height()),
          has_parent_(blocks.first_height() <= Height{1}),
          parent_(genesis_header(genesis)),
          parent_digest_(genesis_block_digest(genesis.chain)),
          receipts_root_(merkle_root_of_leaves(genesis.chain.hash, {})),
          finality_(genesis.chain, blocks, began_at_, [this](Epoch epoch) {
              return load_trust_file(genesis_, blocks_, *again_.head(), epoch);
          }) {}

    Status run(DataReport& report, const BlockProgress& progress) {
        SANQUAN_TRY(verify_kept_epoch_ends(genesis_, blocks_, *again_.head()));
        epochs_ = EpochPlan::read(genesis_.chain, *again_.head());
        const Height last = blocks_.height().value_or(Height{});
        if (blocks_.first_height() > began_at_ || last < began_at_) {
            return fail(Code::kCorrupt, "the state begins at block " +
                                            std::to_string(began_at_.value) +
                                            ", which is not among the blocks");
        }
        for (Height height = std::max(Height{1}, blocks_.first_height().value_or(Height{}));
             height <= last; height = height.next()) {
            if (progress) {
                progress(height, last);
            }
            if (const Status status = check_block(height, report); !status) {
                return tl::unexpected(at_block(height, status.error()));
            }
        }
        SANQUAN_TRY_ASSIGN(const Finality finality, finality_.finish());
        report.proven_height = finality.proven;
        report.is_start_proven = finality.is_start_proven;
        report.signatures += finality.signatures;
        report.began_at = began_at_;
        report.height = last;
        report.state_root = again_.root();
        return {};
    }

  private:
    Status check_block(Height height, DataReport& report) {
        SANQUAN_TRY_ASSIGN(Bytes raw, blocks_.block(height));
        SANQUAN_TRY_ASSIGN(const Block block, decode_block(std::move(raw), genesis_.chain));
        const BlockHeader& header = block.header;
        SANQUAN_TRY_ASSIGN(const BlockDigest digest, blocks_.digest(height));
        if (header.height != height || digest != block.digest) {
            return fail(Code::kCorrupt, "it is stored under another block's height or digest");
        }
        if (has_parent_) {
            SANQUAN_TRY(check_header(header, parent_, parent_digest_));
        }
        if (height > began_at_ && header.state_root != again_.root()) {
            return fail(Code::kStateMismatch,
                        "state_root: the header says " + header.state_root.hex() +
                            ", executed again the parent gives " + again_.root().hex());
        }
        if (has_parent_ && header.receipts_root != receipts_root_) {
            return fail(Code::kStateMismatch, "receipts_root is not the parent's");
        }
        SANQUAN_TRY_ASSIGN(const MerkleRoot history, blocks_.history_root(height.value));
        if (header.history_root != history || header.history_size != height.value) {
            return fail(Code::kCorrupt, "history_root is not that of the stored log");
        }
        if (header.transactions_root !=
            merkle_root_of_leaves(genesis_.chain.hash, block.transactions)) {
            return fail(Code::kCorrupt, "transactions_root is not that of the transactions");
        }
        SANQUAN_TRY(check_certificate(block));
        bool is_restart = false;
        if (height > began_at_) {
            const auto said = epochs_;
            SANQUAN_TRY_ASSIGN(is_restart, execute(block, report));
            // A restart names the validators that it brings in; other blocks those that stood there before.
            if (header.next_validators != (is_restart ? epochs_ : said)->at(height.next()).digest) {
                return fail(Code::kBlockInvalid, "next_validator_set is not what the state says");
            }
        } else {
            SANQUAN_TRY(check_ids(block));
            SANQUAN_TRY_ASSIGN(receipts_root_, blocks_.receipts_root(height));
        }
        SANQUAN_TRY(finality_.add_block(block, is_restart));
        has_parent_ = true;
        parent_ = header;
        parent_digest_ = block.digest;
        return {};
    }

    Status check_certificate(const Block& block) {
        const Height height = block.header.height;
        const Result<Bytes> stored = blocks_.certificate(height);
        if (!stored && stored.error().code == Code::kHistoryPruned && height < began_at_) {
            return {};  // it is proven by the blocks above it
        }
        SANQUAN_TRY_ASSIGN(const Bytes bytes, stored);
        // Of a block below the snapshot the state may remember more epochs than the plan.
        const ValidatorSet validators =
            height > began_at_ ? epochs_->at(height).validators
                               : contracts::epoch_at(*again_.head(), height).validators;
        return finality_.add_certificate(block, bytes, validators);
    }

    // A node refuses to include a transaction twice by this index alone.
    Status check_place(const TransactionId& id, const TransactionPlace& place) const {
        if (blocks_.find_transaction(id) != place) {
            return fail(Code::kCorrupt,
                        "the index of transactions does not lead to " + id.short_hex());
        }
        return {};
    }

    // Of a block that came with a snapshot and is not executed.
    Status check_ids(const Block& block) const {
        for (std::uint32_t i = 0; i < block.transactions.size(); ++i) {
            SANQUAN_TRY_ASSIGN(const auto transaction,
                               decode_transaction(block.transactions[i], genesis_.chain));
            SANQUAN_TRY(check_place(transaction.id, {block.header.height, i}));
        }
        return {};
    }

    // Whether it is a restart, which the leading group has signed.
    Result<bool> execute(const Block& block, DataReport& report) {
        const auto state = again_.head();
        SANQUAN_TRY(contracts::check_rules_known(*state, block.header.height));
        std::vector<Transaction> transactions;
        for (const Bytes& raw : block.transactions) {
            SANQUAN_TRY_ASSIGN(auto transaction, decode_transaction(raw, genesis_.chain));
            transactions.push_back(std::move(transaction));
        }
        std::vector<const Transaction*> pointers;
        pointers.reserve(transactions.size());
        for (const Transaction& transaction : transactions) {
            pointers.push_back(&transaction);
        }
        const auto context = contracts::context_of(*state, genesis_.chain, block.header, pointers);
        for (std::uint32_t i = 0; i < transactions.size(); ++i) {
            const Transaction& transaction = transactions[i];
            report.signatures += transaction.signatures.size();
            const auto admitted = contracts::check_admission(
                transaction, context, *state,
                // SECURITY: by the library alone, so that the validators' tables cannot confirm themselves.
                [](const PublicKey& key, ByteView message, ByteView signature) {
                    return verify(key, message, signature).has_value();
                });
            if (!admitted) {
                return tl::unexpected(admitted.error());
            }
            SANQUAN_TRY(check_place(transaction.id, {block.header.height, i}));
        }
        const auto result = contracts::apply_block(context, pointers, *state);
        SANQUAN_TRY_ASSIGN(const auto stored, blocks_.receipts(block.header.height));
        if (result.receipts != stored) {
            return fail(Code::kStateMismatch, "the stored receipts are not what execution gives");
        }
        if (const auto* order = contracts::restart_order(pointers)) {
            // SECURITY: execution does not see the parent, and the order vouches for no other one.
            if (order->parent() != block.header.parent.view()) {
                return fail(Code::kCertificateInvalid, "its restart order names another parent");
            }
            if (block.header.time.value != parent_.time.value + 1) {
                return fail(Code::kBlockInvalid, "a restart must be dated 1 ms after its parent");
            }
            SANQUAN_TRY(contracts::check_accepted(result.receipts.front()));
        }
        SANQUAN_TRY_ASSIGN(const auto next,
                           again_.extend(state, block.header.height, result.writes));
        SANQUAN_TRY(again_.commit(next));
        if (EpochPlan::is_changed_by(result.writes)) {
            epochs_ = EpochPlan::read(genesis_.chain, *next);
        }
        receipts_root_ = merkle_root_of_leaves(genesis_.chain.hash, result.receipts);
        report.transactions += transactions.size();
        return context.is_restart;
    }

    const Genesis& genesis_;
    const BlockStore& blocks_;
    StateStore& again_;
    std::shared_ptr<const EpochPlan> epochs_;  // what the parent's result says
    const Height began_at_;
    bool has_parent_;  // the block before the next one was looked at
    BlockHeader parent_;
    BlockDigest parent_digest_;
    MerkleRoot receipts_root_;
    FinalityCheck finality_;
};

Status compare_states(const StateStore& stored, const StateStore& again, DataReport& report) {
    const auto left = stored.snapshot();
    const auto right = again.snapshot();
    Bytes after;
    for (;;) {
        const auto expected = right->scan("", after, kScanKeys);
        const auto found = left->scan("", after, kScanKeys);
        for (std::size_t i = 0; i < expected.size(); ++i) {
            if (i >= found.size() || found[i] != expected[i]) {
                return fail(Code::kStateMismatch,
                            "the stored state differs from the executed one at key " +
                                to_hex(expected[i].first));
            }
        }
        if (found.size() != expected.size()) {
            return fail(Code::kStateMismatch, "the stored state holds further keys");
        }
        report.keys += expected.size();
        if (expected.size() < kScanKeys) {
            break;
        }
        after = expected.back().first;
    }
    return left->root() == right->root() ? Status{}
                                         : Status(fail(Code::kStateMismatch, "state roots differ"));
}

// The checks after each transaction saw what it touched; this sees everything that stands now.
Status check_invariants(const StateStore& state) {
    const auto head = state.snapshot();
    return contracts::check_whole_state(*head,
                                        [&](ByteView prefix, ByteView after, std::size_t limit) {
                                            return head->scan(prefix, after, limit);
                                        });
}

// An audit node has none.
Status verify_votes_if_any(Env& env, const std::string& directory) {
    SANQUAN_TRY_ASSIGN(const bool has_votes, is_present(env, directory));
    if (has_votes) {
        SANQUAN_TRY(verify_votes(env, directory));
    }
    return {};
}

// The gateway's index, which may be missing: every entry, with all checksums.
Status read_history_index(Env& env, const std::string& directory) {
    SANQUAN_TRY_ASSIGN(const bool has_index, is_present(env, directory));
    if (!has_index) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto index, open_leveldb(directory));
    KvRange range;
    range.limit = kScanKeys;
    for (;;) {
        SANQUAN_TRY_ASSIGN(const auto page, index->scan(range));
        if (page.size() < range.limit) {
            return {};
        }
        range.after = page.back().first;
    }
}

// While no certified block proves the state, its snapshot is to blame for a broken invariant, and no rule.
Error blame_breach(const DataReport& report, Height last, const Error& breach) {
    return report.is_start_proven
               ? at_block(last, breach)
               : Error{Code::kSnapshotInvalid,
                       "no certified block proves the state, and it breaks " + breach.context};
}

// `held` stands in for `directory`, whose files it links.
Result<DataReport> verify_shadow(const std::filesystem::path& directory, ShadowDirectory& held,
                                 const Scratch& scratch, const BlockProgress& progress) {
    Env& env = held.env();
    DataReport report;
    SANQUAN_TRY_ASSIGN(const auto identity, DataDirectory::read_identity(env, directory.string()));
    report.chain = identity.chain;
    SANQUAN_TRY(verify_votes_if_any(env, held.file("votes")));
    SANQUAN_TRY_ASSIGN(auto kv, open_salvaging_leveldb(held.file("blocks")));
    SANQUAN_TRY_ASSIGN(const auto blocks, BlockStore::open_recorded(std::move(kv)));
    SANQUAN_TRY_ASSIGN(const Bytes file, blocks->block(Height{0}));
    SANQUAN_TRY_ASSIGN(const Genesis genesis, decode_genesis(file));
    if (genesis.chain.id != identity.chain) {
        return fail(Code::kCorrupt, "the stored genesis is not the directory's");
    }
    SANQUAN_TRY(blocks->verify());
    const StateOptions options = state_options(genesis, blocks->pruned_to());
    const std::string state = held.file("state");
    const Height last = blocks->height().value_or(Height{});
    std::optional<StateRoot> root_at_last;
    const auto on_root = [&](Height height, const StateRoot& root) -> Status {
        if (height == last) {
            root_at_last = root;
        }
        return {};
    };
    {
        std::unique_ptr<KvStore> tombstones;
        if (has_tombstones(env, state)) {  // else the next start makes them anew
            SANQUAN_TRY_ASSIGN(tombstones, open_leveldb(state + "/tombstones"));
        }
        SANQUAN_TRY(verify_state(env, state, StateCheck{options.hash, tombstones.get(), on_root}));
    }
    SANQUAN_TRY_ASSIGN(const auto stored, StateStore::open(env, state, options));
    SANQUAN_TRY_ASSIGN(const auto again, first_state(scratch.state(), genesis, *stored, options));
    SANQUAN_TRY(suspect_snapshot(*again));
    SANQUAN_TRY(Checker(genesis, *blocks, *again).run(report, progress));
    // A crash between the two writes of what became final at once leaves the state ahead; the next start cuts it back.
    if (stored->height() < last ||
        stored->height().value - last.value > limits::kUnfinalizedDepthMax + 1) {
        return fail(Code::kStateMismatch,
                    state + " ends at block " + std::to_string(stored->height().value) + ", " +
                        held.file("blocks") + " at block " + std::to_string(last.value));
    }
    if (root_at_last && *root_at_last != again->root()) {
        return fail(Code::kStateMismatch, state + ": another root than execution gives at block " +
                                              std::to_string(last.value));
    }
    report.state_ahead = stored->height().value - last.value;
    SANQUAN_TRY(report.state_ahead > 0 ? stored->truncate_to(last) : Status());  // in the shadow
    SANQUAN_TRY(compare_states(*stored, *again, report));
    // ORDER: after the comparisons, so that damage is not taken for a rule that failed.
    if (const Status status = check_invariants(*again); !status) {
        return tl::unexpected(blame_breach(report, last, status.error()));
    }
    // ORDER: last, since its message says that all else is in order.
    if (Status status = read_history_index(env, held.file("index")); !status) {
        if (status.error().code == Code::kCorrupt) {
            status.error().context +=
                "; the ledger's data is in order, and this index is derived from it: remove the "
                "folder index, and the node builds it again";
        }
        return tl::unexpected(status.error());
    }
    return report;
}

// The user's path in place of the stand-in's.
Error named_as(const std::filesystem::path& directory, const std::string& shadow, Error error) {
    for (auto at = error.context.find(shadow); at != std::string::npos;
         at = error.context.find(shadow, at + directory.string().size())) {
        error.context.replace(at, shadow.size(), directory.string());
    }
    return error;
}

}  // namespace

std::vector<std::string> unproven_parts(const DataReport& report) {
    std::vector<std::string> parts;
    if (!report.is_start_proven) {
        parts.push_back(
            "the state is NOT PROVEN: no certified block follows the snapshot at block " +
            std::to_string(report.began_at.value) +
            "; unless the copy is your own, take a later one");
    }
    if (report.proven_height < report.height) {
        parts.push_back("the blocks above " + std::to_string(report.proven_height.value) +
                        " are NOT PROVEN final: the node stopped while it was catching up, or they "
                        "are forged; unless the copy is your own, take a later one");
    }
    return parts;
}

Result<DataReport> verify_data(const std::filesystem::path& directory,
                               const std::filesystem::path& scratch_path,
                               const BlockProgress& progress) {
    SANQUAN_TRY(self_test_signature_library());
    const Scratch scratch(scratch_path);
    SANQUAN_TRY_ASSIGN(const auto held, ShadowDirectory::make(directory, scratch.shadow()));
    DataReport report;
    const Status status = guard_against_snapshot([&]() -> Status {
        SANQUAN_TRY_ASSIGN(report, verify_shadow(directory, *held, scratch, progress));
        return {};
    });
    if (!status) {
        return tl::unexpected(name_damaged_tables(
            directory, named_as(directory, scratch.shadow().string(), status.error())));
    }
    return report;
}

}  // namespace sanquan::node
