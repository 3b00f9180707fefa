#include "ledger/state/entry_cache.h"

#include <utility>

#include "ledger/state/chain_view.h"
#include "ledger/state/read_meter.h"

namespace sanquan {
namespace {

constexpr std::size_t kPageBytes = 4'096;
// A page overlaps the next, so that it usually holds its last entry whole.
constexpr std::size_t kPageOverlapBytes = 1'000;

// The reader pays for one entry, because the rest of the page serves everybody.
Result<Bytes> load_page(const LogBytes& log, std::uint64_t start) {
    count_read(kUsualEntryBytes);
    const UncountedReads uncounted;
    Result<Bytes> bytes = log.read(start, kPageBytes + kPageOverlapBytes);
    if (!bytes && bytes.error().code == Code::kNotFound) {
        return Bytes();  // the log begins inside the page
    }
    return bytes;
}

}  // namespace

Result<StoredValue> parse_stored_value(ByteView bytes, ByteView key) {
    SANQUAN_TRY_ASSIGN(const LogEntry entry, parse_log_entry(bytes));
    if (entry.head.key != key || entry.head.kind != EntryKind::kValue) {
        return fail(Code::kCorrupt, "the key index and the state log disagree");
    }
    return StoredValue{Bytes(entry.value), entry.head.since};
}

Result<StoredValue> EntryCache::load(const LogBytes& log, ByteView key, std::uint64_t offset) {
    const std::size_t within = offset % kPageBytes;
    const std::uint64_t start = offset - within;
    Page& page = pages_[offset / kPageBytes % kPages];
    {
        const std::lock_guard lock(page.mutex);
        const auto is_held = [&] { return page.start == start && within < page.bytes.size(); };
        // Only a second miss loads a page. Otherwise scattered reads would copy pages that nobody needs.
        if (!is_held() && std::exchange(page.missed, start) == start) {
            SANQUAN_TRY_ASSIGN(page.bytes, load_page(log, start));
            page.start = start;
        }
        if (is_held()) {
            if (auto stored = parse_stored_value(ByteView(page.bytes).substr(within), key)) {
                return stored;
            }
        }
    }
    // This also serves an entry that is long or damaged, or whose segment begins inside the page.
    SANQUAN_TRY_ASSIGN(const auto owned, load_entry(log, offset));
    return parse_stored_value(owned->bytes, key);
}

}  // namespace sanquan
