#include "client/seller/calls/call_log.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <set>
#include <vector>

#include "ledger/base/number.h"
#include "ledger/crypto/digest.h"

namespace sanquan::seller {
namespace {

constexpr std::uint64_t kLogFileBytesMax = 64U << 20U;
constexpr std::size_t kNumberBytes = 8;
constexpr std::size_t kRecordHeadBytes = 2 * kNumberBytes;
constexpr std::size_t kRecordFixedBytes = 512;
// BOUND: the answers that may not have arrived. The server has no more connections, and half a file stays free.
constexpr std::size_t kUnconfirmedMax = 1'024;
constexpr std::uint64_t kCarriedBytesMax = kLogFileBytesMax / 2;
// A retry's age does not include its own way to the server.
constexpr std::uint64_t kRetrySlackMs = 2'000;

tl::unexpected<Error> log_failure(const std::string& cause) {
    return fail(Code::kStoreUnavailable, "the log of calls: " + cause);
}

void put_number(Bytes& out, std::uint64_t number) {
    std::array<char, kNumberBytes> octets{};
    for (char& octet : octets) {
        octet = static_cast<char>(number & 0xFFU);
        number >>= 8U;
    }
    out.append(octets.data(), octets.size());
}

void put_text(Bytes& out, ByteView text) {
    put_number(out, text.size());
    out.append(text);
}

// Reading past the end gives zeros and empty texts. The checksum has excluded that before.
struct RecordReader {
    ByteView rest;

    ByteView take(std::uint64_t count) {
        const ByteView taken = rest.substr(0, count);
        rest.remove_prefix(taken.size());
        return taken;
    }
    std::uint64_t number() {
        std::uint64_t value = 0;
        unsigned shift = 0;
        for (const char octet : take(kNumberBytes)) {
            value |= std::uint64_t{static_cast<std::uint8_t>(octet)} << shift;
            shift += 8;
        }
        return value;
    }
    ByteView text() { return take(number()); }
    Digest digest() { return Digest::from_bytes(take(kDigestBytes)).value_or(Digest()); }
};

std::uint64_t first_number(const Digest& digest) { return RecordReader{digest.view()}.number(); }

struct LogRecord {
    ChargedCall call;
    MeterCount count;
    std::uint64_t time_ms = 0;
    std::size_t length = 0;
};

Bytes encode_record(const ChargedCall& call, const MeterCount& count, TimeMs now) {
    Bytes record(kRecordHeadBytes, '\0');
    record.reserve(kRecordFixedBytes + call.answer.content_type.size() + call.answer.body.size());
    for (const std::uint64_t number :
         {now.value, count.answered, count.total, std::uint64_t{call.answer.status}}) {
        put_number(record, number);
    }
    record.append(call.id.view()).append(call.request.view());
    for (const std::string* text :
         {&call.meter, &count.signature, &call.answer.content_type, &call.answer.body}) {
        put_text(record, *text);
    }
    for (const auto& [name, value] : call.answer.headers) {
        put_text(record, name);
        put_text(record, value);
    }
    const ByteView rest = ByteView(record).substr(kRecordHeadBytes);
    Bytes head;
    put_number(head, rest.size());
    put_number(head, first_number(hash(HashAlgorithm::kSha256, {rest})));
    std::ranges::copy(head, record.begin());
    return record;
}

// The record that `bytes` begin with, unless it is torn.
std::optional<LogRecord> decode_record(ByteView bytes) {
    RecordReader head{bytes};
    const std::uint64_t length = head.number();
    const std::uint64_t checksum = head.number();
    RecordReader reader{head.take(length)};
    if (length == 0 || reader.rest.size() != length ||
        checksum != first_number(hash(HashAlgorithm::kSha256, {reader.rest}))) {
        return std::nullopt;
    }
    LogRecord record;
    record.length = kRecordHeadBytes + length;
    record.time_ms = reader.number();
    record.count.answered = reader.number();
    record.count.total = reader.number();
    record.call.answer.status = static_cast<unsigned>(reader.number());
    record.call.id = reader.digest();
    record.call.request = reader.digest();
    record.call.meter = reader.text();
    record.count.signature = reader.text();
    record.call.answer.content_type = reader.text();
    record.call.answer.body = reader.text();
    while (!reader.rest.empty()) {
        const ByteView name = reader.text();
        record.call.answer.headers.emplace_back(name, reader.text());
    }
    return record;
}

Result<Bytes> read_log_bytes(const OpenFile& file, std::uint64_t offset, std::size_t length) {
    Bytes bytes(length, '\0');
    const auto count = file.read_at(offset, bytes);
    if (!count || *count != length) {
        return log_failure(count ? "a file is too short" : count.error().context);
    }
    return bytes;
}

Status sync_log_folder(const std::filesystem::path& folder) {
    const auto handle = OpenFile::open(folder, O_RDONLY | O_DIRECTORY);
    return handle && handle->sync() ? Status() : log_failure(last_system_error());
}

}  // namespace

Result<CallLog> CallLog::open(std::filesystem::path folder, std::size_t answers_per_file) {
    CallLog log(std::move(folder), answers_per_file);
    std::set<std::uint64_t> numbers;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(log.folder_, error);
         !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
        if (const auto number = parse_whole<std::uint64_t>(entry->path().filename().string())) {
            numbers.insert(*number);
        }
    }
    if (error && error != std::errc::no_such_file_or_directory) {
        return log_failure(error.message());
    }
    for (const std::uint64_t number : numbers) {
        SANQUAN_TRY(log.load(number));
    }
    // A killed process leaves records that only the kernel has.
    SANQUAN_TRY(log.sync_job()());
    return log;
}

