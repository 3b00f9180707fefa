// The formats are those of LevelDB's doc/table_format.md and db/write_batch.cc.
#include "ledger/store/leveldb_remains.h"

#include <algorithm>
#include <optional>

#include "ledger/base/checksum.h"
#include "ledger/store/leveldb_tail.h"

namespace sanquan {
namespace {

constexpr std::size_t kRemainsPageBytes = 4'096;
constexpr std::size_t kBatchFrontBytes = 12;
constexpr std::size_t kBlockTrailerBytes = 5;  // the kind of compression, and the checksum
constexpr std::size_t kFooterHandlesBytes = 40;
constexpr std::string_view kFooterMagic = "\x57\xfb\x80\x8b\x24\x75\x47\xdb";
// How uncompressed blocks end before their checksum: one with a single restart point, and a filter.
constexpr std::string_view kPlainBlockEnd("\0\0\0\0\1\0\0\0\0", 9);
constexpr std::string_view kFilterBlockEnd("\x0b\0", 2);

// Pages that the disk cannot read become zeros.
Result<Bytes> read_readable(const std::string& path, const ReadPace& pace) {
    SANQUAN_TRY_ASSIGN(const std::uint64_t size, posix_env().file_size(path));
    if (size > kLevelDbLogBytesMax) {
        return fail(Code::kTooLong, path + " is too large for a file of a database");
    }
    SANQUAN_TRY_ASSIGN(const auto file, open_disk_file(path, pace));
    Bytes bytes;
    for (std::uint64_t at = 0; at < size; at += kRemainsPageBytes) {
        Result<Bytes> page = file->read(at, kRemainsPageBytes);
        if (!page && page.error().code != Code::kCorrupt) {
            return page;
        }
        bytes.append(page.value_or(Bytes(kRemainsPageBytes, '\0')));
    }
    return bytes;
}

std::optional<ByteView> take_counted(ByteView& rest) {
    std::uint64_t length = 0;
    for (unsigned shift = 0; shift < 32 && !rest.empty(); shift += 7) {
        const auto byte = static_cast<std::uint8_t>(rest.front());
        rest.remove_prefix(1);
        length |= std::uint64_t{byte & 0x7FU} << shift;
        if (byte < 0x80U) {
            const ByteView taken = rest.substr(0, length);
            rest.remove_prefix(taken.size());
            return taken.size() == length ? std::optional(taken) : std::nullopt;
        }
    }
    return std::nullopt;
}

void visit_batch(ByteView batch, const PutVisitor& visit) {
    batch.remove_prefix(std::min(batch.size(), kBatchFrontBytes));
    while (!batch.empty()) {
        const bool is_put = batch.front() == 1;
        batch.remove_prefix(1);
        const auto key = take_counted(batch);
        const auto value = is_put ? take_counted(batch) : std::nullopt;
        if (key && value) {
            visit(*key, *value);
        }
    }
}

Bytes block_handle(std::uint64_t offset, std::uint64_t bytes_with_trailer) {
    Bytes handle;
    for (std::uint64_t number : {offset, bytes_with_trailer - kBlockTrailerBytes}) {
        for (; number >= 0x80U; number >>= 7U) {
            handle.push_back(static_cast<char>(number | 0x80U));
        }
        handle.push_back(static_cast<char>(number));
    }
    return handle;
}

Bytes stored_checksum(std::uint32_t checksum) {
    Bytes bytes;
    for (unsigned shift = 0; shift < 32; shift += 8) {
        bytes.push_back(static_cast<char>(masked_checksum(checksum) >> shift));
    }
    return bytes;
}

// The block with which `rest` begins, up to its checksum.
std::optional<ByteView> find_table_block(ByteView rest) {
    std::uint32_t checksum = 0;
    for (std::size_t end = 1; end + sizeof checksum <= rest.size(); ++end) {
        checksum = crc32c(rest.substr(end - 1, 1), checksum);
        if (rest.substr(end).starts_with(stored_checksum(checksum))) {
            return rest.substr(0, end);
        }
    }
    return std::nullopt;
}

}  // namespace

Status visit_remains(const std::string& path, const PutVisitor& visit) {
    if (path.ends_with(".log")) {
        SANQUAN_TRY_ASSIGN(const Bytes log, read_readable(path, unpaced));
        for (const Bytes& batch : intact_records(log)) {
            visit_batch(batch, visit);
        }
    }
    return path.ends_with(".ldb") || path.ends_with(".damaged") ? visit_table(path, visit)
                                                                : Status();
}

Result<ReindexedTable> reindex_table(const std::string& path, const ReadPace& pace) {
    ReindexedTable table;
    SANQUAN_TRY_ASSIGN(table.file, read_readable(path, pace));
    Bytes index;
    std::size_t end = 0;
    while (const auto block = find_table_block(ByteView(table.file).substr(end))) {
        // The filter follows the last entries. A salvaged table has an empty block there.
        table.is_whole = block->ends_with(kFilterBlockEnd) || *block == kPlainBlockEnd;
        if (table.is_whole) {
            break;
        }
        const std::size_t bytes = block->size() + sizeof(std::uint32_t);
        const Bytes handle = block_handle(end, bytes);
        index.append(2, '\0').append(1, static_cast<char>(handle.size())).append(handle);
        end += bytes;
    }
    index.append(kPlainBlockEnd);
    index.append(stored_checksum(crc32c(index)));
    // The first handle is that of the filters' index, which a reader without filters ignores.
    Bytes handles = block_handle(end, index.size()) + block_handle(end, index.size());
    handles.resize(kFooterHandlesBytes);
    table.file.resize(end);
    table.file.append(index).append(handles).append(kFooterMagic);
    return table;
}

}  // namespace sanquan
