#include "node/index/index_writer.h"

#include <algorithm>
#include <map>

#include "ledger/model/block.h"
#include "ledger/state/read_cache.h"
#include "node/index/history_index.h"
#include "node/index/index_keys.h"
#include "node/index/interests.h"
#include "node/index/subjects.h"

namespace sanquan::node {
namespace {

// The canonical form was checked before the block was stored.
// Parsing into the messages of the last block saves most of their allocations.
Status parse_final_block(const LedgerService& ledger, Height height, journal::FinalBlock& parsed) {
    SANQUAN_TRY_ASSIGN(const StoredBlock stored, ledger.block(height));
    wire::Block block;
    if (!block.ParseFromString(stored.block) ||
        static_cast<std::size_t>(block.transactions_size()) > stored.receipts.size()) {
        return fail(Code::kCorrupt, "the block's receipts and transactions differ in number");
    }
    SANQUAN_TRY_ASSIGN(const BlockHeader header, decode_header(block.header()));
    parsed.height = height;
    parsed.time = header.time;
    parsed.transactions.resize(static_cast<std::size_t>(block.transactions_size()));
    wire::SignedTransaction envelope;
    for (std::size_t i = 0; i < parsed.transactions.size(); ++i) {
        journal::BlockTransaction& one = parsed.transactions[i];
        if (!envelope.ParseFromString(block.transactions(static_cast<int>(i))) ||
            !one.body.ParseFromString(envelope.body()) ||
            !one.receipt.ParseFromString(stored.receipts[i])) {
            return fail(Code::kCorrupt,
                        "block " + std::to_string(height.value) + " does not parse");
        }
        SANQUAN_TRY_ASSIGN(one.id, TransactionId::from_bytes(one.receipt.transaction_id()));
    }
    return {};
}

// The ids that a result says were made or changed: a draft's last signature names them as facts, a freeze by their key.
std::set<std::string> made_by(const wire::OperationResult& result) {
    constexpr std::string_view kAssetKey = "asset/";
    std::set<std::string> made = {result.subject()};
    if (result.subject().starts_with(kAssetKey)) {
        made.insert(result.subject().substr(kAssetKey.size()));
    }
    for (const auto& fact : result.facts()) {
        if (fact.name() == "made") {
            made.insert(fact.value());
        }
    }
    return made;
}

// The subjects of an operation, each with the narrowest list that it belongs to.
std::map<std::string, HistoryList> lists_of(const ReadView& state,
                                            const journal::BlockTransaction& transaction,
                                            int index) {
    const wire::Operation& operation = transaction.body.operations(index);
    const bool is_done = transaction.code_of(index) == Code::kOk;
    std::map<std::string, HistoryList> lists;
    const auto file = [&](const std::set<std::string>& subjects, HistoryList list) {
        for (const auto& subject : subjects) {
            lists[subject] = list;
        }
    };
    if (!is_done) {
        // What a refused transaction made is gone, and its id may be given again: asset codes count up.
        file(subjects_of(state, operation, {}), HistoryList::kAll);
        return lists;
    }
    const wire::OperationResult& result = transaction.receipt.results(index);
    file(subjects_of(state, operation, made_by(result)), HistoryList::kDone);
    for (const auto& paying : payments_in(state, operation, result)) {
        file(subjects_of(state, paying, {}), HistoryList::kPayments);
    }
    return lists;
}

void add_history(const ReadView& state, const journal::FinalBlock& block, KvBatch& batch) {
    Bytes key;  // reused
    for (std::uint32_t i = 0; i < block.transactions.size(); ++i) {
        const journal::BlockTransaction& transaction = block.transactions[i];
        for (int j = 0; j < transaction.body.operations_size(); ++j) {
            const auto file = [&](std::string_view subject, HistoryList list) {
                key.clear();
                index_keys::append_term(key, static_cast<char>(list), subject);
                append_place(key, {block.height, i, static_cast<std::uint32_t>(j)});
                batch.put(key, "");
            };
            const wire::Operation& operation = transaction.body.operations(j);
            if (operation.has_trade_ownership() && transaction.code_of(j) == Code::kOk) {
                file(operation.trade_ownership().asset(), HistoryList::kPayments);
                continue;
            }
            for (const auto& [subject, list] : lists_of(state, transaction, j)) {
                file(subject, list);
            }
        }
    }
}

// SECURITY: this counts only what /v1/blocks shows to every member, which is each receipt's number of results.
std::uint64_t public_size(const journal::FinalBlock& block) {
    std::uint64_t size = 0;
    for (const journal::BlockTransaction& transaction : block.transactions) {
        size += static_cast<std::uint64_t>(std::max(1, transaction.receipt.results_size()));
    }
    return size;
}

}  // namespace

Status IndexWriter::add_block(KvBatch& batch) {
    const auto parent = replay_(extent_.to);
    extent_.to = extent_.to.next();
    const Status block = parse_final_block(ledger_, extent_.to, block_);
    extent_.size += std::max<std::uint64_t>(1, block ? public_size(block_) : 0);
    batch.put(index_keys::size(extent_.to.value), index_keys::with_number({}, extent_.size));
    const StateSnapshot now = ledger_.state();
    const ReadCache state(*now.view);
    if (block) {
        add_history(state, block_, batch);
    } else {
        extent_.history_from = extent_.to.next();
    }
    if (!block || !parent) {
        const Error& error = block ? parent.error() : block.error();
        extent_.rows_from = extent_.to.next();
        begin_recovering_interests(batch);
        return error.code == Code::kHistoryPruned ? Status() : tl::unexpected(error);
    }
    const auto may_be_shared = [&](const std::string& asset) {
        return extent_.rows_from.value > 1 || shared_assets_.contains(asset);
    };
    const auto trace = ledger_.take_trace(extent_.to);
    SANQUAN_TRY_ASSIGN(const auto rows, journal::derive_rows(ledger_.chain(), block_, **parent,
                                                             may_be_shared, trace.get()));
    filer_.add(extent_.to, rows, state, batch);
    for (const journal::Row& row : rows) {
        if (journal::registers_shared_asset(row)) {
            shared_assets_.insert(row.asset);
            batch.put(index_keys::kShared + row.asset, "");
        }
    }
    return {};
}

void IndexWriter::begin_at(Height first, KvBatch& batch) {
    extent_.history_from = first;
    // A block's rows need the state before it.
    extent_.rows_from = std::max(extent_.rows_from, first.next());
    if (extent_.to.next() < first) {
        begin_recovering_interests(batch);
        extent_.to = Height{first.value - 1};
        batch.put(index_keys::size(extent_.to.value), index_keys::with_number({}, extent_.size));
    }
}

}  // namespace sanquan::node
