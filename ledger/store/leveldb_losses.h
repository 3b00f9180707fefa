// Takes a damaged table out of LevelDB's way without forgetting the damage.
//
// LevelDB refuses all writes once a compaction has met a bad block. So the table is replaced by what can be read of it,
// and two files stay beside it until a repair has made the lost records again:
//
//   NUMBER.damaged  the table as it was
//   NUMBER.lost     a line for each span of lost keys: "x" ‖ hex(first) ‖ " " ‖ ("x" ‖ hex(last) | "-")
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/store/leveldb_tables.h"

namespace sanquan {

struct LostSpans {
    std::vector<KeySpan> spans;

    // Whether a key that begins with `prefix` may be lost.
    [[nodiscard]] bool touch(ByteView prefix) const;
    // After a damaged note, any key may be lost.
    void add_note(const Bytes& note);
};

// NUMBER.lost for NUMBER.ldb.
std::string loss_note_of(const std::string& table);
// The notes by the names of their tables, which compactions may have removed since; kNotFound, kIo.
Result<std::map<std::string, Bytes>> load_loss_notes(const std::string& database);

// The database must be closed. After a crash it can be repeated; kIo, kTooLong.
Status set_table_aside(const std::string& database, const std::string& table, std::uint64_t bytes);
// Call it once the lost records are durable again; kIo.
Status forget_loss(const std::string& database, const std::string& table);

}  // namespace sanquan
