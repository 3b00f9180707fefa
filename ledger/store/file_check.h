// Lists the files of a data directory's stores, and checks one at a time against its checksums. The node may be running.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/store/disk_file.h"

namespace sanquan {

constexpr std::string_view kStateFolder = "state";
constexpr std::string_view kBlocksFolder = "blocks";
constexpr std::string_view kTombstonesFolder = "state/tombstones";
// A store is derived only from those before it. All but the first are LevelDB databases.
constexpr std::array<std::string_view, 7> kStoreFolders{
    kStateFolder,   kBlocksFolder,  kTombstonesFolder, "index",
    "index-alerts", "index-search", "index-subjects"};

struct StoredFile {
    std::string folder;  // one of kStoreFolders
    std::string name;
    std::uint64_t bytes = 0;  // that it must have
    bool is_growing = false;  // the last segment of the state log
    bool is_set_aside =
        false;  // a table with a note of lost records (leveldb_losses.h); it may be gone

    [[nodiscard]] std::string path() const { return folder + "/" + name; }
    [[nodiscard]] bool is_segment() const {
        return name.starts_with("state-") && name.ends_with(".log");
    }
    [[nodiscard]] bool is_checkpoint() const { return name.ends_with(".ckpt"); }
    [[nodiscard]] bool is_table() const { return name.ends_with(".ldb"); }
};

// The order of names within a store, in which a file that is made later comes later among its kind.
bool is_earlier_name(std::string_view left, std::string_view right);

// In that order; nothing if the store does not exist. A damaged MANIFEST is listed in place of its tables. kIo.
Result<std::vector<StoredFile>> list_stored_files(const std::string& directory,
                                                  std::string_view folder);

// kCorrupt names the file. One that its store has dropped meanwhile is not damaged. kIo, and what `pace` answers.
Status check_stored_file(const std::string& directory, const StoredFile& file,
                         const ReadPace& pace);

// The same for a whole store at full speed, up to its first damaged file.
Status check_stored_files(const std::string& directory, std::string_view folder);

// Where in the segment its first damaged record begins, if it has one; kNotFound, kIo.
Result<std::optional<std::uint64_t>> find_segment_damage(const std::string& directory,
                                                         const StoredFile& segment,
                                                         const ReadPace& pace);

// If `error` is LevelDB's report of a bad block, which names no file, reads the database's tables and adds the damaged ones.
Error name_damaged_tables(const std::string& directory, Error error);

}  // namespace sanquan
