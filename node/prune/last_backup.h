// When a node was last backed up. A backup is another process, so it leaves the time in the data directory.
//
// The file holds Unix seconds, which an operator's own backup script can write too. Any thread.
#pragma once

#include <filesystem>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"

namespace sanquan::node {

// kIo.
Status note_backup(const std::filesystem::path& data_dir, TimeMs began);

// 0 if none is noted, or if the note is unreadable or far ahead of `now`, which would silence the warnings.
TimeMs last_backup(const std::filesystem::path& data_dir, TimeMs now);

}  // namespace sanquan::node
