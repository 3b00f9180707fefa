// The torn tail of a LevelDB log: what a power cut leaves of a write that no sync had confirmed.
//
// LevelDB passes over a record that the end of the file cuts off, but takes one whose pages came back as zeros for damage
// and does not open. Called when it did not. What counts as torn is what record_format.h says of our own logs: no marked
// write begins after it, and a sector of it is zero. The mark is the deletion of a key that never was, the database's salt:
// members write what records hold, and cannot know it. Synced writes have it, and the first after each. Other unsynced ones
// do not: that one of them arrived says nothing of those before it.
//
//   file     := blocks of 32 KiB; the last less than 7 bytes of one are zero
//   fragment := masked CRC-32C of type and data (4) ‖ length (2) ‖ type (1) ‖ data          little-endian
//   record   := full (1), or first (2) middle (3)* last (4); a fragment ends with its block
//   marked   := a record that holds: sequence and count (12) ‖ 00 10 ‖ salt (16) ‖ further updates
//   SALT     := salt (16) ‖ CRC-32C of it (4), big-endian
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "ledger/store/env.h"

namespace sanquan {

constexpr std::uint64_t kLevelDbLogBytesMax = 1U << 30U;

// The salt in the database's file SALT; empty while there is none. kCorrupt, kIo.
Result<Bytes> read_salt(Env& env, const std::string& directory);
// Draws one and stores it durably. kIo.
Result<Bytes> make_salt(Env& env, const std::string& directory);

// How many bytes of `log` are whole records, when the rest is a torn tail; nothing when there is none. Without a salt
// every record counts as marked.
std::optional<std::size_t> before_torn_tail(ByteView log, ByteView salt);

// Where the whole records of `log` end, if that is before its `confirmed` bytes or before a marked write.
std::optional<std::size_t> find_loss(ByteView log, ByteView salt, std::uint64_t confirmed);

// Every whole record of `log`, also those behind damage.
std::vector<Bytes> intact_records(ByteView log);

// A CRC-32C as LevelDB stores it.
std::uint32_t masked_checksum(std::uint32_t checksum);

// Cuts a torn tail off the newest log and the list of files (MANIFEST) of a database; whether there was one. A file behind
// a link stays as it is. kIo.
Result<bool> cut_torn_tail(Env& env, const std::string& directory, ByteView salt);

}  // namespace sanquan