Status CallLog::load(std::uint64_t number) {
    auto handle = OpenFile::open(folder_ / std::to_string(number), O_RDWR);
    const off_t size = handle ? ::lseek(handle->descriptor(), 0, SEEK_END) : -1;
    if (size < 0) {
        return log_failure(last_system_error());
    }
    SANQUAN_TRY_ASSIGN(const Bytes bytes,
                       read_log_bytes(*handle, 0, static_cast<std::size_t>(size)));
    File& file = files_.emplace_back(File{number, std::make_shared<OpenFile>(*std::move(handle))});
    while (const auto record = decode_record(ByteView(bytes).substr(file.size))) {
        file.began_ms = file.size == 0 ? record->time_ms : file.began_ms;
        note(record->call, record->count, record->length);
    }
    if (file.size < bytes.size() &&
        ::ftruncate(file.handle->descriptor(), static_cast<off_t>(file.size)) != 0) {
        return log_failure(last_system_error());
    }
    return {};
}

void CallLog::note(const ChargedCall& call, const MeterCount& count, std::size_t length) {
    File& file = files_.back();
    if (call.answer.status != 0) {
        file.answers[first_number(call.id)] = {static_cast<std::uint32_t>(file.size),
                                               static_cast<std::uint32_t>(length)};
    }
    file.size += length;
    if (count.total == 0) {
        counts_.erase(call.meter);
    } else {
        counts_[call.meter] = count;
    }
}

MeterCount CallLog::count(const std::string& meter) const {
    const auto found = counts_.find(meter);
    return found == counts_.end() ? MeterCount() : found->second;
}

Result<std::optional<ChargedCall>> CallLog::find(const Digest& id) const {
    const std::uint64_t key = first_number(id);
    for (const File& file : files_) {
        const auto found = file.answers.find(key);
        if (found == file.answers.end()) {
            continue;
        }
        const auto [offset, length] = found->second;
        SANQUAN_TRY_ASSIGN(const Bytes bytes, read_log_bytes(*file.handle, offset, length));
        auto record = decode_record(bytes);
        if (!record) {
            return log_failure("an answer is damaged");
        }
        if (record->call.id == id) {
            return std::optional(std::move(record->call));
        }
    }
    return std::optional<ChargedCall>();
}

bool CallLog::may_have_dropped(std::uint64_t age_ms, TimeMs now) const {
    return age_ms > kKeptMs || (!files_.empty() && files_.front().number > 1 &&
                                now.value < files_.front().began_ms + age_ms + kRetrySlackMs);
}

