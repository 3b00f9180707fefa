#include "node/gateway/views/history_entry.h"

#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/model/transaction.h"
#include "node/gateway/views/receipt_json.h"

namespace sanquan::node {

const wire::OperationResult* HistoryEntry::result() const {
    const int number = static_cast<int>(place.operation);
    return number < transaction->receipt.results_size() ? &transaction->receipt.results(number)
                                                        : nullptr;
}

std::optional<wire::OperationResult> HistoryEntry::outcome() const {
    const wire::Receipt& receipt = transaction->receipt;
    const auto* own = result();
    if (receipt.code() == 0 || (own != nullptr && own->code() != 0)) {
        return own == nullptr ? std::nullopt : std::optional(*own);
    }
    wire::OperationResult undone;
    undone.set_code(receipt.code());
    if (!receipt.results().empty()) {
        const auto& refused = *receipt.results().rbegin();
        undone.set_rule(refused.rule());
        undone.set_rule_version(refused.rule_version());
    }
    return undone;
}

Status HistoryReader::load_block(Height height) {
    transaction_.reset();
    block_.reset();
    SANQUAN_TRY_ASSIGN(auto stored, ledger_.block(height));
    ++blocks_;
    bytes_ += stored.block.size();
    SANQUAN_TRY_ASSIGN(block_, decode_block(std::move(stored.block), ledger_.chain()));
    receipts_ = std::move(stored.receipts);
    return {};
}

Status HistoryReader::load_transaction(std::uint32_t index) {
    transaction_.reset();
    if (index >= block_->transactions.size() || index >= receipts_.size()) {
        return fail(Code::kCorrupt, "the history index names a missing transaction");
    }
    SANQUAN_TRY_ASSIGN(
        const auto envelope,
        decode<wire::SignedTransaction>(block_->transactions[index], limits::kTransactionBytesMax));
    FinalTransaction transaction;
    transaction.id = transaction_id(ledger_.chain(), envelope.body());
    SANQUAN_TRY_ASSIGN(transaction.body, decode<wire::TransactionBody>(
                                             envelope.body(), limits::kTransactionBytesMax));
    SANQUAN_TRY_ASSIGN(transaction.receipt,
                       decode<wire::Receipt>(receipts_[index], kReceiptBytesMax));
    index_ = index;
    transaction_ = std::make_shared<const FinalTransaction>(std::move(transaction));
    return {};
}

Result<HistoryEntry> HistoryReader::load(const HistoryPlace& place) {
    if (!block_ || block_->header.height != place.height) {
        SANQUAN_TRY(load_block(place.height));
    }
    if (transaction_ == nullptr || index_ != place.transaction) {
        SANQUAN_TRY(load_transaction(place.transaction));
    }
    if (place.operation >= static_cast<std::uint32_t>(transaction_->body.operations_size())) {
        return fail(Code::kCorrupt, "the history index names a missing operation");
    }
    return HistoryEntry{place, block_->header.time, transaction_};
}

}  // namespace sanquan::node
