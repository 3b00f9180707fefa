// Reads what is left in single files of a LevelDB database that may no longer open. It never writes. Any thread.
#pragma once

#include <string>

#include "ledger/store/leveldb_tables.h"

namespace sanquan {

// Visits every put that can be read in a table, a table that was set aside, or a log, even if it was overwritten or
// erased later. Other files have none. kNotFound, kIo, kTooLong.
Status visit_remains(const std::string& path, const PutVisitor& visit);

struct ReindexedTable {
    Bytes file;             // it can only be read in order
    bool is_whole = false;  // otherwise it ends before the first damaged block
};

// Gives a new index to a table that has lost its own. The checksums show where its blocks end. Errors as above.
Result<ReindexedTable> reindex_table(const std::string& path, const ReadPace& pace);

}  // namespace sanquan
