// Copies folders while their services run.
//
// It takes none of their locks. They replace a file whole or append to it, and cope with an end that was cut off.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/backup/contents.h"
#include "client/support/session.h"

namespace sanquan::backup {

struct BackupOptions {
    Paths roots;
    fs::path to;
    Paths without = {};
    std::uint32_t keep = 0;  // 0: all
    Recipients recipients = {};
    bool omits_plain_passphrases = false;
    bool has_services =
        false;  // their roots were searched for, so one that has vanished is not among them
};

struct Saved {
    Contents contents;
    std::uint64_t files = 0;
    std::uint64_t bytes = 0;
    std::uint64_t copied_bytes = 0;  // the rest is shared with the previous backup
    Paths ledgers = {};              // nodes' data, which `sanquan-node backup` saves
    Paths outside = {};              // links and settings lead there, but no root holds it
    Paths unreadable = {};
    Paths removed = {};
    Paths passphrases = {};  // that were left out

    [[nodiscard]] bool is_complete() const { return unreadable.empty() && contents.faults.empty(); }
};

// The folders and settings of the packaged services, on the machine whose root is `system`. kIo.
Result<Paths> load_service_roots(const fs::path& system);
// The profile, with its keys and evidence wherever they lie. kBadProfile.
Result<Paths> load_profile_roots(const fs::path& profile);

// Makes a new backup in `options.to`, named after `now`. kBadRequest, kIo.
Result<Saved> save_backup(const Session& session, BackupOptions options, TimeMs now);

}  // namespace sanquan::backup