Status CallLog::write(const ChargedCall& call, const MeterCount& count, TimeMs now) {
    File& file = files_.back();
    const Bytes record = encode_record(call, count, now);
    if (const Status written = file.handle->write_at(file.size, record); !written) {
        std::ignore = ::ftruncate(file.handle->descriptor(), static_cast<off_t>(file.size));
        return log_failure(written.error().context);
    }
    file.began_ms = file.size == 0 ? now.value : file.began_ms;
    note(call, count, record.size());
    return {};
}

void CallLog::note_sending(std::uint64_t connection, const Digest& id, TimeMs now) {
    if (unconfirmed_.size() == kUnconfirmedMax && !unconfirmed_.contains(connection)) {
        unconfirmed_.erase(unconfirmed_.begin());
    }
    unconfirmed_[connection] = {id, now};
}

// Copies them out of the oldest file, those of the newest connections first.
Status CallLog::carry_unconfirmed(TimeMs now) {
    for (auto entry = unconfirmed_.rbegin();
         entry != unconfirmed_.rend() && files_.back().size < kCarriedBytesMax; ++entry) {
        const auto& [id, sent] = entry->second;
        const std::uint64_t key = first_number(id);
        if (now.value >= sent.value + kKeptMs || !files_.front().answers.contains(key) ||
            files_.back().answers.contains(key)) {
            continue;
        }
        if (const auto call = find(id).value_or(std::nullopt)) {
            SANQUAN_TRY(write(*call, count(call->meter), now));
        }
    }
    return {};
}

Status CallLog::begin_file(TimeMs now) {
    const std::uint64_t number = files_.empty() ? 1 : files_.back().number + 1;
    std::ignore = make_private_folder(folder_);
    auto handle = OpenFile::open(folder_ / std::to_string(number), O_RDWR | O_CREAT | O_TRUNC);
    if (!handle) {
        return log_failure(handle.error().context);
    }
    files_.push_back({number, std::make_shared<OpenFile>(*std::move(handle)), now.value});
    for (const auto& [meter, count] : counts_) {
        SANQUAN_TRY(write({.meter = meter}, count, now));
    }
    // ORDER: the oldest file goes only after its counts have been copied.
    while (files_.size() > kFilesMax) {
        SANQUAN_TRY(carry_unconfirmed(now));
        std::error_code ignored;
        std::filesystem::remove(folder_ / std::to_string(files_.front().number), ignored);
        files_.pop_front();
    }
    return {};
}

Status CallLog::append(const ChargedCall& call, const MeterCount& count, TimeMs now) {
    if (files_.empty() || files_.back().answers.size() >= answers_per_file_ ||
        files_.back().size >= kLogFileBytesMax ||
        (files_.back().size > 0 &&
         now.value > files_.back().began_ms + (kKeptMs / (kFilesMax - 1)))) {
        SANQUAN_TRY(begin_file(now));
    }
    SANQUAN_TRY(write(call, count, now));
    ++appended_;
    return {};
}

Status CallLog::forget(const std::string& meter, TimeMs now) {
    return counts_.contains(meter) ? write({.meter = meter}, {}, now) : Status();
}

std::function<Status()> CallLog::sync_job() const {
    std::vector<std::pair<std::uint64_t, std::shared_ptr<OpenFile>>> handles;
    handles.reserve(files_.size());
    for (const File& file : files_) {
        handles.emplace_back(file.number, file.handle);
    }
    return [handles = std::move(handles), folder = folder_, synced = synced_number_]() -> Status {
        for (const auto& [number, handle] : handles) {
            if (number >= *synced && ::fdatasync(handle->descriptor()) != 0) {
                return log_failure(last_system_error());
            }
        }
        if (!handles.empty() && handles.back().first != *synced) {
            SANQUAN_TRY(sync_log_folder(folder));
            SANQUAN_TRY(sync_log_folder(folder.parent_path()));
            *synced = handles.back().first;
        }
        return {};
    };
}

}  // namespace sanquan::seller
