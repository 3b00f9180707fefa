// What one LevelDB database sees of the operating system. It departs from LevelDB's default wherever that would hide a
// fault of the disk, or die of one. Only leveldb_store.cc uses it.
#pragma once

#include <memory>

#include "ledger/base/result.h"

namespace leveldb {
class Env;
}  // namespace leveldb

namespace sanquan {

// It must outlive its database.
std::unique_ptr<leveldb::Env> make_leveldb_env();

// Whether a failed read means that the bytes are lost. A lack of descriptors or permissions does not.
bool means_lost_bytes(const Error& error);

}  // namespace sanquan
