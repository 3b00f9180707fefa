#include "ledger/store/tombstone_store.h"

#include <filesystem>
#include <utility>

#include "ledger/proof/big_endian.h"
#include "ledger/state/log_entry.h"
#include "ledger/state/record_format.h"
#include "ledger/store/state_log.h"

namespace sanquan {
namespace {

constexpr std::string_view kKeyEnd("\0\1", 2);
constexpr std::size_t kAddedPerSync = 10'000;

std::string folder_of(const std::string& directory) { return directory + "/tombstones"; }
// Empty; there once the folder holds every deletion that was in the log when it was made.
std::string mark_of(const std::string& directory) { return folder_of(directory) + "/COMPLETE"; }

Bytes escape(ByteView key) {
    Bytes out;
    for (const char c : key) {
        out.push_back(c);
        if (c == 0) {
            out.push_back('\xff');
        }
    }
    return out;
}

Bytes record_key(ByteView key, std::uint64_t height) {
    Bytes out = escape(key);
    out.append(kKeyEnd);
    append_u64(out, height);
    return out;
}

// The state key of a record's key; kCorrupt.
Result<Bytes> unescape(ByteView record) {
    Bytes key;
    for (std::size_t i = 0; i + 1 < record.size(); ++i) {
        if (record[i] != 0) {
            key.push_back(record[i]);
            continue;
        }
        if (record[i + 1] == '\1' && record.size() == i + 2 + 8) {
            return key;
        }
        if (record[i + 1] != '\xff') {
            break;
        }
        key.push_back('\0');
        ++i;
    }
    return fail(Code::kCorrupt, "a tombstone record has a damaged key");
}

Result<StatePlaceInLog> parse_place(ByteView value) {
    if (value.size() != 16) {
        return fail(Code::kCorrupt, "a tombstone record has a damaged value");
    }
    return StatePlaceInLog{load_u64(value), load_u64(value.substr(8))};
}

}  // namespace

Status add_all_tombstones(Env& env, const std::string& directory, TombstoneStore& tombstones) {
    SANQUAN_TRY_ASSIGN(const auto log,
                       StateLog::open(env, directory, /*segment_bytes=*/UINT64_MAX));
    SANQUAN_TRY_ASSIGN(const std::uint64_t sequence, log->first_sequence());
    std::size_t added = 0;
    const auto look = [&](ByteView body, std::uint64_t record_offset) -> Status {
        SANQUAN_TRY_ASSIGN(const StateBodyHead head, parse_body_head(body));
        ByteView rest = body.substr(kStateBodyHeadBytes);
        for (std::uint64_t position = head.first_position; !rest.empty(); ++position) {
            SANQUAN_TRY_ASSIGN(const LogEntry entry, parse_log_entry(rest));
            if (entry.head.kind == EntryKind::kTombstone) {
                const auto at = static_cast<std::uint64_t>(rest.data() - body.data());
                tombstones.add(entry.head.key, entry.head.height,
                               {position, record_offset + kRecordHeaderBytes + at});
                if (++added % kAddedPerSync == 0) {
                    SANQUAN_TRY(tombstones.sync());
                }
            }
            rest.remove_prefix(entry.bytes);
        }
        return {};
    };
    SANQUAN_TRY(log->scan(log->begin(), sequence, StateLog::OnTorn::kLeave, look));
    return tombstones.sync();
}

bool has_tombstones(Env& env, const std::string& directory) {
    return env.exists(mark_of(directory));
}

Result<std::shared_ptr<KvStore>> open_tombstones(Env& env, const std::string& directory) {
    const std::string folder = folder_of(directory);
    if (has_tombstones(env, directory)) {
        Result<std::unique_ptr<KvStore>> opened = open_leveldb(folder);
        if (opened) {
            return std::shared_ptr<KvStore>(*std::move(opened));
        }
        // Most of its writes are unsynced: a power cut may leave any of them out, and what was written later there.
        if (opened.error().code != Code::kCorrupt) {
            return tl::unexpected(opened.error());
        }
        // ORDER: before anything else goes, so that what a crash leaves is not taken for all.
        SANQUAN_TRY(env.remove_file(mark_of(directory)));
        SANQUAN_TRY(env.sync_directory(folder));
    }
    std::error_code error;
    std::filesystem::remove_all(folder, error);
    if (error) {
        return fail(Code::kIo, folder + ": " + error.message());
    }
    SANQUAN_TRY_ASSIGN(std::shared_ptr<KvStore> kv, open_leveldb(folder));
    TombstoneStore tombstones(kv);
    SANQUAN_TRY(add_all_tombstones(env, directory, tombstones));
    SANQUAN_TRY(write_file_atomically(env, folder, "COMPLETE", {}));
    return kv;
}

Result<std::optional<StatePlaceInLog>> find_tombstone(const KvStore& kv, ByteView key,
                                                      Height height) {
    SANQUAN_TRY_ASSIGN(const std::optional<Bytes> value, kv.get(record_key(key, height.value)));
    if (!value) {
        return std::optional<StatePlaceInLog>();
    }
    SANQUAN_TRY_ASSIGN(const StatePlaceInLog place, parse_place(*value));
    return std::optional(place);
}

void TombstoneStore::add(ByteView key, Height height, StatePlaceInLog place) {
    deletions_[number_of(split_key(key).table)] = Deletions::kPossible;
    Bytes value;
    append_u64(value, place.position);
    append_u64(value, place.offset);
    added_.put(record_key(key, height.value), value);
}

Status TombstoneStore::write() {
    if (added_.empty()) {
        return {};
    }
    SANQUAN_TRY(kv_->write(added_, /*sync=*/false));
    unsynced_.push_back(std::exchange(added_, {}));
    return {};
}

Status TombstoneStore::sync() {
    unsynced_.push_back(std::exchange(added_, {}));
    // LevelDB may have turned to a new log file since an unsynced write, so a later synced write
    // does not cover it: everything is written again.
    KvBatch all;
    for (const KvBatch& batch : unsynced_) {
        for (const KvBatch::Item& item : batch.items()) {
            all.put(item.key, item.value);
        }
    }
    if (!all.empty()) {
        SANQUAN_TRY(kv_->write(all, /*sync=*/true));
    }
    unsynced_.clear();
    return {};
}

Result<Bytes> TombstoneStore::erase_before(std::uint64_t offset, const Bytes& after,
                                           std::size_t count) {
    SANQUAN_TRY_ASSIGN(const auto page, kv_->scan({{}, after, count}));
    KvBatch batch;
    for (const auto& [key, value] : page) {
        SANQUAN_TRY_ASSIGN(const StatePlaceInLog place, parse_place(value));
        if (place.offset < offset) {
            batch.erase(key);
        }
    }
    SANQUAN_TRY(batch.empty() ? Status() : kv_->write(batch, /*sync=*/false));
    return page.size() < count ? Bytes() : page.back().first;
}

bool TombstoneStore::may_have_deletions(StateTable table) const {
    std::atomic<Deletions>& known = deletions_[number_of(table)];
    if (Deletions before = known; before == Deletions::kUnknown && table != StateTable::kNone) {
        const auto first = kv_->scan({Bytes(prefix_of(table)), {}, 1});
        // ORDER: a deletion that was added during the scan wins.
        known.compare_exchange_strong(
            before, first && first->empty() ? Deletions::kNone : Deletions::kPossible);
    }
    return known != Deletions::kNone;
}

Result<std::optional<StatePlaceInLog>> TombstoneStore::first_after(ByteView key, Height at) const {
    if (!may_have_deletions(split_key(key).table)) {
        return std::optional<StatePlaceInLog>();
    }
    KvRange range;
    range.prefix = escape(key) + Bytes(kKeyEnd);
    range.after = record_key(key, at.value);
    range.limit = 1;
    SANQUAN_TRY_ASSIGN(const auto found, kv_->scan(range));
    if (found.empty()) {
        return std::optional<StatePlaceInLog>();
    }
    SANQUAN_TRY_ASSIGN(const StatePlaceInLog place, parse_place(found.front().second));
    return std::optional(place);
}

Result<std::optional<Bytes>> TombstoneStore::key_before(ByteView key) const {
    KvRange range;
    range.after = record_key(key, 0);
    range.limit = 1;
    range.backward = true;
    SANQUAN_TRY_ASSIGN(const auto found, kv_->scan(range));
    if (found.empty()) {
        return std::optional<Bytes>();
    }
    SANQUAN_TRY_ASSIGN(Bytes state_key, unescape(found.front().first));
    return std::optional(std::move(state_key));
}

}  // namespace sanquan
