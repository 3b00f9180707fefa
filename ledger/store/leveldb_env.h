// What one LevelDB database sees of the operating system. It departs from LevelDB's default wherever that would hide a
// fault of the disk, or die of one.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "ledger/base/result.h"

namespace leveldb {
class Env;
}  // namespace leveldb

namespace sanquan {

// It must outlive its database. `compacted` receives the paths of the tables that the latest compaction has read; look at
// it only while the database is closed.
std::unique_ptr<leveldb::Env> make_leveldb_env(std::set<std::string>& compacted);

// Whether a failed read means that the bytes are lost. A lack of descriptors or permissions does not.
bool means_lost_bytes(const Error& error);

}  // namespace sanquan
