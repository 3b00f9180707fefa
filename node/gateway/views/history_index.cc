#include "node/gateway/views/history_index.h"

#include <chrono>

#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/state/read_meter.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/receipt_json.h"
#include "node/gateway/views/subjects.h"

namespace sanquan::node {
namespace {

// grammar: list(1) subject 0x00 height(8) transaction(4) operation(4), big-endian -> empty
//          "h" -> height(8)
//          "f" -> height(8), when the node lacks the blocks below
//          "c" -> chain id(32) version(1)
constexpr std::size_t kPlaceBytes = 16;
constexpr std::string_view kVersion = "4";
constexpr auto kCatchUpTime = std::chrono::milliseconds(500);
constexpr std::uint64_t kBlocksPerBatch = 16;
constexpr std::size_t kErasedPerBatch = 10'000;

void append_number(Bytes& bytes, std::uint64_t number, unsigned octets) {
    for (unsigned i = octets; i-- > 0;) {
        bytes.push_back(static_cast<char>((number >> (8 * i)) & 0xffU));
    }
}

std::uint64_t read_number(ByteView bytes) {
    std::uint64_t number = 0;
    for (const char c : bytes) {
        number = number << 8U | static_cast<unsigned char>(c);
    }
    return number;
}

Bytes height_bytes(Height height) {
    Bytes bytes;
    append_number(bytes, height.value, 8);
    return bytes;
}

Bytes subject_prefix(HistoryList list, const std::string& subject) {
    return static_cast<char>(list) + subject + '\0';
}

Bytes place_bytes(const HistoryPlace& place) {
    Bytes bytes;
    append_number(bytes, place.height.value, 8);
    append_number(bytes, place.transaction, 4);
    append_number(bytes, place.operation, 4);
    return bytes;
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

}  // namespace

std::string cursor_after(const HistoryPlace& place) { return to_hex(place_bytes(place)); }

HistoryIndex::HistoryIndex(LedgerService& ledger, std::unique_ptr<KvStore> store)
    : ledger_(ledger), store_(std::move(store)) {}

Status HistoryIndex::index_block(Height height, KvBatch& batch) {
    SANQUAN_TRY_ASSIGN(const StoredBlock stored, ledger_.block(height));
    SANQUAN_TRY_ASSIGN(const auto block, decode<wire::Block>(stored.block, limits::kFrameBytesMax));
    const StateSnapshot state = ledger_.state();
    for (int i = 0; i < block.transactions_size(); ++i) {
        SANQUAN_TRY_ASSIGN(
            const auto envelope,
            decode<wire::SignedTransaction>(block.transactions(i), limits::kTransactionBytesMax));
        SANQUAN_TRY_ASSIGN(const auto body, decode<wire::TransactionBody>(
                                                envelope.body(), limits::kTransactionBytesMax));
        const auto at = static_cast<std::size_t>(i);
        if (at >= stored.receipts.size()) {
            return fail(Code::kCorrupt, "the block's receipts and transactions differ in number");
        }
        SANQUAN_TRY_ASSIGN(const auto receipt,
                           decode<wire::Receipt>(stored.receipts[at], kReceiptBytesMax));
        for (int j = 0; j < body.operations_size(); ++j) {
            const Bytes place =
                place_bytes({height, static_cast<std::uint32_t>(i), static_cast<std::uint32_t>(j)});
            const auto file = [&](HistoryList list, const std::set<std::string>& subjects) {
                for (const auto& subject : subjects) {
                    batch.put(subject_prefix(list, subject) + place, "");
                }
            };
            // What a refused transaction made is gone, and its id may be given again: asset codes count up.
            const bool is_done = receipt.code() == 0 && j < receipt.results_size();
            const auto made = is_done ? made_by(receipt.results(j)) : std::set<std::string>();
            const auto subjects = subjects_of(*state.view, body.operations(j), made);
            file(HistoryList::kAll, subjects);
            if (is_done && receipt.results(j).code() == 0) {
                file(HistoryList::kDone, subjects);
                for (const auto& paying :
                     payments_in(*state.view, body.operations(j), receipt.results(j))) {
                    file(HistoryList::kPayments, subjects_of(*state.view, paying, {}));
                }
            }
        }
    }
    return {};
}

Status HistoryIndex::clear() {
    while (true) {
        KvRange range;
        range.limit = kErasedPerBatch;
        SANQUAN_TRY_ASSIGN(const auto found, store_->scan(range));
        if (found.empty()) {
            return {};
        }
        KvBatch batch;
        for (const auto& [key, value] : found) {
            batch.erase(key);
        }
        SANQUAN_TRY(store_->write(batch, /*sync=*/false));
    }
}

// Whether blocks that the index names are gone: their folder was removed and this one was not.
Result<bool> HistoryIndex::has_lost_blocks(std::uint64_t indexed) const {
    if (from_ > indexed) {
        return false;  // it names none
    }
    const auto first = ledger_.block(Height{from_});
    if (!first && first.error().code != Code::kHistoryPruned &&
        first.error().code != Code::kNotFound) {
        return tl::unexpected(first.error());
    }
    return !first;
}

Status HistoryIndex::load() {
    SANQUAN_TRY_ASSIGN(const auto chain, store_->get("c"));
    SANQUAN_TRY_ASSIGN(const auto height, store_->get("h"));
    SANQUAN_TRY_ASSIGN(const auto from, store_->get("f"));
    std::uint64_t stored = height && height->size() == 8 ? read_number(*height) : 0;
    from_ = from && from->size() == 8 ? read_number(*from) : 1;
    const Bytes own_chain = ledger_.chain().id.bytes() + Bytes(kVersion);
    SANQUAN_TRY_ASSIGN(const bool is_short, has_lost_blocks(stored));
    if (chain != own_chain || stored > ledger_.state().height.value || is_short) {
        SANQUAN_TRY(clear());
        KvBatch batch;
        batch.put("c", own_chain);
        SANQUAN_TRY(store_->write(batch, /*sync=*/false));
        stored = 0;
        from_ = 1;
    }
    indexed_ = stored;
    is_loaded_ = true;
    return {};
}

Status HistoryIndex::catch_up() {
    if (!is_loaded_) {
        SANQUAN_TRY(load());
    }
    const UncountedReads for_all;
    const Height target = ledger_.state().height;
    const auto end = std::chrono::steady_clock::now() + kCatchUpTime;
    while (indexed_ < target.value && std::chrono::steady_clock::now() < end) {
        KvBatch batch;
        Height done{indexed_};
        for (std::uint64_t i = 0; i < kBlocksPerBatch && done < target; ++i) {
            done = done.next();
            const Status status = index_block(done, batch);
            if (!status && status.error().code == Code::kHistoryPruned) {
                from_ = done.value + 1;
                batch.put("f", height_bytes(done.next()));
                continue;
            }
            SANQUAN_TRY(status);
        }
        batch.put("h", height_bytes(done));
        SANQUAN_TRY(store_->write(batch, /*sync=*/false));
        indexed_ = done.value;
    }
    return {};
}

Status HistoryIndex::refresh() {
    const bool is_near = is_loaded_ && ledger_.state().height.value <= indexed_ + kBlocksPerBatch;
    std::unique_lock lock(mutex_, std::defer_lock);
    if (is_near) {
        lock.lock();
    } else if (!lock.try_lock()) {
        return {};  // else a new index would hold up every thread of the gateway
    }
    return catch_up();
}

Result<HistoryPage> HistoryIndex::find(const std::string& subject, const std::string& cursor,
                                       std::size_t limit, HistoryList list) {
    const auto after = from_hex(cursor);
    if (!after || (!after->empty() && after->size() != kPlaceBytes)) {
        return tl::unexpected(bad_cursor());
    }
    SANQUAN_TRY(refresh());
    HistoryPage page;
    page.indexed_to = Height{indexed_};
    page.indexed_from = Height{from_};
    if (!is_loaded_ || !is_subject(subject)) {
        return page;
    }
    const Bytes prefix = subject_prefix(list, subject);
    KvRange range;
    range.prefix = prefix;
    range.after = after->empty() ? Bytes() : prefix + *after;
    range.limit = limit + 1;
    SANQUAN_TRY_ASSIGN(const auto found, store_->scan(range));
    for (const auto& [key, value] : found) {
        const ByteView place = ByteView(key).substr(prefix.size());
        if (place.size() != kPlaceBytes) {
            return fail(Code::kCorrupt, "the history index has a damaged key");
        }
        if (page.places.size() == limit) {
            page.next_cursor = cursor_after(page.places.back());
            break;
        }
        page.places.push_back({Height{read_number(place.substr(0, 8))},
                               static_cast<std::uint32_t>(read_number(place.substr(8, 4))),
                               static_cast<std::uint32_t>(read_number(place.substr(12, 4)))});
    }
    return page;
}

}  // namespace sanquan::node
