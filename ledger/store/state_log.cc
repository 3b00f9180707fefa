#include "ledger/store/state_log.h"

#include <algorithm>
#include <utility>

#include "ledger/base/assert.h"
#include "ledger/base/number.h"
#include "ledger/state/read_meter.h"
#include "ledger/store/storage_faults.h"

namespace sanquan {
namespace {

constexpr std::string_view kPrefix = "state-";
constexpr std::string_view kSuffix = ".log";
constexpr std::size_t kDigits = 20;
// BOUND: files that stay open. History is kept for ever; what lies further back is opened when it is read.
constexpr std::ptrdiff_t kOpenSegmentsMax = 256;
// A group costs a second sync for its mark, so fewer records gain nothing.
constexpr std::size_t kGroupRecordsMin = 3;

std::optional<std::uint64_t> start_of(std::string_view name) {
    if (name.size() != kPrefix.size() + kDigits + kSuffix.size() || !name.starts_with(kPrefix) ||
        !name.ends_with(kSuffix)) {
        return std::nullopt;
    }
    return parse_whole<std::uint64_t>(name.substr(kPrefix.size(), kDigits));
}

}  // namespace

std::string StateLog::path_of(std::uint64_t start) const {
    const std::string number = std::to_string(start);
    return directory_ + "/" + std::string(kPrefix) + std::string(kDigits - number.size(), '0') +
           number + std::string(kSuffix);
}

Result<std::unique_ptr<StateLog>> StateLog::open(Env& env, std::string directory,
                                                 std::uint64_t segment_bytes) {
    std::unique_ptr<StateLog> log(new StateLog(env, std::move(directory), segment_bytes));
    SANQUAN_TRY_ASSIGN(const std::vector<std::string> names, env.list(log->directory_));
    for (const std::string& name : names) {
        if (const auto mark = GroupMark::parse(name)) {
            log->found_marks_.push_back(*mark);
        }
        const std::optional<std::uint64_t> start = start_of(name);
        if (!start) {
            continue;
        }
        if (!log->segments_.empty() && log->end() != *start) {
            return fail(Code::kCorrupt, "the state log has a gap or an overlap before " + name);
        }
        SANQUAN_TRY_ASSIGN(const std::uint64_t bytes, env.file_size(log->path_of(*start)));
        SANQUAN_TRY(log->add_segment(*start, bytes));
    }
    SANQUAN_TRY(log->find_salt());
    return log;
}

// A segment begins with a header that no member wrote.
Status StateLog::find_salt() {
    for (const auto& [start, segment] : segments_) {
        if (segment.bytes == 0) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const Bytes front, read(start, kRecordHeaderBytes));
        if (const Result<RecordHeader> header = parse_record_header(front)) {
            salt_ = header->salt;
            return {};
        }
    }
    return {};
}

Status StateLog::add_segment(std::uint64_t start, std::uint64_t bytes) {
    SANQUAN_TRY_ASSIGN(std::unique_ptr<RandomFile> file, env_.open_random(path_of(start)));
    const std::lock_guard lock(mutex_);
    segments_[start] = {bytes, std::move(file)};
    if (std::ssize(segments_) > kOpenSegmentsMax) {
        std::prev(segments_.end(), kOpenSegmentsMax + 1)->second.file.reset();
    }
    return {};
}

std::uint64_t StateLog::begin() const {
    const std::lock_guard lock(mutex_);
    return segments_.empty() ? 0 : segments_.begin()->first;
}

std::uint64_t StateLog::end() const {
    const std::lock_guard lock(mutex_);
    return segments_.empty() ? 0 : segments_.rbegin()->first + segments_.rbegin()->second.bytes;
}

Result<std::uint64_t> StateLog::first_sequence() const {
    if (begin() == 0) {
        return std::uint64_t{0};
    }
    SANQUAN_TRY_ASSIGN(const Bytes front, read(begin(), kRecordHeaderBytes));
    SANQUAN_TRY_ASSIGN(const RecordHeader header, parse_record_header(front));
    return header.sequence;
}

