// StateLog: the state log's segment files, read by offset and appended in whole records.
//
// A segment is named by the offset of its first byte; segments follow each other without a gap; a
// record never spans two. The records' framing is state/record_format.h, their body
// state/log_entry.h. All segments have one salt. append() and truncation belong to one thread; read() is thread-safe.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <vector>

#include "ledger/state/record_format.h"
#include "ledger/state/state_base.h"
#include "ledger/store/env.h"
#include "ledger/store/group_mark.h"

namespace sanquan {

class StateLog final : public LogBytes {
  public:
    // Opens the segments in `directory`; kCorrupt when they do not follow each other. Contents are
    // checked by scan().
    static Result<std::unique_ptr<StateLog>> open(Env& env, std::string directory,
                                                  std::uint64_t segment_bytes);

    [[nodiscard]] std::uint64_t begin() const;
    [[nodiscard]] std::uint64_t end() const;

    // Sequence of the first record that is here; kIo, kBadEncoding, kCorrupt.
    [[nodiscard]] Result<std::uint64_t> first_sequence() const;

    Result<Bytes> read(std::uint64_t offset, std::size_t length) const override;
    void read_ahead(std::uint64_t offset, std::size_t length) const override;

    // Hands the records from `offset` on to `visit`, in order; the first has `sequence`. A torn
    // tail of the last segment is cut off durably, or left alone; damage anywhere is kCorrupt and
    // names the offset.
    enum class OnTorn : std::uint8_t { kCut, kLeave };
    using Visitor = std::function<Status(ByteView body, std::uint64_t record_offset)>;
    Status scan(std::uint64_t offset, std::uint64_t sequence, OnTorn on_torn, const Visitor& visit);

    // Begins an empty log late, as one is whose first segments were removed; durable on return.
    Status begin_at(std::uint64_t offset);
    // Appends a sealed record under the log's salt and syncs; durable on return. After an error the
    // log is broken.
    Status append(ByteView record) { return append_all(std::span(&record, 1)); }
    // The same for several, with two syncs for each segment that they reach. A crash may keep the first few.
    Status append_all(std::span<const ByteView> records);
    // Cuts everything from `offset` on, durably.
    Status truncate(std::uint64_t offset);
    // Removes segments that end at or before `offset`.
    Status remove_before(std::uint64_t offset);

  private:
    struct Segment {
        std::uint64_t bytes = 0;
        std::shared_ptr<RandomFile> file;
    };
    StateLog(Env& env, std::string directory, std::uint64_t segment_bytes)
        : env_(env), directory_(std::move(directory)), segment_bytes_(segment_bytes) {}
    [[nodiscard]] std::string path_of(std::uint64_t start) const;
    Status add_segment(std::uint64_t start, std::uint64_t bytes);
    Status scan_segment(std::uint64_t start, std::uint64_t offset, std::uint64_t& sequence,
                        OnTorn on_torn, const Visitor& visit);
    Status begin_segment(std::uint64_t start);
    Status find_salt();
    // Makes tail_ the segment that takes the next record.
    Status open_tail();
    Status write_and_sync(std::span<const ByteView> records);
    Status write_group(std::span<const ByteView> records, std::uint64_t bytes);
    // Only when the whole log is durable.
    Status remove_found_marks();

    Env& env_;
    const std::string directory_;
    const std::uint64_t segment_bytes_;
    mutable std::mutex mutex_;                   // guards segments_
    std::map<std::uint64_t, Segment> segments_;  // by start
    RecordSalt salt_ = kNoSalt;                  // until a record was read or written
    std::unique_ptr<AppendFile> tail_;           // the last segment, once something was appended
    std::vector<GroupMark> found_marks_;         // left by a crash
};

}  // namespace sanquan
