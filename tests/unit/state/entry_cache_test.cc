// Goal: the cache returns what the log holds wherever pages, segments and entries end, and reports damage.
// Method: a log in memory that counts its reads and, like the real one, never reads across a segment's end.
#include "ledger/state/entry_cache.h"

#include <map>
#include <string>
#include <vector>

#include "ledger/state/chain_view.h"
#include "ledger/state/read_meter.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

struct CountingLog final : LogBytes {
    std::map<std::uint64_t, Bytes> segments;
    mutable std::size_t reads = 0;

    [[nodiscard]] std::uint64_t end() const {
        return segments.rbegin()->first + segments.rbegin()->second.size();
    }
    std::uint64_t add(ByteView value) {
        const std::uint64_t offset = end();
        EntryHead head;
        head.key = "key";
        append_log_entry(segments.rbegin()->second, head, value, kNoOffset);
        return offset;
    }
    Result<Bytes> read(std::uint64_t offset, std::size_t length) const override {
        ++reads;
        count_read(length);
        if (offset < segments.begin()->first) {
            return fail(Code::kNotFound, "the log begins later");
        }
        const auto& [start, bytes] = *std::prev(segments.upper_bound(offset));
        return bytes.substr(offset - start, length);
    }
};

TEST_CASE("entries are read across pages and segments while the log grows", "[state][cache]") {
    CountingLog log;
    log.segments[100] = "";
    EntryCache cache;
    std::map<std::uint64_t, Bytes> model;
    // The log outgrows the cache, so that pages replace each other.
    for (std::size_t i = 1; log.end() < 16U << 20U; ++i) {
        if (i % 50 == 0) {
            log.segments[log.end()] = "";
        }
        const Bytes value = std::to_string(i) + Bytes(i * 977 % (i % 4 == 0 ? 60'000 : 300), 'v');
        const std::uint64_t offset = log.add(value);
        model[offset] = value;
        REQUIRE(cache.load(log, "key", offset).value().value == value);
    }
    for (const auto& [offset, value] : model) {
        REQUIRE(cache.load(log, "key", offset).value().value == value);
    }
}

TEST_CASE("a second miss loads the page, and each entry in it is checked", "[state][cache]") {
    CountingLog log;
    log.segments[0] = "";
    const std::vector<std::uint64_t> offsets{log.add("a"), log.add("b"), log.add("c")};
    log.segments[0].back() = 'x';
    EntryCache cache;
    const ReadAllowance allowance(1);
    CHECK(cache.load(log, "key", offsets[1]).value().value == "b");
    CHECK(cache.load(log, "key", offsets[0]).value().value == "a");
    CHECK(cache.load(log, "key", offsets[1]).value().value == "b");
    CHECK(log.reads == 2);
    CHECK(allowance.bytes() == 2 * kUsualEntryBytes);
    CHECK(cache.load(log, "other", offsets[0]).error().code == Code::kCorrupt);
    CHECK(cache.load(log, "key", offsets[2]).error().code == Code::kCorrupt);
}

}  // namespace
}  // namespace sanquan