Result<Bytes> StateLog::read(std::uint64_t offset, std::size_t length) const {
    std::shared_ptr<RandomFile> file;
    std::uint64_t start = 0;
    std::uint64_t within = 0;
    {
        const std::lock_guard lock(mutex_);
        auto segment = segments_.upper_bound(offset);
        if (segment == segments_.begin()) {
            return fail(Code::kNotFound,
                        "the state log begins after offset " + std::to_string(offset));
        }
        --segment;
        within = offset - segment->first;
        if (within >= segment->second.bytes) {
            return fail(Code::kNotFound,
                        "the state log ends before offset " + std::to_string(offset));
        }
        length = static_cast<std::size_t>(
            std::min<std::uint64_t>(length, segment->second.bytes - within));
        start = segment->first;
        file = segment->second.file;
    }
    count_read(length);
    if (file == nullptr) {
        auto opened = env_.open_random(path_of(start));
        if (!opened) {
            // kNotFound would tell the caller that the log never held these bytes.
            return offset < begin()
                       ? tl::unexpected(opened.error())
                       : storage_fault(directory_, {Code::kIo, opened.error().context});
        }
        file = *std::move(opened);
    }
    Result<Bytes> bytes = file->read(within, length);
    if (!bytes) {
        return storage_fault(directory_, bytes.error());
    }
    if (bytes->size() < length) {
        return storage_fault(directory_, {Code::kCorrupt, path_of(start) + " has lost its end"});
    }
    return bytes;
}

void StateLog::read_ahead(std::uint64_t offset, std::size_t length) const {
    std::unique_lock lock(mutex_);
    const auto next = segments_.upper_bound(offset);
    if (next == segments_.begin()) {
        return;
    }
    const auto [start, segment] = *std::prev(next);  // a copy, which keeps the file open
    lock.unlock();
    if (segment.file != nullptr) {
        segment.file->read_ahead(offset - start, length);
    }
}

Status StateLog::scan(std::uint64_t offset, std::uint64_t sequence, OnTorn on_torn,
                      const Visitor& visit) {
    std::vector<std::uint64_t> starts;
    {
        const std::lock_guard lock(mutex_);
        for (const auto& [start, segment] : segments_) {
            if (segment.bytes > 0 && start + segment.bytes > offset) {
                starts.push_back(start);
            }
        }
    }
    for (const std::uint64_t start : starts) {
        SANQUAN_TRY(scan_segment(start, std::max(start, offset), sequence, on_torn, visit));
    }
    return {};
}

Status StateLog::scan_segment(std::uint64_t start, std::uint64_t offset, std::uint64_t& sequence,
                              OnTorn on_torn, const Visitor& visit) {
    const bool is_last = start == segments_.rbegin()->first;
    const Segment& segment = segments_.at(start);
    SANQUAN_TRY_ASSIGN(const Bytes bytes, read(offset, segment.bytes - (offset - start)));
    ByteView rest = bytes;
    while (!rest.empty()) {
        const std::uint64_t at = offset + (bytes.size() - rest.size());
        const ScannedRecord scanned = scan_record(rest, at - start, sequence, salt_);
        const bool is_torn_group =
            scanned.end == RecordEnd::kDamaged &&
            std::ranges::any_of(found_marks_,
                                [&](const GroupMark& mark) { return mark.excuses(at, end()); }) &&
            has_unwritten_sector(rest, at - start);
        if ((scanned.end == RecordEnd::kTorn || is_torn_group) && is_last) {
            return on_torn == OnTorn::kCut ? truncate(at) : Status{};
        }
        if (scanned.end != RecordEnd::kRecord) {
            return fail(Code::kCorrupt, "the state log is damaged at offset " + std::to_string(at) +
                                            " (" + path_of(start) + ")");
        }
        salt_ = scanned.header.salt;
        SANQUAN_TRY(visit(scanned.body, at));
        rest.remove_prefix(kRecordHeaderBytes + scanned.body.size());
        ++sequence;
    }
    return {};
}

Status StateLog::begin_segment(std::uint64_t start) {
    SANQUAN_TRY_ASSIGN(tail_, env_.open_append(path_of(start)));
    // ORDER: the name is durable before the first record is confirmed.
    SANQUAN_TRY(env_.sync_directory(directory_));
    return add_segment(start, 0);
}

Status StateLog::begin_at(std::uint64_t offset) {
    SANQUAN_ASSERT(segments_.empty());
    return begin_segment(offset);
}

Status StateLog::remove_found_marks() {
    if (found_marks_.empty()) {
        return {};
    }
    for (const GroupMark& mark : std::exchange(found_marks_, {})) {
        SANQUAN_TRY(env_.remove_file(directory_ + "/" + mark.file_name()));
    }
    return env_.sync_directory(directory_);
}

