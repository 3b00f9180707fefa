// Goal: of a LevelDB log only the last record is ever cut off, and only when a power cut can have torn it. Method: the
// input damages a genuine log, in moves of four bytes (what, and a place); where the records stood is known. Then the
// input itself is the log: what was cut once is cut for good.
#include <algorithm>
#include <vector>

#include "ledger/base/checksum.h"
#include "ledger/state/record_format.h"
#include "ledger/store/leveldb_tail.h"
#include "tests/fuzz/fuzz.h"

namespace {

using namespace sanquan;

constexpr std::size_t kBlock = 32'768;
constexpr std::size_t kHeader = 7;
constexpr std::size_t kSector = 512;

struct Log {
    Bytes bytes;
    struct Record {
        std::size_t begin = 0;
        std::size_t end = 0;
    };
    std::vector<Record> records;
};

void append_little_endian(Bytes& out, std::uint32_t value, unsigned octets) {
    for (unsigned i = 0; i < octets; ++i) {
        out.push_back(static_cast<char>(value >> (8 * i) & 0xffU));
    }
}

// As LevelDB does; leveldb_tail.h has the grammar.
void append_record(Log& log, std::size_t size) {
    Bytes data;
    for (std::size_t i = 0; i < size; ++i) {
        data.push_back(static_cast<char>('a' + (i + size) % 23));  // no sector of it is zero
    }
    Log::Record record;
    ByteView rest = data;
    for (bool is_first = true; is_first || !rest.empty(); is_first = false) {
        std::size_t room = kBlock - log.bytes.size() % kBlock;
        if (room < kHeader) {
            log.bytes.append(room, '\0');
            room = kBlock;
        }
        if (is_first) {
            record.begin = log.bytes.size();
        }
        const std::size_t count = std::min(rest.size(), room - kHeader);
        const bool is_last = count == rest.size();
        Bytes checked(1, static_cast<char>(is_first ? (is_last ? 1 : 2) : (is_last ? 4 : 3)));
        checked.append(rest.substr(0, count));
        const std::uint32_t checksum = crc32c(checked);
        append_little_endian(log.bytes, (checksum >> 15U | checksum << 17U) + 0xa282ead8U, 4);
        append_little_endian(log.bytes, static_cast<std::uint32_t>(count), 2);
        log.bytes.append(checked);
        rest.remove_prefix(count);
    }
    record.end = log.bytes.size();
    log.records.push_back(record);
}

// The second record leaves too little of its block for a header, the third spans blocks.
Log genuine_log() {
    Log log;
    for (const std::size_t size : {900U, 31'851U, 40'000U, 100U, 2'000U}) {
        append_record(log, size);
    }
    return log;
}

Bytes damaged(Bytes log, ByteView moves) {
    for (; moves.size() >= 4 && !log.empty(); moves.remove_prefix(4)) {
        const auto at = [&](std::size_t i) { return static_cast<std::uint8_t>(moves[i]); };
        const std::size_t place = (at(1) * 65'536U + at(2) * 256U + at(3)) % log.size();
        const std::size_t sector = place / kSector * kSector;
        switch (at(0) % 4) {
            case 0:
                log.resize(place);
                break;
            case 1:
                log[place] = static_cast<char>(at(0) ^ static_cast<std::uint8_t>(log[place]));
                break;
            default: {
                const std::size_t count = std::min(kSector, log.size() - sector);
                log.replace(sector, count, count, '\0');
                break;
            }
        }
    }
    return log;
}

void judge(const Log& log, const Bytes& found) {
    const auto is_intact = [&](const Log::Record& record) {
        const std::size_t size = record.end - record.begin;
        return found.size() >= record.end &&
               found.compare(record.begin, size, log.bytes, record.begin, size) == 0;
    };
    const auto first_damaged = std::find_if_not(log.records.begin(), log.records.end(), is_intact);
    const auto whole = before_torn_tail(found, {});
    if (first_damaged == log.records.end()) {
        REQUIRE_THAT(!whole);
        return;
    }
    const std::size_t begin = first_damaged->begin;
    if (whole) {
        REQUIRE_THAT(*whole == begin);
        REQUIRE_THAT(std::none_of(first_damaged, log.records.end(), is_intact));
    }
    if (std::next(first_damaged) == log.records.end() && found.size() > begin) {
        REQUIRE_THAT(whole.has_value() ==
                     has_unwritten_sector(ByteView(found).substr(begin), begin));
    }
}

}  // namespace

int fuzz_leveldb_tail(const std::uint8_t* data, std::size_t size) {
    static const Log log = genuine_log();
    const auto bytes = fuzz::input(data, size);
    judge(log, damaged(log.bytes, bytes));
    if (const auto whole = before_torn_tail(bytes, {})) {
        REQUIRE_THAT(*whole < size);
        REQUIRE_THAT(!before_torn_tail(bytes.substr(0, *whole), {}));
    }
    return 0;
}
