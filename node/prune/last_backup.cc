#include "node/prune/last_backup.h"

#include <cstdint>
#include <string>
#include <system_error>

#include "ledger/base/number.h"
#include "ledger/store/env.h"

namespace sanquan::node {
namespace {

constexpr const char* kBackupNoteFile = "last-backup";
constexpr std::uint64_t kBackupNoteBytesMax = 64;
constexpr std::uint64_t kBackupAheadSecondsMax = 600;

}  // namespace

Status note_backup(const std::filesystem::path& data_dir, TimeMs began) {
    SANQUAN_TRY(write_file_atomically(posix_env(), data_dir, kBackupNoteFile,
                                      std::to_string(began.value / 1'000) + '\n'));
    // The node must be able to read it even if root made the backup.
    using std::filesystem::perms;
    std::error_code error;
    std::filesystem::permissions(data_dir / kBackupNoteFile, perms::group_read | perms::others_read,
                                 std::filesystem::perm_options::add, error);
    return error ? fail(Code::kIo, data_dir.string() + ": " + error.message()) : Status();
}

TimeMs last_backup(const std::filesystem::path& data_dir, TimeMs now) {
    const Bytes note = read_whole_file(posix_env(), data_dir / kBackupNoteFile, kBackupNoteBytesMax)
                           .value_or(Bytes());
    const std::uint64_t seconds =
        parse_whole<std::uint64_t>(note.substr(0, note.find_first_of(" \r\n"))).value_or(0);
    return TimeMs{seconds > now.value / 1'000 + kBackupAheadSecondsMax ? 0 : seconds * 1'000};
}

}  // namespace sanquan::node
