#include "node/index/row_filer.h"

#include <string>
#include <utility>

#include "node/index/index_keys.h"
#include "node/index/interests.h"
#include "node/index/subjects.h"
#include "node/reports/deals/deals.h"
#include "node/reports/journal/row_bytes.h"
#include "node/reports/journal/row_table.h"

namespace sanquan::node {

void RowFiler::file_key(char list, std::string_view name, std::string_view rest, KvBatch& batch) {
    if (!is_subject(name)) {
        return;
    }
    key_.clear();
    index_keys::append_term(key_, list, name).append(rest);
    if (const std::size_t known = keys_.size(); keys_.add(key_) == known) {
        batch.put(key_, "");
    }
}

void RowFiler::file_block(char list, std::string_view name, KvBatch& batch) {
    using index_keys::kSpanBlocks;
    if (!is_subject(name)) {
        return;
    }
    key_.clear();
    const std::uint32_t number = terms_.add(index_keys::append_term(key_, list, name));
    if (number == blocks_without_.size()) {
        // This filer does not know what the span's blocks held before it began.
        const bool is_resumed = height_.value / kSpanBlocks == resumed_after_.value / kSpanBlocks;
        blocks_without_.push_back(is_resumed ? ~1U << (resumed_after_.value % kSpanBlocks) : ~0U);
    }
    const std::uint32_t block = 1U << (height_.value % kSpanBlocks);
    if (std::uint32_t& without = blocks_without_[number]; (without & block) != 0) {
        without &= ~block;
        batch.put(key_.append(span_), index_keys::with_number({}, without, 2));
    }
}

void RowFiler::file_row(const journal::Row& row, const ReadView& state, KvBatch& batch) {
    file_block(index_keys::kAsset, row.asset, batch);
    file_block(index_keys::kSector, row.sector, batch);
    file_key(index_keys::kReference, index_keys::reference_start(row.reference), span_, batch);
    file_block(index_keys::kDeal, deals::continued_deal(state, row), batch);
    for (const std::string& source : row.sources) {
        file_block(index_keys::kAsset, source, batch);
    }
    for (const std::string* party : {&row.seller, &row.buyer}) {
        file_block(index_keys::kParty, *party, batch);
    }
    for (const std::string& party : row.others) {
        file_block(index_keys::kParty, party, batch);
    }
    for (const journal::Movement& movement : row.movements) {
        if (!row.names(movement.party)) {
            file_block(index_keys::kParty, movement.party, batch);
        }
        file_key(index_keys::kAccount, movement.party, row.currency, batch);
    }
    // A refund out of a deposit moves no balance of its seller, who may never have had one.
    if (journal::is_sellers_refund(row)) {
        file_key(index_keys::kAccount, row.seller, row.currency, batch);
    }
    each_interest(state, row, [&](char list, std::string_view name, std::string_view asset) {
        file_key(list, name, asset, batch);
    });
}

void RowFiler::add(Height height, const std::vector<journal::Row>& rows, const ReadView& state,
                   KvBatch& batch) {
    height_ = height;
    const Bytes span = index_keys::with_number({}, height.value / index_keys::kSpanBlocks);
    if (std::exchange(span_, span) != span) {
        keys_ = {};
        terms_ = {};
        blocks_without_.clear();
    }
    batch.put(index_keys::rows(height.value), journal::encode_rows(rows));
    const journal::Row* previous = nullptr;
    for (const journal::Row& row : rows) {
        const journal::Row* before = std::exchange(previous, &row);
        if (before == nullptr || before->kind != row.kind || before->sender != row.sender) {
            file_block(index_keys::kKind, journal::word_of(row.kind), batch);
            file_block(index_keys::kParty, row.sender, batch);
        }
        file_row(row, state, batch);
    }
}

}  // namespace sanquan::node
