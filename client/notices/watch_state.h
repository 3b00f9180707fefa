// What `sanquan watch` remembers between polls and between runs.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "client/lib/ledger_position.h"
#include "client/support/open_file.h"
#include "ledger/base/result.h"

namespace sanquan::notices {

// How far one feed has read the journal.
struct JournalPosition {
    std::uint64_t height = 0;  // every row up to this block was read
    std::string cursor;        // of the next page, while a later range of blocks is half read

    bool operator==(const JournalPosition&) const = default;
};

// New events are saved together with the cursors that passed them, so a crash loses none and changes no id.
struct WatchState {
    std::string reader;  // chain and organisation: the cursors mean nothing for another
    client::LedgerPosition position;      // the newest block that any cursor relies on
    std::vector<std::uint64_t> restores;  // the last block that each restore of the ledger kept
    std::string alerts_cursor;
    JournalPosition payments;
    JournalPosition orders;
    std::uint64_t waiting_height = 0;
    boost::json::object waiting;    // the ids that were announced
    boost::json::object reminders;  // by id: when to remind of it
    boost::json::object nodes;      // by name: {condition, height, since_ms}
    boost::json::array outbox;      // events that are not delivered yet
    std::map<std::string, boost::json::array>
        held_mail;  // by mailbox: events that only the others got

    bool operator==(const WatchState&) const = default;
};

// Keeps other watchers away from `file` while the result lives; kDirectoryLocked, kIo.
Result<OpenFile> lock_watch_state(const std::filesystem::path& file);
// A missing file is an empty state; kBadConfig when it is damaged or belongs to another reader, kIo.
Result<WatchState> load_watch_state(const std::filesystem::path& file, const std::string& reader);
// Only the owner can read the file, since events hold prices; kIo.
Status save_watch_state(const std::filesystem::path& file, const WatchState& state);
// Replaces a file as a whole, and lets only its owner read it; kIo.
Status save_private_json(const std::filesystem::path& file, const boost::json::object& saved);

}  // namespace sanquan::notices
