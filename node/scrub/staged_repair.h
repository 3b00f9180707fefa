// A repair of a LevelDB store, kept in the folder repair until the node next opens its stores.
//
//   repair/STORE/NUMBER.ldb  a salvaged table, which replaces the damaged one
//   repair/STORE/NUMBER.lost a note of lost records (leveldb_losses.h), which the changes make good
//   repair/STORE/READY       one record (record_format.h), written last: field(the store's SALT) ‖ change*
//   change := is_put (1) ‖ height (8) ‖ field(key) ‖ field(value)        field := length (4) ‖ bytes
//
// Installing can be repeated, and READY goes last, so the store is never used between a new table and its changes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/ids.h"
#include "ledger/crypto/digest.h"
#include "ledger/store/kv_store.h"

namespace sanquan::node {

struct RecordChange {
    KvBatch::Item item;
    Height
        height;  // of its block, which may be pruned before the change is installed; 0: it always applies
};

struct StoreRepair {
    std::map<std::string, Bytes> tables;  // and notes, by file name
    std::vector<RecordChange> changes;
};

// An empty folder on the data directory's file system, whose contents the next opening removes.
Result<std::string> make_repair_workspace(const std::string& directory);
Status remove_repair_workspace(const std::string& directory);
// With all that it holds; it need not exist.
Status remove_repair_folder(const std::string& path);

// Durable on return. A repair without tables leaves READY empty, which discards the store: it must be a derived index.
Status stage_repair(const std::string& directory, std::string_view folder,
                    const StoreRepair& repair);

// Before the stores are opened; kIo, kCorrupt.
Status install_repairs(const std::string& directory);

// The block store cannot be opened without the record of its version, which lies in its oldest table. If that record is
// unreadable, this writes it again, so that the node can start and repair the table.
Status restore_version_record(KvStore& blocks, HashAlgorithm hash);

}  // namespace sanquan::node
