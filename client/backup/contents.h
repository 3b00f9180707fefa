// What a backup holds. Its files are plain copies or files of `age`, so they can be read without this program.
//
// grammar: BACKUP/files/ABSOLUTE-PATH     a copy
//          BACKUP/sanquan-backup.jsonl    a head, a line for each entry, and the SHA-256 of those lines
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "client/backup/age.h"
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
    std::string content = {};  // the SHA-256 of a file's copy, or a link's target
    std::string version = {};  // changes whenever the file is written
    std::uint64_t encrypted_size = 0;
};

constexpr const char* kMissingSource = "missing";
constexpr const char* kEmptiedSource = "emptied";
constexpr const char* kDamagedSource = "damaged";

// A source that was not sound when the backup was made.
struct Fault {
    fs::path path;
    std::string kind;            // one of the three above
    std::string last_good = {};  // the name of a backup beside this one, if any has a good copy
};

struct Contents {
    fs::path folder;
    TimeMs began;
    Paths roots = {};
    Paths left_out = {};              // what the user must bring back in another way
    std::vector<Entry> entries = {};  // a folder comes before what it holds
    Recipients recipients = {};       // empty: the copies are plain
    std::vector<Fault> faults = {};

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
// A text in a TOML file, such as "keys.vote_key"; empty if there is none.
std::string load_setting(const fs::path& file, const char* key);
// kIo with the path, if there is an error.
Status check_io(const fs::path& path, const std::error_code& error);
// Copies up to `entry.size` bytes to a new file, unless `to` is empty. It sets the entry's size and content.
// kCorrupt if it cannot read, and kIo if it cannot write.
Status copy_and_hash(const OpenFile& from, const fs::path& to, Entry& entry);
// One sync for a whole tree costs far less than one for each file. kIo.
Status sync_disk_of(const fs::path& folder);

}  // namespace sanquan::backup