Status StateLog::open_tail() {
    if (!found_marks_.empty()) {
        // ORDER: a process that was killed may have left its group whole but not durable. The cut syncs it.
        SANQUAN_TRY(segments_.empty() ? remove_found_marks() : truncate(end()));
    }
    if (segments_.empty() || segments_.rbegin()->second.bytes >= segment_bytes_) {
        SANQUAN_TRY(begin_segment(end()));
    } else if (tail_ == nullptr) {
        SANQUAN_TRY_ASSIGN(tail_, env_.open_append(path_of(segments_.rbegin()->first)));
        // ORDER: whoever made this file may have died before its name was durable.
        SANQUAN_TRY(env_.sync_directory(directory_));
    }
    if (salt_ == kNoSalt) {
        salt_ = draw_salt();
    }
    return {};
}

Status StateLog::append_all(std::span<const ByteView> records) {
    while (!records.empty()) {
        SANQUAN_TRY(open_tail());
        // Segments end at the same records, however those were grouped.
        const std::uint64_t filled = segments_.rbegin()->second.bytes;
        std::uint64_t bytes = 0;
        std::size_t count = 0;
        while (count < records.size() && filled + bytes < segment_bytes_) {
            bytes += records[count++].size();
        }
        count = count < kGroupRecordsMin ? 1 : count;
        SANQUAN_TRY(count == 1 ? write_and_sync(records.first(1))
                               : write_group(records.first(count), bytes));
        records = records.subspan(count);
    }
    return {};
}

Status StateLog::write_group(std::span<const ByteView> records, std::uint64_t bytes) {
    const std::string mark = directory_ + "/" + GroupMark{end(), end() + bytes}.file_name();
    SANQUAN_TRY(env_.open_append(mark));
    // ORDER: the mark is durable before any byte of its group can reach the disk.
    SANQUAN_TRY(env_.sync_directory(directory_));
    SANQUAN_TRY(write_and_sync(records));
    // This needs no sync: a mark that comes back excuses nothing once the log has grown.
    return env_.remove_file(mark);
}

Status StateLog::write_and_sync(std::span<const ByteView> records) {
    // The small records of a group share one system call. Others are not worth a copy.
    constexpr std::size_t kCopiedBytesMax = 16U << 10U;
    Bytes pending;
    std::uint64_t bytes = 0;
    for (const ByteView record : records) {
        bytes += record.size();
        pending += salted_header(record, salt_);
        if (records.size() > 1 && record.size() <= kCopiedBytesMax) {
            pending += record.substr(kRecordHeaderBytes);
        } else {
            SANQUAN_TRY(tail_->append(std::exchange(pending, {})));
            SANQUAN_TRY(tail_->append(record.substr(kRecordHeaderBytes)));
        }
    }
    if (!pending.empty()) {
        SANQUAN_TRY(tail_->append(pending));
    }
    SANQUAN_TRY(tail_->sync());
    const std::lock_guard lock(mutex_);
    segments_.rbegin()->second.bytes += bytes;
    return {};
}

Status StateLog::truncate(std::uint64_t offset) {
    tail_.reset();
    const std::lock_guard lock(mutex_);
    SANQUAN_ASSERT(!segments_.empty() && offset >= segments_.begin()->first);
    while (segments_.rbegin()->first > offset) {
        SANQUAN_TRY(env_.remove_file(path_of(segments_.rbegin()->first)));
        // ORDER: the last segment goes first, so that a crash leaves no gap.
        SANQUAN_TRY(env_.sync_directory(directory_));
        segments_.erase(std::prev(segments_.end()));
    }
    auto& [start, segment] = *segments_.rbegin();
    SANQUAN_TRY(env_.truncate_file(path_of(start), offset - start));
    segment.bytes = offset - start;
    return remove_found_marks();
}

Status StateLog::remove_before(std::uint64_t offset) {
    const std::lock_guard lock(mutex_);
    while (segments_.size() > 1) {
        const auto& [start, segment] = *segments_.begin();
        if (start + segment.bytes > offset) {
            break;
        }
        SANQUAN_TRY(env_.remove_file(path_of(start)));
        // ORDER: the first segment goes first, so that a crash leaves no gap.
        SANQUAN_TRY(env_.sync_directory(directory_));
        segments_.erase(segments_.begin());
    }
    return {};
}

}  // namespace sanquan
