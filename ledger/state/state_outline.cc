#include "ledger/state/state_outline.h"

#include <algorithm>
#include <functional>

#include "ledger/state/chain_view.h"
#include "ledger/state/record_format.h"

namespace sanquan {
namespace {

struct RecordPlace {
    std::uint64_t offset = 0;
    std::uint64_t end = 0;
    StateBodyHead head;
};

Result<RecordPlace> read_record_head(const LogBytes& log, std::uint64_t offset) {
    constexpr std::size_t kBytes = kRecordHeaderBytes + kStateBodyHeadBytes;
    SANQUAN_TRY_ASSIGN(const Bytes bytes, log.read(offset, kBytes));
    if (bytes.size() < kBytes) {
        return fail(Code::kCorrupt, "the state log ends inside a record");
    }
    RecordPlace place;
    SANQUAN_TRY_ASSIGN(const RecordHeader header, parse_record_header(bytes));
    SANQUAN_TRY_ASSIGN(place.head, parse_body_head(ByteView(bytes).substr(kRecordHeaderBytes)));
    place.offset = offset;
    place.end = offset + kRecordHeaderBytes + header.body_bytes;
    return place;
}

using TwigStart = std::function<std::uint64_t(std::size_t twig)>;

// The last record of a block up to `at`, which is the one of `at`.
Result<RecordPlace> find_record(const LogBytes& log, std::size_t twigs, const TwigStart& start_of,
                                Height at, std::uint64_t log_end) {
    // Twigs [0, low) begin in such records.
    std::size_t low = 0;
    std::size_t high = twigs;
    while (low < high) {
        const std::size_t middle = (low + high) / 2;
        const auto place = read_record_head(log, start_of(middle));
        const bool is_pruned = !place && place.error().code == Code::kNotFound;
        SANQUAN_TRY(place || is_pruned ? Status() : tl::unexpected(place.error()));
        if (is_pruned || place->head.height <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    if (low == 0) {
        return fail(Code::kHistoryPruned, "the state log begins after that block");
    }
    SANQUAN_TRY_ASSIGN(RecordPlace found, read_record_head(log, start_of(low - 1)));
    while (found.end < log_end) {
        SANQUAN_TRY_ASSIGN(const RecordPlace next, read_record_head(log, found.end));
        if (next.head.height > at) {
            break;
        }
        found = next;
    }
    return found.head.height == at ? Result<RecordPlace>(found)
                                   : fail(Code::kNotFound, "the state log has no such block");
}

// Entries that were replaced or deleted after the outline's block were current in it.
Status restore_replaced(const LogBytes& log, std::uint64_t offset, std::uint64_t log_end,
                        StateOutline& outline) {
    while (offset < log_end) {
        SANQUAN_TRY_ASSIGN(const RecordPlace place, read_record_head(log, offset));
        SANQUAN_TRY_ASSIGN(const Bytes record, log.read(offset, place.end - offset));
        if (record.size() != place.end - offset) {
            return fail(Code::kCorrupt, "the state log ends inside a record");
        }
        ByteView rest = ByteView(record).substr(kRecordHeaderBytes + kStateBodyHeadBytes);
        while (!rest.empty()) {
            SANQUAN_TRY_ASSIGN(const LogEntry entry, parse_log_entry(rest));
            if (entry.head.previous < outline.entries) {
                set_bit(outline.bitmaps[twig_of(entry.head.previous)], slot_of(entry.head.previous),
                        true);
            }
            rest.remove_prefix(entry.bytes);
        }
        offset = place.end;
    }
    return {};
}

// The last twig may have grown since.
Status cut_last_twig(const LogBytes& log, const StateHasher& hasher, StateOutline& outline) {
    const std::uint32_t count = slot_of(outline.entries);
    if (count == 0) {
        return {};
    }
    const std::uint64_t last = twig_of(outline.entries);
    if (const auto bitmap = outline.bitmaps.find(last); bitmap != outline.bitmaps.end()) {
        for (std::uint32_t slot = count; slot < kTwigEntries; ++slot) {
            set_bit(bitmap->second, slot, false);
        }
    }
    const auto read = [&](std::uint64_t offset, std::size_t length) {
        return log.read(offset, length);
    };
    SANQUAN_TRY_ASSIGN(const FloorCursor begin,
                       find_cursor(read, outline.twigs[last].start, last << kTwigDepth));
    LogWalk walk(read, begin);
    TwigFrontier leaves;
    while (leaves.count() < count) {
        SANQUAN_TRY_ASSIGN(const LogEntry entry, walk.entry());
        leaves.push(hasher, leaf_of(hasher, entry));
        walk.advance();
    }
    outline.twigs[last].leaves = leaves.root(hasher);
    return {};
}

}  // namespace

Digest upper_of(const StateHasher& hasher, const StateOutline& outline) {
    std::vector<Digest> level;
    level.reserve(outline.twigs.size());
    for (std::uint64_t number = 0; number < outline.twigs.size(); ++number) {
        const auto bitmap = outline.bitmaps.find(number);
        level.push_back(hasher.twig(outline.twigs[number].leaves,
                                    bitmap == outline.bitmaps.end() ? Bitmap{} : bitmap->second));
    }
    for (std::uint32_t depth = 0; depth < upper_depth(outline.twigs.size()); ++depth) {
        if (level.size() % 2 != 0) {
            level.push_back(hasher.absent_upper(depth));
        }
        for (std::size_t i = 0; i < level.size(); i += 2) {
            level[i / 2] = hasher.upper(level[i], level[i + 1]);
        }
        level.resize(level.size() / 2);
    }
    return level.empty() ? hasher.absent_upper(0) : level.front();
}

Bytes encode_twigs(const StateOutline& outline, std::uint64_t first, std::size_t bytes_max) {
    Bytes out;
    for (std::uint64_t twig = first; twig < outline.twigs.size() && out.size() < bytes_max;
         ++twig) {
        out.append(outline.twigs[twig].leaves.view());
        const auto bitmap = outline.bitmaps.find(twig);
        out.push_back(bitmap == outline.bitmaps.end() ? '\0' : '\1');
        if (bitmap != outline.bitmaps.end()) {
            out.append(as_view(bitmap->second.data(), bitmap->second.size()));
        }
    }
    return out;
}

Status append_twigs(ByteView encoded, StateOutline& outline) {
    while (!encoded.empty()) {
        if (outline.twigs.size() >= twig_count(outline.entries)) {
            return fail(Code::kTooLong, "more twigs than the state has");
        }
        const bool has_bitmap = encoded.size() > kDigestBytes && encoded[kDigestBytes] == '\1';
        const std::size_t bytes = kDigestBytes + 1 + (has_bitmap ? kBitmapBytes : 0);
        if (encoded.size() < bytes || (!has_bitmap && encoded[kDigestBytes] != '\0')) {
            return fail(Code::kBadEncoding, "a twig of an outline is cut off");
        }
        if (has_bitmap) {
            Bitmap& bitmap = outline.bitmaps[outline.twigs.size()];
            std::copy_n(encoded.begin() + kDigestBytes + 1, kBitmapBytes, bitmap.begin());
            if (is_empty(bitmap)) {
                return fail(Code::kBadEncoding, "an empty bitmap in an outline");
            }
        }
        SANQUAN_TRY_ASSIGN(const Digest leaves,
                           Digest::from_bytes(encoded.substr(0, kDigestBytes)));
        outline.twigs.push_back({leaves, 0});
        encoded.remove_prefix(bytes);
    }
    return {};
}

Result<std::uint64_t> offset_needed_at(const StateBase& base, Height at) {
    std::shared_lock lock(base.mutex());
    const std::size_t twigs = base.twigs().size();
    const std::uint64_t end = base.tip().end_offset;
    lock.unlock();  // it is never held across a read of the disk
    const auto start_of = [&](std::size_t twig) {
        const std::shared_lock reading(base.mutex());
        return base.twigs().at(twig).start;
    };
    SANQUAN_TRY_ASSIGN(const RecordPlace record, find_record(base.log(), twigs, start_of, at, end));
    return start_of(twig_of(record.head.floor));
}

Result<StateOutline> outline_at(const StateVersion& version, Height at, std::uint64_t bytes_max) {
    const StateBase& base = *version.delta().base;
    const StateHasher& hasher = base.hasher();
    const StateTip& tip = version.delta().tip;
    StateOutline outline;
    {
        const std::shared_lock lock(base.mutex());
        const ChainView view(version);
        for (std::uint64_t number = 0; number < twig_count(tip.entries); ++number) {
            const TwigState twig = view.twig(number);
            outline.twigs.push_back({twig.leaves, twig.start});
            if (!is_empty(twig.bitmap)) {
                outline.bitmaps.emplace_hint(outline.bitmaps.end(), number, twig.bitmap);
            }
        }
    }
    const auto start_of = [&](std::size_t twig) { return outline.twigs[twig].start; };
    SANQUAN_TRY_ASSIGN(const RecordPlace record,
                       find_record(base.log(), outline.twigs.size(), start_of, at, tip.end_offset));
    if (tip.end_offset - record.end > bytes_max) {
        return fail(Code::kTooLong, "too much was written since that block");
    }
    outline.height = at;
    outline.entries = record.head.first_position + record.head.entry_count;
    outline.floor = record.head.floor;
    outline.twigs.resize(twig_count(outline.entries));
    outline.bitmaps.erase(outline.bitmaps.lower_bound(outline.twigs.size()), outline.bitmaps.end());
    SANQUAN_TRY(cut_last_twig(base.log(), hasher, outline));
    SANQUAN_TRY(restore_replaced(base.log(), record.end, tip.end_offset, outline));
    std::erase_if(outline.bitmaps, [](const auto& item) { return is_empty(item.second); });
    outline.upper = upper_of(hasher, outline);
    if (outline.root(hasher) != record.head.root) {
        return fail(Code::kCorrupt, "the outline of block " + std::to_string(at.value) +
                                        " leads to another root than its record");
    }
    return outline;
}

}  // namespace sanquan
