// The table files of a LevelDB database, read beside the database and without its caches. Any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "ledger/store/disk_file.h"

namespace sanquan {

// The path of the MANIFEST that CURRENT names; kNotFound, kIo.
Result<std::string> find_manifest(const std::string& database);

// The size of each table that the MANIFEST names, by file name. A table that is still being written is not among them.
// kNotFound, kIo, and kCorrupt for the MANIFEST itself.
Result<std::map<std::string, std::uint64_t>> list_tables(const std::string& database);

// Checks every block of the table against its checksum; kCorrupt, kNotFound, kIo.
Status check_table(const std::string& path, std::uint64_t bytes, const ReadPace& pace);

// The keys from `first` to `last`, both included.
struct KeySpan {
    Bytes first;
    std::optional<Bytes> last;  // none: without end
};

struct SalvagedTable {
    Bytes file;                 // as long as the damaged one, so the MANIFEST stays true
    std::vector<KeySpan> lost;  // every entry that it lacks had a key in one of these
};

// A table with all the entries that can still be read; kIo, kTooLong.
Result<SalvagedTable> salvage_table(const std::string& path, std::uint64_t bytes,
                                    const ReadPace& pace);

using PutVisitor = std::function<void(ByteView key, ByteView value)>;

// Visits the puts among those entries; kNotFound, kIo, kTooLong.
Status visit_table(const std::string& path, const PutVisitor& visit);

}  // namespace sanquan
