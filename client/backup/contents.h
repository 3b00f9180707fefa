// What a backup holds. Its files are plain copies, so they can be read without this program.
//
// grammar: BACKUP/files/ABSOLUTE-PATH     a copy
//          BACKUP/sanquan-backup.jsonl    a head, a line for each entry, and the SHA-256 of those lines
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "client/support/open_file.h"
#include "ledger/base/ids.h"

namespace sanquan::backup {

namespace fs = std::filesystem;
using Paths = std::vector<fs::path>;

constexpr const char* kContentsFile = "sanquan-backup.jsonl";

struct Entry {
    std::string path;
    std::uint64_t mode = 0;  // as in stat(2), with the type
    std::string user;        // by name, because numbers differ between machines
    std::uint64_t modified_s = 0;
    std::uint64_t size = 0;
    std::string content = {};  // a file's SHA-256, or a link's target
    std::string version = {};  // changes whenever the file is written
};

struct Contents {
    fs::path folder;
    TimeMs began;
    Paths roots = {};
    Paths left_out = {};              // what the user must bring back in another way
    std::vector<Entry> entries = {};  // a folder comes before what it holds

    [[nodiscard]] fs::path copy_of(const Entry& entry) const;
    // Whether the file's copy can be read, and has its checksum.
    [[nodiscard]] bool is_sound(const Entry& entry) const;
};

// kIo.
Status save_contents(const Contents& contents);
// kCorrupt.
Result<Contents> load_contents(const fs::path& folder);
// The finished backups in a folder, oldest first.
Paths load_backups(const fs::path& folder);

// Whether `path` is one of `folders`, or lies in one.
bool is_within(const fs::path& path, const Paths& folders);
// Absolute, and without links or a slash at the end.
fs::path real_path(const fs::path& path);
// kIo with the path, if there is an error.
Status check_io(const fs::path& path, const std::error_code& error);
// Copies up to `entry.size` bytes to a new file, unless `to` is empty. It sets the entry's size and content.
// kCorrupt if it cannot read, and kIo if it cannot write.
Status copy_and_hash(const OpenFile& from, const fs::path& to, Entry& entry);
// One sync for a whole tree costs far less than one for each file. kIo.
Status sync_disk_of(const fs::path& folder);

}  // namespace sanquan::backup
